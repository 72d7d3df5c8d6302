package dev.braid.examples.process;

import static java.lang.System.Logger.Level.WARNING;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Generator;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * Handles a queue's messages in parallel, stores the results in batches, and drains on SIGTERM or Ctrl-C. A message is acknowledged only
 * after its result is stored. The broker redelivers all other messages when the connection closes, even after {@code kill -9}, so handling
 * and storing must be idempotent.
 *
 * <p>A {@link BadMessageException} sends its message to a dead-letter queue. After any other failure, the handler or the database is
 * retried until it recovers, and backpressure pauses the polling. Exiting instead would use up the deliveries that a broker allows.
 * As everywhere in Braid, an interrupt or a {@code CancellationException} is not retried, and stops the consumer.
 */
public final class QueueConsumer {

    /** A message, with an ID that is unique to this delivery. */
    public record Message(long id, String body) {}

    /** The result of handling a message. */
    public record Result(Message message, String value) {}

    /** Thrown by the handler for a message that can never succeed, or by the database for a batch that contains one. */
    public static final class BadMessageException extends RuntimeException {

        private static final long serialVersionUID = 1;

        public BadMessageException(String reason) {
            super(reason);
        }
    }

    /** A thread-safe connection to a message broker. If it limits the unacknowledged messages, that limit must exceed the batch size. */
    public interface Broker {

        /** Claims the next message, waiting up to {@code timeout} for one to arrive. */
        Optional<Message> poll(Duration timeout) throws IOException, InterruptedException;

        /**
         * Acknowledges this message and no other. JMS's {@code CLIENT_ACKNOWLEDGE} and transacted sessions would also acknowledge the
         * messages in progress, which a failure would then lose.
         */
        void acknowledge(Message message) throws IOException;

        /**
         * Copies this message to a dead-letter queue, and acknowledges the original once the broker has stored the copy. If that happens
         * in the background, {@link #poll} reports a failure.
         */
        void deadLetter(Message message) throws IOException, InterruptedException;

        /**
         * Closes the connection, so that the broker redelivers the unacknowledged messages. Some brokers ignore connections: SQS waits for
         * the visibility timeout, and a Redis stream's next consumer must claim the pending entries.
         */
        void close();
    }

    private static final System.Logger LOG = System.getLogger(QueueConsumer.class.getName());
    private static final Retry UNTIL_RECOVERY = Retry.times(Integer.MAX_VALUE)
            .backoff(Duration.ofMillis(100), 2.0, Duration.ofSeconds(30)).jitter(0.2)
            .on(Throwable.class) // one message can also cause an error, such as a stack overflow in a parser
            .unless(BadMessageException.class);

    private final Broker broker;
    private final TaskFunction<Message, Result, IOException> handler;
    private final TaskConsumer<List<Result>, IOException> database;

    /** Set by the shutdown hook. Once it is true, no further poll starts. */
    private volatile boolean stopping;

    /** Creates a consumer. Give {@code handler} and {@code database} their own timeouts, because a call that hangs is never retried. */
    public QueueConsumer(
            Broker broker, TaskFunction<Message, Result, IOException> handler, TaskConsumer<List<Result>, IOException> database) {
        this.broker = broker;
        this.handler = handler;
        this.database = database;
    }

    /**
     * Consumes messages until the JVM shuts down or the broker fails, and then closes the broker. Call this method once, because its
     * shutdown hook stays registered.
     *
     * @param grace how long a shutdown waits for the messages in progress before it cancels them
     * @param cleanup how much longer it waits for the cancelled work before it lets the JVM exit
     * @throws dev.braid.CancelledException if the grace period expires, or if a poll fails, with that failure as its cause
     */
    public void run(Duration grace, Duration cleanup) throws InterruptedException {
        CancellableContext session = Context.current().withCancel();
        var finished = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Context.runUnchecked(() -> {
            stopping = true;
            finished.await(grace.toMillis(), MILLISECONDS);
            session.cancel();
            finished.await(cleanup.toMillis(), MILLISECONDS);
        })));
        try (Cleanup _ = () -> Context.runUnchecked(() -> Context.shielded().run(broker::close))) {
            session.run(() -> Pipeline.<Message>generate(out -> poll(out, session))
                    .buffer(8) // claim no more than can finish in the grace period
                    .parallelUnordered(FanOut.limit(8), this::handle)
                    .flatMapAll(results -> results)
                    .batch(50, Duration.ofSeconds(1))
                    .forEachOnCaller(this::store));
        } finally {
            finished.countDown();
        }
    }

    private void poll(Generator.Emitter<Message> out, CancellableContext session) throws InterruptedException {
        while (!stopping && !Context.current().isCancelled()) {
            Optional<Message> message = Optional.empty();
            try {
                message = Context.shielded().call(() -> broker.poll(Duration.ofMillis(200)));
            } catch (IOException | RuntimeException e) {
                session.cancel(e); // the pipeline would otherwise wait for retries whose messages it can no longer acknowledge
            }
            if (message.isPresent()) {
                out.emit(message.get());
            }
        }
    }

    /** Returns the message's result, or nothing if the message is bad. */
    private List<Result> handle(Message message) throws IOException, InterruptedException {
        try {
            return retrying("Handling message " + message.id()).call(() -> List.of(handler.apply(message)));
        } catch (BadMessageException e) {
            deadLetter(message, e);
            return List.of();
        }
    }

    private void store(List<Result> batch) throws IOException, InterruptedException {
        try {
            retrying("Storing messages " + batch.stream().map(result -> result.message().id()).toList())
                    .run(() -> Context.shielded().run(() -> database.accept(batch)));
            for (Result result : batch) {
                Context.shielded().run(() -> broker.acknowledge(result.message()));
            }
        } catch (BadMessageException e) {
            if (batch.size() == 1) {
                deadLetter(batch.getFirst().message(), e);
            } else {
                for (Result result : batch) {
                    store(List.of(result)); // finds the bad one
                }
            }
        }
    }

    private void deadLetter(Message message, BadMessageException reason) throws IOException, InterruptedException {
        LOG.log(WARNING, "Moving message " + message.id() + " to the dead-letter queue", reason);
        Context.shielded().run(() -> broker.deadLetter(message));
    }

    private static FanOut retrying(String step) {
        return FanOut.unlimited().withRetry(UNTIL_RECOVERY.onRetry((attempt, outcome, _) ->
                LOG.log(WARNING, step + " failed in attempt " + attempt + "; retrying", ((Outcome.Failure<?>) outcome).exception())));
    }

    /** Unlike a {@code finally} block, try-with-resources does not let a failure to close hide an earlier failure. */
    private interface Cleanup extends AutoCloseable {

        @Override
        void close();
    }
}

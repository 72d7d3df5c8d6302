package dev.braid.examples.process;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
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
 */
public final class QueueConsumer {

    /** A message, with an ID that is unique to this delivery. */
    public record Message(long id, String body) {}

    /** The result of handling a message. */
    public record Result(Message message, String value) {}

    /** A thread-safe connection to a message broker. If it limits the unacknowledged messages, that limit must exceed the batch size. */
    public interface Broker {

        /** Claims the next message, waiting up to {@code timeout} for one to arrive. */
        Optional<Message> poll(Duration timeout) throws InterruptedException;

        /**
         * Acknowledges this message and no other. JMS's {@code CLIENT_ACKNOWLEDGE} and transacted sessions would also acknowledge the
         * messages in progress, which a failure would then lose.
         */
        void acknowledge(Message message);

        /**
         * Closes the connection, so that the broker redelivers the unacknowledged messages. Some brokers ignore connections: SQS waits for
         * the visibility timeout, and a Redis stream's next consumer must claim the pending entries.
         */
        void close();
    }

    private final Broker broker;
    private final TaskFunction<Message, Result, IOException> handler;
    private final TaskConsumer<List<Result>, IOException> database;

    /** Set by the shutdown hook. Once it is true, no further poll starts. */
    private volatile boolean stopping;

    /** Creates a consumer. For retries and timeouts, let {@code handler} make a nested call with its own policy. */
    public QueueConsumer(
            Broker broker, TaskFunction<Message, Result, IOException> handler, TaskConsumer<List<Result>, IOException> database) {
        this.broker = broker;
        this.handler = handler;
        this.database = database;
    }

    /**
     * Consumes messages until the JVM shuts down or a message fails, and then closes the broker. Call this method once, because its
     * shutdown hook stays registered.
     *
     * @param grace how long a shutdown waits for the messages in progress before it cancels them
     * @param cleanup how much longer it waits for the cancelled work before it lets the JVM exit
     * @throws dev.braid.CancelledException if the grace period expires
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
            session.run(() -> Pipeline.generate(this::poll)
                    .buffer(8) // claim no more than can finish in the grace period
                    .parallelUnordered(FanOut.limit(8), handler)
                    .batch(50, Duration.ofSeconds(1))
                    .forEachOnCaller(batch -> Context.shielded().run(() -> store(batch))));
        } finally {
            finished.countDown();
        }
    }

    private void poll(Generator.Emitter<Message> out) throws InterruptedException {
        while (!stopping && !Context.current().isCancelled()) {
            Optional<Message> message = Context.shielded().call(() -> broker.poll(Duration.ofMillis(200)));
            if (message.isPresent()) {
                out.emit(message.get());
            }
        }
    }

    private void store(List<Result> batch) throws IOException, InterruptedException {
        database.accept(batch);
        batch.forEach(result -> broker.acknowledge(result.message()));
    }

    /** Unlike a {@code finally} block, try-with-resources does not let a failure to close hide the handler's failure. */
    private interface Cleanup extends AutoCloseable {

        @Override
        void close();
    }
}

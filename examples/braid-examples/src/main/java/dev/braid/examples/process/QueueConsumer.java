package dev.braid.examples.process;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Generator;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * Handles a queue's messages in parallel, stores the results in batches, and drains on SIGTERM or Ctrl-C. Every message that it takes is
 * acknowledged or requeued. A requeued message may already have been handled, so handling and storing must be idempotent.
 */
public final class QueueConsumer {

    /** A message, with an ID that is unique to this delivery. */
    public record Message(long id, String body) {}

    /** The result of handling a message. */
    public record Result(Message message, String value) {}

    /** A thread-safe client for a message broker. */
    public interface Broker {

        /** Claims the next message, waiting up to {@code timeout} for one to arrive. */
        Optional<Message> poll(Duration timeout) throws InterruptedException;

        void acknowledge(Message message);

        void requeue(Message message);
    }

    private final Broker broker;
    private final TaskFunction<Message, Result, IOException> handler;
    private final TaskConsumer<List<Result>, IOException> database;

    private final Set<Message> unfinished = ConcurrentHashMap.newKeySet();

    /** Set by the shutdown hook. Once it is true, no further poll starts. */
    private volatile boolean stopping;

    public QueueConsumer(
            Broker broker, TaskFunction<Message, Result, IOException> handler, TaskConsumer<List<Result>, IOException> database) {
        this.broker = broker;
        this.handler = handler;
        this.database = database;
    }

    /**
     * Consumes messages until the JVM shuts down or a message fails. Call this method once, because its shutdown hook stays registered.
     *
     * <p>If the handler is CPU-bound and the broker needs the tenant, use {@link #run(FanOut, Duration, Duration, Propagator)}.
     *
     * @param base a policy that propagates the values that the broker and the handler need, such as the tenant
     * @param grace how long a shutdown waits for the messages in progress before it cancels them
     * @param cleanup how much longer it waits for the cancelled work before it requeues the messages anyway
     * @throws dev.braid.CancelledException if the grace period expires
     */
    public void run(FanOut base, Duration grace, Duration cleanup) throws InterruptedException {
        run(base, grace, cleanup, () -> Propagator.Snapshot.NOTHING);
    }

    /**
     * Like {@link #run(FanOut, Duration, Duration)}, but also propagates {@code tenant} to the shutdown hook, which {@code base} cannot do.
     * The hook has to requeue messages itself if CPU-bound handlers outlast both timeouts and occupy every carrier thread.
     */
    public void run(FanOut base, Duration grace, Duration cleanup, Propagator tenant) throws InterruptedException {
        Propagator.Snapshot callersTenant = tenant.capture();
        CancellableContext session = Context.current().withCancel();
        var finished = new CountDownLatch(1);
        CountDownLatch requeued = requeueAfter(finished, base);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Context.runUnchecked(() -> {
            callersTenant.set();
            stopping = true;
            finished.await(grace.toMillis(), MILLISECONDS);
            session.cancel();
            finished.await(cleanup.toMillis(), MILLISECONDS);
            finished.countDown(); // even if a task ignores cancellation
            if (!requeued.await(2, SECONDS)) {
                requeueUnfinished(); // CPU-bound handlers may have starved the task that requeues
            }
        })));
        try {
            session.run(() -> Pipeline.generate(this::poll)
                    .buffer(8) // claim no more than can finish in the grace period
                    .parallelUnordered(base.withLimit(8), handler)
                    .batch(50, Duration.ofSeconds(1))
                    .under(base)
                    .forEachOnCaller(batch -> Context.shielded().run(() -> store(batch))));
        } finally {
            finished.countDown();
            Context.shielded().run(this::requeueUnfinished);
        }
    }

    private void poll(Generator.Emitter<Message> out) throws InterruptedException {
        while (!stopping && !Context.current().isCancelled()) {
            Optional<Message> message = Context.shielded().call(() -> broker.poll(Duration.ofMillis(200)));
            if (message.isPresent()) {
                unfinished.add(message.get());
                out.emit(message.get());
            }
        }
    }

    private void store(List<Result> batch) throws IOException, InterruptedException {
        database.accept(batch);
        for (Result result : batch) {
            broker.acknowledge(result.message());
            unfinished.remove(result.message());
        }
    }

    /**
     * Starts a task that requeues the unfinished messages once {@code finished} opens, and returns a latch that opens when it is done.
     * Unlike a shutdown hook, the task sees the values that {@code base} propagates.
     */
    private CountDownLatch requeueAfter(CountDownLatch finished, FanOut base) {
        var requeued = new CountDownLatch(1);
        // On a single CPU, forComputing() gives the task a platform thread, which the handlers cannot starve.
        base.forComputing().executor().execute(() -> Context.runUnchecked(() -> Context.shielded().run(() -> {
            try {
                finished.await();
                requeueUnfinished();
            } finally {
                requeued.countDown();
            }
        })));
        return requeued;
    }

    /** Synchronized, so that no message is requeued twice, and the hook cannot let the JVM exit while another thread is requeueing. */
    private synchronized void requeueUnfinished() {
        for (Message message : List.copyOf(unfinished)) {
            broker.requeue(message);
            unfinished.remove(message);
        }
    }
}

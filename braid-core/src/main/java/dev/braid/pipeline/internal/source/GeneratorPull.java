package dev.braid.pipeline.internal.source;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.run.CurrentTask;
import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.LaneMerger;
import dev.braid.pipeline.internal.graph.LateReader;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Emits the elements of a generator, which runs in its own task. A drain cancels that task, because a generator may wait for its next
 * element forever. The buffered elements are still emitted, as are the ones that the generator was trying to add.
 */
public final class GeneratorPull extends Pull {

    private final LaneMerger merger;
    private final LateReader reader;
    private final OpeningContext opening;
    private final SourceDrain drain;

    /** The elements that a drain kept from the lane. Bounded, because a callback may go on emitting. */
    private final Queue<Object> overflow = new LinkedBlockingQueue<>(Lane.CAPACITY);

    /** The exception that ends a drain, once the lane is empty; used by the reading thread. */
    private @Nullable CancelledException drained;

    private GeneratorPull(OpeningContext opening, int capacity, LaneMerger.Feeder generator) {
        this.opening = opening;
        drain = new SourceDrain(opening);
        merger = new LaneMerger(opening, "generate", capacity);
        Segment segment = opening.newSegment();
        reader = opening.withSegment(segment).newLateReader();
        merger.add(
                output -> {
                    feed(generator, output);
                    reader.end();
                },
                segment);
    }

    public static Stage of(LaneMerger.Feeder generator) {
        return StageDescription.source(
                "generate",
                (opening, capacity) -> new GeneratorPull(opening, capacity, generator),
                Trait.UNREPEATABLE,
                Trait.READS_LATER,
                Trait.FILLED_BY_TASK);
    }

    private void feed(LaneMerger.Feeder generator, LaneMerger.Output output) throws Exception {
        opening.throwIfDraining();
        ContextNode task = CurrentTask.requireWorker().runContext();
        drain.onDrain(() -> task.cancelWithoutWaiting(drain.cause()));
        var shared = new SharedOutput(output, element -> {
            if (opening.isDraining()) {
                overflow.offer(element);
            }
        });
        try (Context.Registration _ = CurrentContext.node().onCancelled(() -> {
            shared.onCancelled();
            merger.closeLanes();
        })) {
            generator.feed(shared);
        } finally {
            shared.onReturned();
            drain.close();
        }
    }

    /**
     * Lets several threads emit elements, as callback-based APIs often do. Braid cannot interrupt these threads, so it unblocks them by
     * closing the lane.
     *
     * <p>A closed lane applies no backpressure, so such a thread could drain its own queue before the generator has unsubscribed. Blocking
     * the thread is no better, because unsubscribing may need that same thread. Instead, for a limited time, the thread pauses briefly
     * after each dropped element.
     */
    private static final class SharedOutput implements LaneMerger.Output {

        private static final long PAUSE_NANOS = 2_000_000;
        private static final long THROTTLE_NANOS = 100_000_000;

        private final LaneMerger.Output lane;
        private final Consumer<Object> onRejected;
        private final Host host = CurrentContext.host();

        /** Held by the thread that emits, because a lane allows one writer at a time. */
        private final ReentrantLock writing = new ReentrantLock();

        /** Completes when the generator has returned or thrown. */
        private final CompletableFuture<@Nullable Void> returned = new CompletableFuture<>();

        /** When the generator's task was cancelled; written before {@link #stopped}. */
        private long cancelledAt;

        /** Whether the generator was cancelled or has returned; written by the cancelling thread and by the generator's thread. */
        private volatile boolean stopped;

        SharedOutput(LaneMerger.Output lane, Consumer<Object> onRejected) {
            this.onRejected = onRejected;
            this.lane = lane;
        }

        @Override
        public boolean put(Object element) throws InterruptedException {
            boolean isAdded = false;
            try {
                isAdded = write(element);
            } finally {
                if (!isAdded) {
                    onRejected.accept(element);
                }
            }
            if (stopped) {
                stopOrThrottleCaller();
            }
            return isAdded;
        }

        private boolean write(Object element) throws InterruptedException {
            if (!writing.tryLock()) {
                writing.lockInterruptibly();
            }
            try {
                return lane.put(element);
            } finally {
                writing.unlock();
            }
        }

        void onCancelled() {
            cancelledAt = host.nanoTime();
            stopped = true;
        }

        void onReturned() {
            returned.complete(null);
            stopped = true;
        }

        private void stopOrThrottleCaller() throws InterruptedException {
            // Throw only if this thread is itself cancelled or interrupted. An unrelated thread, such as a shared event dispatcher, would
            // treat the exception as a request to stop.
            if (Context.current().isCancelled() || Interrupts.interrupted()) {
                throw new InterruptedException("the pipeline needs no more elements");
            }
            boolean sharesClock = CurrentContext.host() == host; // a real-time pause would never advance a test's virtual clock
            if (sharesClock && !returned.isDone() && host.nanoTime() - cancelledAt < THROTTLE_NANOS) {
                var pause = new Waiter(new ContextNode(host));
                var _ = returned.thenRun(pause::signal);
                pause.awaitNanos(PAUSE_NANOS);
            }
        }
    }

    @Override
    public Object next() throws Exception {
        if (drained == null) {
            try {
                Object next = merger.next();
                return next == Signal.END ? next : emit(next);
            } catch (CancelledException e) {
                if (!opening.run().drain().hasCaused(e)) {
                    throw e;
                }
                drained = e;
            }
        }
        Object next = overflow.poll();
        if (next == null) {
            throw drained;
        }
        return emit(next);
    }

    @Override
    public void close(PipelineCloser closing) {
        merger.close(closing);
        reader.close();
    }

    @Override
    public int waiting() {
        return merger.waiting();
    }
}

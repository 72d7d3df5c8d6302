package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.stream.CallerRun;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The input of a stage that has its own threads, if {@code forEachOnCaller} must keep that input on the calling thread. The caller opens,
 * reads and closes the upstream stages, and the stage's threads take the elements from a queue. A request for each element would cost two
 * thread switches, so the caller reads as far ahead as the stage has room.
 */
final class CallerFeed extends Pull {
    private final CallerFeeds caller;
    private final Pull upstream;
    private final OpeningContext opening;
    private final Segment segment;
    private final IntPredicate hasRoom;
    private final Queue<Object> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queued = new AtomicInteger();
    private final BooleanSupplier hasElement = () -> !queue.isEmpty();
    private final Gate gate = new Gate();

    /** Held by the caller while it uses {@link #upstream}. If an upstream stage waits, the caller meanwhile serves other feeds. */
    private final ReentrantLock reading = new ReentrantLock();

    /** Work that another thread has left for the caller. */
    private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();

    /** Whether the caller should read; set by the first pull, and cleared by the thread that reaches the end or stops the stage. */
    private volatile boolean isOpen;

    /** Whether a thread is waiting for an element; written by that thread. */
    private volatile boolean isAwaited;

    /** The upstream failure, until it has been reported. Set before the end signal is queued. */
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Set by the caller before it reads. */
    private @Nullable ContextNode readContext;

    // Whether the first pull has decided who reads the input, and whether that is the caller. Used by the pulling threads.
    private boolean isStarted;
    private boolean isFed;

    /** Pulls the input with the values that opening its resource has left on the caller's thread. Set by the caller. */
    private @Nullable Callable<Object> directPull;

    CallerFeed(CallerFeeds caller, Pull upstream, OpeningContext opening, IntPredicate hasRoom) {
        this.caller = caller;
        this.upstream = upstream;
        this.opening = opening;
        this.segment = opening.segment();
        this.hasRoom = hasRoom;
    }

    // Called by the stage's threads

    @Override
    public Object next() throws Exception {
        if (!isStarted) {
            ContextNode stage = CurrentContext.node(); // stopping the stage must run the onCancel actions of its source
            runOnCaller(() -> {
                readContext = CallerRun.newInputContext(stage);
                try {
                    upstream.openResource(stage);
                } finally {
                    directPull = opening.withOwnState(upstream);
                }
            });
            isStarted = true;
            isFed = segment.sources().belongToCaller();
            isOpen = isFed;
        }
        if (!isFed) {
            return forward(Objects.requireNonNull(directPull).call());
        }
        if (queue.isEmpty()) {
            isAwaited = true;
            caller.wake();
            try {
                if (!gate.spin(hasElement)) {
                    gate.awaitOrCancel(hasElement);
                }
            } finally {
                isAwaited = false;
            }
        }
        Object next = queue.remove();
        queued.decrementAndGet();
        Throwable thrown = next == Signal.END ? failure.getAndSet(null) : null;
        if (thrown != null) {
            throw StageFailures.sneakyThrow(thrown);
        }
        return forward(next);
    }

    @Override
    public @Nullable Object takePrefetched() {
        isOpen = false;
        reading.lock(); // wait for a read in progress, whose element would otherwise be lost
        try {
            Object next = queue.poll();
            return next == Signal.END ? null : next;
        } finally {
            reading.unlock();
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        isOpen = false;
        if (caller.isCurrentThread()) {
            queue.forEach(closing::release);
            queue.clear();
            closing.addSecondary(failure.getAndSet(null));
            upstream.close(closing);
            caller.remove(this);
            return;
        }
        try {
            var closed = new AtomicReference<PipelineCloser>();
            runOnCaller(() -> closed.set(closing.closeSeparately(this)));
            closing.addAll(closed.get());
        } catch (Exception cancelled) {
            closing.addFailure(cancelled); // the caller closes all stages when the run ends
        }
    }

    private void runOnCaller(Runnable work) throws InterruptedException {
        var done = new Waiter();
        requests.add(() -> {
            try {
                work.run();
            } finally {
                done.signal();
            }
        });
        caller.add(this);
        caller.wake();
        done.await();
    }

    // Called by the caller

    boolean needsCaller() {
        boolean isHungry = isOpen && ((isAwaited && queue.isEmpty()) || hasRoom.test(queued.get()));
        return isHungry || !requests.isEmpty();
    }

    /** Returns whether serving {@code other} may have to wait for this feed, because the caller is in the middle of reading it. */
    boolean blocks(CallerFeed other) {
        return reading.isHeldByCurrentThread() && segment.flowsInto(other.segment);
    }

    /** Serves one request, or reads one element. */
    void serve() throws Exception {
        reading.lock();
        try {
            Runnable request = requests.poll();
            if (request != null) {
                request.run();
            } else if (isOpen) {
                queue.add(read());
                queued.incrementAndGet();
                gate.wake();
            }
        } finally {
            reading.unlock();
        }
    }

    private Object read() throws Exception {
        Object next = Signal.END;
        try {
            next = CallerRun.readInput(Objects.requireNonNull(readContext), upstream::next);
        } catch (Throwable thrown) {
            if (CallerRun.isCancelledAfter(thrown)) {
                throw thrown;
            }
            failure.set(thrown);
        }
        if (next == Signal.END) {
            isOpen = false;
        }
        return next;
    }
}

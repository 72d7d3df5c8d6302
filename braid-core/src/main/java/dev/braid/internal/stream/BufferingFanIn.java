package dev.braid.internal.stream;

import dev.braid.internal.fanin.ResultRing;
import dev.braid.internal.fanin.StreamingFanIn;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.Spinner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the results of many tasks for a single reader thread, in input or completion order.
 *
 * <p>Parking and waking a thread costs as much as many short tasks, so the reader adapts its waiting strategy to the rate at which results
 * arrive. If results arrive very quickly, the reader first spins until several are available. Next, the reader parks until a
 * {@linkplain ResultBatcher batch} is ready, but only if the reader is a platform thread or competes with the threads of a CPU-bound run.
 * Finally, the reader parks until the next result arrives.
 */
abstract class BufferingFanIn<V extends @Nullable Object> extends StreamingFanIn<V, @Nullable Object> {

    /** Tasks shorter than this gain nothing from an extra CPU, so the reader may as well use that CPU to spin. */
    private static final long TRIVIAL_NANOS = 400;

    /** The longest expected wait for which the reader spins. Beyond this, spinning may cost as much as parking and being woken. */
    private static final int SPIN_NANOS = 6_000;

    /** A spinning reader waits until half a window of results is available, but never for more than this many results. */
    private static final int MAX_SPIN_RESULTS = 1 << 8;

    private static final int MAX_SPIN_NANOS = 30_000;
    private static final int CHECK_NANOS_PER_RESULT = 100;
    private static final int MAX_CHECK_NANOS = 2_500;

    private final ResultRing ring;

    /** The number of results so far, if they are read in completion order; null for input order. */
    private final @Nullable AtomicLong tail;

    /** Whether no more results will arrive; set after the last result is stored. */
    private volatile boolean closed;

    /** The reader thread while it is waiting; set by the reader before it rechecks for a result. */
    private volatile @Nullable Thread waitingReader;

    /**
     * The sequence number of the last result in the batch that the reader is waiting for, or 0. The reader writes this field before marking
     * that position in the ring to request a wakeup.
     */
    private volatile long batchEnd;

    /**
     * When the reader last found the buffer empty. The next two fields record how many results the reader had taken by then, and when the
     * reader resumed. Used only by the reader.
     */
    private long emptyAt;

    private long emptyCount;
    private long wokenAt;

    private final Spinner spinner = new Spinner(MAX_SPIN_NANOS, 1);

    /** Created by the reader on first use; read by the thread that closes the run. */
    private volatile @Nullable ResultBatcher batcher;

    BufferingFanIn(Window window, boolean ordered) {
        super(window);
        this.ring = new ResultRing(window);
        window.expectReader();
        this.tail = ordered ? null : new AtomicLong();
    }

    /** Stores the result of the task with the given index. */
    void put(long index, Object result) {
        window().countCompleted();
        long number = tail == null ? index : tail.getAndIncrement();
        if (ring.put(number, result) && number >= batchEnd) { // a wakeup mark before batchEnd is left over from an aborted wait
            wake();
        }
    }

    @Override
    protected void onTolerated(long index) {
        if (tail == null) {
            put(index, ResultRing.LEFT_OUT);
        } else if (window().countSkipped()) {
            crew().ensureWorkers();
        }
    }

    @Override
    public @Nullable Object result() {
        return null;
    }

    @Override
    public void onClosed() {
        closed = true;
        stopTimers();
        wake();
    }

    @Override
    public void stopTimers() {
        if (batcher != null) {
            batcher.stop();
        }
    }

    /** Wakes the reader if it is waiting for a batch, because without new tasks the batch may not fill up soon. */
    @Override
    public void onNoTask() {
        if (batchEnd > 0) {
            wake();
        }
    }

    void wake() {
        LockSupport.unpark(waitingReader); // does nothing if the reader is not waiting
    }

    /** Returns the approximate number of unread results. */
    int waiting() {
        return ring.count();
    }

    /** Returns whether a result is available or no more will arrive. */
    boolean isReady() {
        return ring.has(window().delivered()) || closed;
    }

    // Methods called by the reader

    /**
     * Waits for the next result and returns it, or {@link ResultSource#END} if there will be none.
     *
     * @param beforeWaiting called before each potentially long wait
     * @param afterWaiting called after each such wait
     */
    Object take(Runnable beforeWaiting, Runnable afterWaiting) throws InterruptedException {
        while (true) {
            boolean last = closed;
            Object next = ring.take(window().delivered());
            if (next != null) {
                if (window().countDelivered()) {
                    crew().ensureWorkers();
                }
                if (next != ResultRing.LEFT_OUT) {
                    return next;
                }
            } else if (last) {
                return ResultSource.END;
            } else {
                if (window().clearAwaitedIfElastic()) {
                    crew().ensureWorkers();
                }
                waitForMore(beforeWaiting, afterWaiting);
            }
        }
    }

    private void waitForMore(Runnable beforeWaiting, Runnable afterWaiting) throws InterruptedException {
        long first = window().delivered();
        long now = crew().host().workNanos();
        // Whether the reader is fast enough to benefit from batching. Delaying a slow reader would delay the run.
        boolean keepsUp = 2 * (now - wokenAt) < window().taskNanos() * (first - emptyCount);
        // The average interval between recent results.
        long interval = first == emptyCount ? Long.MAX_VALUE : (now - emptyAt) / (first - emptyCount);
        emptyAt = now;
        emptyCount = first;
        boolean virtual = Thread.currentThread().isVirtual();
        int carriers = crew().host().carriers();
        boolean needsCarrier = virtual && crew().limit() >= carriers;
        if (needsCarrier) {
            window().yieldToReader();
        }
        if (carriers > 1 && !window().hasGrown()) {
            spin(first, Math.min(interval, window().taskNanos()), needsCarrier ? SPIN_NANOS / 2 : SPIN_NANOS);
        }
        if (carriers > 0 && (window().hasGrown() || (!virtual && keepsUp && window().hasShortTasks() && !ring.has(first)))) {
            awaitBatch(first, interval);
        }
        if (!ring.has(first)) {
            beforeWaiting.run();
            try {
                await(crew().host());
            } finally {
                afterWaiting.run();
            }
        }
        wokenAt = virtual ? now : crew().host().workNanos();
    }

    /** Spins until several results are available, if they are expected within {@code nanos}. */
    private void spin(long first, long interval, long nanos) {
        int several = Math.clamp(window().size() / 2, 1, MAX_SPIN_RESULTS);
        int budget = interval > Math.max(TRIVIAL_NANOS, nanos / several) ? 0 : spinner.budgetNanos();
        if (budget > 0) {
            long deadline = Spinner.deadline(Math.min(budget, MAX_SPIN_NANOS));
            int pause = Math.min(MAX_CHECK_NANOS, several * CHECK_NANOS_PER_RESULT);
            while (!closed && !ring.has(first + several - 1) && Spinner.pause(deadline, pause)) {}
            spinner.recordOutcome(ring.has(first));
        }
    }

    private void awaitBatch(long first, long interval) {
        if (batcher == null) {
            batcher = new ResultBatcher(window(), crew(), this::wake);
        }
        waitingReader = Thread.currentThread();
        try {
            batchEnd = closed ? 0 : first + batcher.nextBatch(interval) - 1;
            if (batchEnd > first && ring.mark(batchEnd) && !closed) {
                crew().host().parkForTasks(this);
            }
        } finally {
            batchEnd = 0;
            waitingReader = null;
        }
    }

    /** Waits until {@link #isReady}, or until the reader is unparked because it has other work to do before it waits again. */
    private void await(Host host) throws InterruptedException {
        waitingReader = Thread.currentThread();
        try {
            if (ring.mark(window().delivered()) && !closed) {
                if (Interrupts.interrupted()) {
                    throw new InterruptedException();
                }
                host.parkForTasks(this);
            }
        } finally {
            waitingReader = null;
        }
    }
}

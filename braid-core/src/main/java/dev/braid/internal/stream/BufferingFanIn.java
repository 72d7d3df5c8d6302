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
 * Results on their way from many tasks to one reading thread, in the order of the tasks or as completed.
 *
 * <p>How a reader without a result waits depends on how fast results came so far, since parking and waking a thread take as long as many
 * short tasks. If they come very fast, it spins for several. Next, it parks until a {@linkplain ResultBatcher batch} is
 * ready, if it is a platform thread or competes with those of a CPU-bound run. Finally, it parks until the next result arrives.
 */
abstract class BufferingFanIn<V extends @Nullable Object> extends StreamingFanIn<V, @Nullable Object> {

    /** If tasks end faster than this, another processor does not speed them up, so the reader may keep one busy by spinning. */
    private static final long TRIVIAL_NANOS = 400;

    /** If several results take longer, spinning for them may take as long as parking and being woken. */
    private static final int SPIN_NANOS = 6_000;

    /** The reader spins for half of the window, but for no more results than this. */
    private static final int MAX_SPIN_RESULTS = 1 << 8;

    private static final int MAX_SPIN_NANOS = 30_000;
    private static final int CHECK_NANOS_PER_RESULT = 300;
    private static final int MAX_CHECK_NANOS = 2_500;

    private final ResultRing ring;

    /** The number of results so far, if they are read as completed; null if they are read in order. */
    private final @Nullable AtomicLong tail;

    /** Whether no more results will come; written after the last was put. */
    private volatile boolean closed;

    /** The reader while it waits; written by the reader before it checks again. */
    private volatile @Nullable Thread waitingReader;

    /** The number of the last result of the batch that the reader waits for, or 0; written by the reader before it leaves its mark. */
    private volatile long batchEnd;

    /** When the reader last found nothing, how many results it had read by then, and when it continued; used by the reader only. */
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

    /** Puts the result of the task with this index. */
    void put(long index, Object result) {
        window().countCompleted();
        long number = tail == null ? index : tail.getAndIncrement();
        if (ring.put(number, result) && number >= batchEnd) { // an earlier mark is left over from a wait that was cut short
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
        if (batcher != null) {
            batcher.stop();
        }
        wake();
    }

    /** Wakes the reader if it waits for a batch, which may not be complete soon. */
    @Override
    public void onNoTask() {
        if (batchEnd > 0) {
            wake();
        }
    }

    void wake() {
        LockSupport.unpark(waitingReader); // does nothing if null
    }

    /** Returns about how many results were not taken yet. */
    int waiting() {
        return ring.count();
    }

    /** Returns whether there is a result to read, or none will come. */
    boolean isReady() {
        return ring.has(window().delivered()) || closed;
    }

    // For the reader

    /**
     * Waits for the next result and returns it, or {@link ResultSource#END} if there will be none.
     *
     * @param beforeWaiting called before each wait that may take long
     * @param afterWaiting called after each of these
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
                if (window().isAwaited()) {
                    crew().ensureWorkers();
                }
                waitForMore(beforeWaiting, afterWaiting);
            }
        }
    }

    private void waitForMore(Runnable beforeWaiting, Runnable afterWaiting) throws InterruptedException {
        long first = window().delivered();
        long now = crew().host().workNanos();
        boolean keepsUp = 2 * (now - wokenAt) < window().taskNanos() * (first - emptyCount); // delaying a slow reader would delay the run
        long interval = first == emptyCount ? Long.MAX_VALUE : (now - emptyAt) / (first - emptyCount); // between recent results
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

    /** Spins for several results, if they are expected within {@code nanos}. */
    private void spin(long first, long interval, long nanos) {
        int several = Math.clamp(window().size() / 2, 1, MAX_SPIN_RESULTS);
        int budget = interval > Math.max(TRIVIAL_NANOS, nanos / several) ? 0 : spinner.budgetNanos();
        if (budget > 0) {
            long deadline = Spinner.deadline(Math.min(budget, MAX_SPIN_NANOS));
            int pause = Math.min(MAX_CHECK_NANOS, several * CHECK_NANOS_PER_RESULT);
            while (!closed && !ring.has(first + several - 1) && Spinner.pause(deadline, pause)) {}
            spinner.learn(ring.has(first));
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

    /** Waits until {@link #isReady}. */
    private void await(Host host) throws InterruptedException {
        waitingReader = Thread.currentThread();
        try {
            while (ring.mark(window().delivered()) && !closed) {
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

package dev.braid.internal.fanin;

import dev.braid.internal.crew.ClaimBound;
import dev.braid.internal.crew.Source;
import dev.braid.internal.host.Spinner;
import dev.braid.internal.host.TimeSlice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bounds how many results are buffered while they wait for an earlier result or for the reader. No task starts while the window is full.
 *
 * <p>With a concurrency limit, a task takes its place in the window when it starts, so the window is never exceeded (P7). Without a limit,
 * the task takes its place when it finishes, so results can exceed the window by the number of running tasks. Otherwise the window would be
 * a hidden concurrency limit, and tasks that wait for one another could deadlock (P10).
 *
 * <p>The number of buffered results is the difference between two counters with separate writers. In addition, claiming threads cache the
 * index up to which they may claim. A counter's cache line therefore moves between CPUs only once for a large part of the window, rather
 * than once per result.
 */
public final class Window implements ClaimBound {

    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);

    /** The index of the counter in its padded array. The counter is written for every result, so it is padded to avoid false sharing. */
    private static final int COUNTER_INDEX = 16;

    /** The maximum size to which an elastic window grows while tasks are short. */
    private static final int MAX_ELASTIC = 1 << 13;

    /**
     * How many batches of short tasks fit into the window, in addition to two batches per thread. This is enough to keep the threads busy
     * until a parked reader has woken up.
     */
    private static final int BATCHES = 1 << 4;

    /** The threshold for a short task. Such a task is unlikely to block, and takes only slightly longer than waking a thread. */
    private static final long SHORT_TASK_NANOS = 50_000;

    /** The maximum spin time, which is long enough for the operating system to wake a reader on a platform thread. */
    private static final int MAX_SPIN_NANOS = 16_000;

    private static final int CHECK_INTERVAL_NANOS = 300;

    private final long minSize;
    private final boolean elastic;
    private final boolean reserving;

    /** Written by claiming threads, if the window is elastic. */
    private volatile long size;

    /** Holds the number of delivered results, at {@link #COUNTER_INDEX}; written by one thread at a time. */
    private final long[] delivered = new long[2 * COUNTER_INDEX + 1];

    /** The number of results produced so far. Written by the producing threads, but only if there is no concurrency limit. */
    private final AtomicLong completed = new AtomicLong();

    /** The number of tasks without a result to deliver; written by their threads. */
    private final AtomicLong skipped = new AtomicLong();

    /**
     * A lower bound on the total number of tasks that may be claimed. Written by claiming threads; a stale value only costs another check.
     */
    private volatile long bound;

    /** Whether threads must be started when space is freed. A thread that finds the window full sets this flag and then checks again. */
    private volatile boolean awaited;

    /** The approximate duration of recent tasks; written by their threads. */
    private volatile long taskNanos = TimeSlice.NANOS;

    /** Whether the reader may be unable to consume results until a worker yields its carrier; written by the reader. */
    private volatile boolean readerNeedsCarrier;

    /** Used to spin while the window is full; null if there is no reader. */
    private @Nullable Spinner spinner;

    /** Creates a window of {@code size} results. Without a concurrency limit, the results of running tasks may exceed that size. */
    public Window(long size, boolean limited) {
        this(size, limited, false);
    }

    private Window(long size, boolean limited, boolean elastic) {
        this.minSize = size;
        this.size = size;
        this.reserving = limited;
        this.elastic = elastic && size < MAX_ELASTIC;
    }

    /**
     * Creates a window that grows beyond {@code size} results as long as tasks take only microseconds. Such short tasks have no time to
     * create large results, so the extra results need little memory.
     */
    public static Window elastic(long size, boolean limited) {
        return new Window(size, limited, true);
    }

    /** Tells the window that a dedicated thread reads the results, so it may be worth spinning briefly when the window is full. */
    public void expectReader() {
        spinner = new Spinner(MAX_SPIN_NANOS, 1);
    }

    /** Tells the window that the reader is a virtual thread, and that tasks may occupy all carriers. */
    public void yieldToReader() {
        if (!readerNeedsCarrier) {
            readerNeedsCarrier = true;
        }
    }

    public long taskNanos() {
        return taskNanos;
    }

    public boolean hasShortTasks() {
        return taskNanos < SHORT_TASK_NANOS;
    }

    /** Returns the current capacity of the window. */
    public long size() {
        return size;
    }

    public boolean hasGrown() {
        return size > minSize;
    }

    /** Returns the maximum capacity to which the window can grow. */
    long maxSize() {
        return elastic ? MAX_ELASTIC : size;
    }

    /** Returns whether there is a concurrency limit, in which case the window is never exceeded. */
    boolean isLimited() {
        return reserving;
    }

    /** Returns how many results were delivered. */
    public long delivered() {
        return (long) COUNT.getVolatile(delivered, COUNTER_INDEX);
    }

    @Override
    public long roomAfter(long claimed) {
        long room = room(claimed);
        if (room == 0) {
            awaited = true;
            room = room(claimed);
        }
        return room;
    }

    @Override
    public void awaitRoom(Source tasks) {
        if (spinner == null || room(tasks.claimed()) > 0 || tasks.exhausted()) {
            return;
        }
        if (hasShortTasks() && (readerNeedsCarrier || !Thread.currentThread().isVirtual())) {
            Thread.yield(); // cheaper than leaving the crew and being woken
            if (room(tasks.claimed()) > 0) {
                return;
            }
        }
        long enough = Math.max(1, size / 8); // wait until there is room for several results, to avoid waiting again before every task
        spinner.spinUntil(() -> room(tasks.claimed()) >= enough, CHECK_INTERVAL_NANOS);
    }

    @Override
    public void recordTaskNanos(long nanos) {
        if (Math.abs(nanos - taskNanos) > taskNanos / 4) { // all threads read this cache line, so small changes are ignored
            taskNanos = nanos;
        }
    }

    @Override
    public void resize() {
        long fitting = Math.clamp((BATCHES + minSize) * TimeSlice.BATCH_NANOS / taskNanos, minSize, Math.min(4 * size, maxSize()));
        if (fitting != size) {
            size = fitting;
            bound = 0; // forces the bound to be recomputed
        }
    }

    private long room(long claimed) {
        long known = bound;
        if (claimed < known) {
            return known - claimed;
        }
        if (!reserving) {
            return completed.get() - delivered() < size ? Long.MAX_VALUE : 0;
        }
        long knownSize = size;
        long end = delivered() + skipped.get() + knownSize;
        bound = end;
        if (size != knownSize) {
            bound = 0; // this thread may have overwritten the reset in resize()
        }
        return Math.max(0, end - claimed);
    }

    /** Counts a result that will be delivered. */
    public void countCompleted() {
        if (!reserving) {
            completed.getAndIncrement();
        }
    }

    /** Counts a task that ended without a result to deliver; returns whether the caller must start threads. */
    public boolean countSkipped() {
        if (!reserving) {
            return false;
        }
        skipped.getAndIncrement();
        return clearAwaited();
    }

    /**
     * Counts a delivered result, and returns whether the caller must start threads. Called by one thread at a time. Threads with short
     * tasks claim room for several results at once, so such threads are started only when half of the window is free, or when the reader
     * {@linkplain #clearAwaitedIfElastic waits}.
     */
    public boolean countDelivered() {
        long now = delivered[COUNTER_INDEX] + 1;
        if (size == minSize) {
            COUNT.setVolatile(delivered, COUNTER_INDEX, now);
            return awaited && clearAwaited();
        }
        // Without a fence, the check below may miss a concurrent write to awaited. A later call sees that write.
        COUNT.setRelease(delivered, COUNTER_INDEX, now);
        return awaited && bound - now <= Math.max(size / 2, minSize) && clearAwaited();
    }

    /**
     * Returns whether the window is elastic and a thread has found it full, in which case the caller must start threads. The reader calls
     * this method when no result is ready.
     */
    public boolean clearAwaitedIfElastic() {
        if (!elastic) {
            return false;
        }
        VarHandle.fullFence(); // orders the last write of the delivered count before the read of awaited
        return clearAwaited();
    }

    /** Resets {@link #awaited} and returns its previous value. */
    private boolean clearAwaited() {
        boolean wasAwaited = awaited;
        if (wasAwaited) {
            awaited = false;
        }
        return wasAwaited;
    }
}

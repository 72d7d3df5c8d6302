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
 * Bounds how many results are held back: finished, but waiting for an earlier one or for the reader. No task starts while the window is
 * full.
 *
 * <p>With a concurrency limit, a task takes its place in the window when it starts, so the window is never exceeded (P7). Without one, it
 * takes its place when it finishes, so results can exceed the window by the number of running tasks. Otherwise the window would be a hidden
 * concurrency limit, and tasks that wait for one another could deadlock (P10).
 *
 * <p>The number held back is the difference of two counts, each with its own writers, and claiming threads remember up to which index they
 * may claim. So the cache line moves between CPUs once for a good part of the window, not for each result.
 */
public final class Window implements ClaimBound {

    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);

    /** The position of the count in its array, which gives it cache lines of its own: it is written with each result. */
    private static final int AT = 16;

    /** The most results that short tasks may hold back by default. */
    private static final int MAX_ELASTIC = 1 << 13;

    /**
     * How many batches of short tasks fit into the window, beside two for each thread: enough for them to continue until a parked reader has
     * woken.
     */
    private static final int BATCHES = 1 << 4;

    /** Shorter tasks are unlikely to block, and take little longer than waking a thread. */
    private static final long SHORT_TASK_NANOS = 50_000;

    /** Long enough for the operating system to wake a platform reader. */
    private static final int MAX_SPIN_NANOS = 16_000;

    private static final int CHECK_INTERVAL_NANOS = 300;

    private final long minSize;
    private final boolean elastic;
    private final boolean reserving;

    /** Written by claiming threads, if the window is elastic. */
    private volatile long size;

    /** Holds the number of delivered results, at {@link #AT}; written by one thread at a time. */
    private final long[] delivered = new long[2 * AT + 1];

    /** The number of results so far, if running tasks do not count; written by the threads that bring them. */
    private final AtomicLong completed = new AtomicLong();

    /** The number of tasks without a result to deliver; written by their threads. */
    private final AtomicLong skipped = new AtomicLong();

    /**
     * A lower bound for the number of tasks that may be claimed in all. Written by claiming threads; an outdated value only costs another
     * check.
     */
    private volatile long bound;

    /** Whether room must be followed by starting threads; set by threads that found none, before they check again. */
    private volatile boolean awaited;

    /** The approximate duration of recent tasks; written by their threads. */
    private volatile long taskNanos = TimeSlice.NANOS;

    /** Whether the reader may need a worker's carrier to make room; written by the reader. */
    private volatile boolean readerNeedsCarrier;

    /** For waits for room; null if there is no reader. */
    private @Nullable Spinner spinner;

    /** Creates a window of {@code size} results; without a limit, running tasks may exceed it. */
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
     * Creates a window that holds back more than {@code size} results as long as tasks take microseconds. What such tasks can create in that
     * time takes little memory.
     */
    public static Window elastic(long size, boolean limited) {
        return new Window(size, limited, true);
    }

    /** Tells the window that a thread delivers results and does nothing else, so that short waits for room may pay. */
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

    /** Returns how many results may be held back now. */
    public long size() {
        return size;
    }

    public boolean hasGrown() {
        return size > minSize;
    }

    /** Returns how many results may ever be held back. */
    long maxSize() {
        return elastic ? MAX_ELASTIC : size;
    }

    /** Returns whether there is a limit, so that the window is never exceeded. */
    boolean isLimited() {
        return reserving;
    }

    /** Returns how many results were delivered. */
    public long delivered() {
        return (long) COUNT.getVolatile(delivered, AT);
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
        long enough = Math.max(1, size / 8); // waiting for one would mean waiting for each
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
            bound = 0; // to be computed again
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
     * Counts a delivered result, one thread at a time; returns whether the caller must start threads. Threads with short tasks fill several
     * places at once, so they are started once half of the window is free, or when the reader {@linkplain #isAwaited waits}.
     */
    public boolean countDelivered() {
        long now = delivered[AT] + 1;
        if (size == minSize) {
            COUNT.setVolatile(delivered, AT, now);
            return awaited && clearAwaited();
        }
        COUNT.setRelease(delivered, AT, now); // without a fence, so this may miss that threads await room; a later call sees it
        return awaited && bound - now <= Math.max(size / 2, minSize) && clearAwaited();
    }

    /** Returns whether threads must be started because there is room; called by the reader when it finds no result. */
    public boolean isAwaited() {
        if (!elastic) {
            return false;
        }
        VarHandle.fullFence(); // after the last count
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

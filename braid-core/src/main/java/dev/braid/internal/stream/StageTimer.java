package dev.braid.internal.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Observer.StageWaits;
import dev.braid.internal.host.Host;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures, for observers, how long a parallel stage waits for its neighbors and for room in its window. Thread-safe. */
final class StageTimer implements StageWaits {

    private static final long NOT_WAITING = Long.MIN_VALUE;

    private final long pipeline;
    private final Host host;
    private final Stopwatch input = new Stopwatch();
    private final Stopwatch output = new Stopwatch();

    /** Returns whether the window keeps the next task from starting; set before the stage starts. */
    private BooleanSupplier isWindowFull = () -> false;

    /** When the reader started to wait for a result; {@link #NOT_WAITING} if the reader is not waiting. */
    @GuardedBy("this")
    private long waitingSince = NOT_WAITING;

    @GuardedBy("this")
    private long windowNanos;

    StageTimer(long pipeline, Host host) {
        this.pipeline = pipeline;
        this.host = host;
    }

    void watchWindow(BooleanSupplier isFull) {
        isWindowFull = isFull;
    }

    /** Returns the next element from upstream. */
    @Nullable Object pull(Supplier<@Nullable Object> upstream) {
        input.start(host.nanoTime());
        try {
            return upstream.get();
        } finally {
            input.stop(host.nanoTime());
        }
    }

    /** Called when the reader has taken a result. */
    void onReaderLeft() {
        output.start(host.nanoTime());
    }

    /** Called when the reader requests a result. */
    void onReaderArrived() {
        output.stop(host.nanoTime());
    }

    /** Called before the reader blocks. */
    synchronized void onReaderWaiting() {
        waitingSince = host.nanoTime();
    }

    /** Called when the reader wakes up, before it takes a result. */
    synchronized void onReaderWoken() {
        windowNanos += currentWindowNanos();
        waitingSince = NOT_WAITING;
    }

    /**
     * Returns how long the window has been full during the reader's current wait. Only the reader frees space, so a window that is full now
     * has been full since the last element was pulled. Tasks therefore do not need to record when the window filled up.
     */
    @GuardedBy("this")
    private long currentWindowNanos() {
        if (waitingSince == NOT_WAITING || !isWindowFull.getAsBoolean()) {
            return 0;
        }
        long now = host.nanoTime();
        return Math.min(now - waitingSince, input.idleNanos(now));
    }

    @Override
    public long pipeline() {
        return pipeline;
    }

    @Override
    public Duration forInput() {
        return input.read(host.nanoTime());
    }

    @Override
    public Duration forOutput() {
        return output.read(host.nanoTime());
    }

    @Override
    public synchronized Duration forWindow() {
        return Duration.ofNanos(windowNanos + currentWindowNanos());
    }

    private static final class Stopwatch {

        @GuardedBy("this")
        private long nanos;

        /** When the stopwatch was last started or stopped. */
        @GuardedBy("this")
        private long since;

        @GuardedBy("this")
        private boolean isRunning;

        synchronized void start(long now) {
            since = now;
            isRunning = true;
        }

        synchronized void stop(long now) {
            nanos += current(now);
            since = now;
            isRunning = false;
        }

        /** Returns the time since the stopwatch was stopped, or 0 if it is running. */
        synchronized long idleNanos(long now) {
            return isRunning ? 0 : Math.max(0, now - since);
        }

        synchronized Duration read(long now) {
            return Duration.ofNanos(nanos + current(now));
        }

        @GuardedBy("this")
        private long current(long now) {
            return isRunning ? Math.max(0, now - since) : 0;
        }
    }
}

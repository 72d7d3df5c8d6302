package dev.braid.internal.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Observer.StageWaits;
import dev.braid.internal.host.Host;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures, for observers, how long a parallel stage waits for its upstream and downstream stages. Thread-safe. */
final class StageTimer implements StageWaits {

    private final long pipeline;
    private final Host host;
    private final Stopwatch input = new Stopwatch();
    private final Stopwatch output = new Stopwatch();

    StageTimer(long pipeline, Host host) {
        this.pipeline = pipeline;
        this.host = host;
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

    private static final class Stopwatch {

        @GuardedBy("this")
        private long nanos;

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
            isRunning = false;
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

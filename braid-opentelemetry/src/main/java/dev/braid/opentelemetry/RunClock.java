package dev.braid.opentelemetry;

import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * The clock for a run's spans. It adds the elapsed monotonic time to the wall-clock time at the start of the run, so no span can end before
 * it starts.
 */
final class RunClock {

    private final LongSupplier nanoTime;
    private final long epochNanos;
    private final long startedAt;

    RunClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        Instant now = Instant.now();
        this.epochNanos = now.getEpochSecond() * 1_000_000_000L + now.getNano();
        this.startedAt = nanoTime.getAsLong();
    }

    /** Returns the time in nanoseconds since the epoch. */
    long now() {
        return epochNanos + nanoTime.getAsLong() - startedAt;
    }
}

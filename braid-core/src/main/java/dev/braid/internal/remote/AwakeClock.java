package dev.braid.internal.remote;

import dev.braid.internal.host.Host;

/**
 * Measures the silence of members. It leaves out the times in which this process is paused or has no run, because nobody listens then. It is
 * read several times a second otherwise, so a longer step between two readings is such a gap, and counts as a short one. Used under the lock
 * of the cluster.
 */
final class AwakeClock {

    private static final long MAX_STEP_NANOS = 500_000_000;

    private final Host host;
    private long lastReading;
    private long awake;

    AwakeClock(Host host) {
        this.host = host;
        this.lastReading = host.nanoTime();
    }

    long now() {
        long reading = host.nanoTime();
        awake += Math.min(reading - lastReading, MAX_STEP_NANOS);
        lastReading = reading;
        return awake;
    }

    /** Returns the time with all gaps, as members count it. */
    long withGaps() {
        return host.nanoTime();
    }
}

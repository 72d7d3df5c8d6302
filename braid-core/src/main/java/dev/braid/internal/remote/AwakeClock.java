package dev.braid.internal.remote;

import dev.braid.internal.host.Host;

/**
 * A clock for measuring how long members have been silent. It excludes periods in which this process is paused or has no active run,
 * because the process is not listening for responses then. At all other times the clock is read several times a second. A longer interval
 * between readings must therefore be an excluded period, and is capped at {@link #MAX_STEP_NANOS}. Used under the lock of the
 * {@link Cluster}.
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

    /** Returns the host's time, which, like the members' clocks, keeps running while this process is paused or idle. */
    long hostTime() {
        return host.nanoTime();
    }
}

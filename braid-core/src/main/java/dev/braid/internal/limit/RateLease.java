package dev.braid.internal.limit;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.util.function.LongSupplier;

/**
 * The time for which an attempt may keep its reservation at a rate limit while it waits for another limit; see {@link RateAcquisition}. Not
 * thread-safe.
 */
final class RateLease {

    private final Host host;
    private final LongSupplier duration;
    private final Runnable onExpiry;
    private final long start;

    private long nanos;
    private Timer timer;

    /** Starts a lease. {@code duration} computes its length in nanoseconds from the rate's current limit. */
    RateLease(Host host, LongSupplier duration, Runnable onExpiry) {
        this.host = host;
        this.duration = duration;
        this.onExpiry = onExpiry;
        this.start = host.nanoTime();
        this.nanos = duration.getAsLong();
        this.timer = host.schedule(nanos, onExpiry);
    }

    /**
     * Shortens the lease if the limit has been raised, because it would otherwise block the other waiters for as long as at the old limit.
     * Ending the lease instead would let frequent changes starve its attempt.
     */
    void shorten() {
        long shorter = duration.getAsLong();
        if (shorter < nanos) {
            Timer replaced = timer;
            timer = host.schedule(Math.max(0, shorter - (host.nanoTime() - start)), onExpiry);
            nanos = shorter;
            replaced.cancel();
        }
    }

    void cancel() {
        timer.cancel();
    }
}

package dev.braid.internal.run;

/** An attempt whose timeout the {@link TimeoutWatchdog} enforces. */
public interface ExpiringAttempt {

    /**
     * Returns the attempt's remaining time as of {@code now}; zero or negative once the timeout has expired, and {@link Long#MAX_VALUE}
     * while it is paused.
     */
    long nanosLeft(long now);

    /** Cancels the attempt, unless it has finished. Does not block. */
    void expire();
}

package dev.braid.internal.run;

/** An attempt whose timeout the {@link TimeoutWatchdog} enforces. */
public interface ExpiringAttempt {

    /** Returns the attempt's remaining time as of {@code now}; zero or negative once the timeout has expired. */
    long nanosLeft(long now);

    /** Cancels the attempt, unless it has finished. Does not block. */
    void expire();
}

package dev.braid.internal.run;

/** An attempt whose timeout the {@link TimeoutWatchdog} enforces. */
public interface ExpiringAttempt {

    /** Returns how long the attempt may still take at {@code now}; not positive once the timeout has passed. */
    long nanosLeft(long now);

    /** Cancels the attempt, unless it has finished. Does not block. */
    void expire();
}

package dev.braid.internal.limit;

/** Provides information about a waiting attempt to a pool or rate limiter. */
@FunctionalInterface
public interface Requester {

    /** Returns a key that groups attempts with similar expected durations. */
    Object policy();

    /** Returns whether the policy has not been used before, so that it may have been built for this call alone. */
    default boolean isNewPolicy() {
        return false;
    }

    /**
     * Returns whether the attempt duplicates a running attempt, so that the call can succeed without it. Called on the attempt's thread.
     */
    default boolean isHedge() {
        return false;
    }
}

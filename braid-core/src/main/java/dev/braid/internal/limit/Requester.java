package dev.braid.internal.limit;

/** Describes a waiting attempt to a pool or rate limiter. */
@FunctionalInterface
public interface Requester {

    /** Returns a key that groups attempts with similar expected durations. */
    Object policy();

    /** Returns whether this is the policy's first use. If so, the policy may have been built for this call alone. */
    default boolean isNewPolicy() {
        return false;
    }

    /**
     * Returns whether the attempt duplicates a running attempt, in which case the call can succeed without the duplicate. Called on the
     * attempt's thread.
     */
    default boolean isHedge() {
        return false;
    }

    /** Returns whether the request is for a command that was cancelled before it started; see {@link LateLine}. */
    default boolean isLate() {
        return false;
    }

    /** Returns whether the attempt's task timeout stands still during the wait, so that only fixed deadlines can end the wait. */
    default boolean pausesTaskTimeout() {
        return false;
    }
}

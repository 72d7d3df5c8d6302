package dev.braid.internal.limit;

/**
 * Counts the tokens of a {@link dev.braid.Rate}. An attempt is charged tokens when it starts, and they come back later. A charge may exceed
 * the available tokens; the debt then delays later attempts. Not thread-safe.
 */
public sealed interface RateAlgorithm permits SlidingWindowLog, TokenBucket {

    /** Tokens that were charged to one attempt. */
    @FunctionalInterface
    interface Charge {

        /** Returns some of the tokens early. */
        void refund(long now, long tokens);
    }

    /** Returns a new algorithm like this one, with another capacity. */
    RateAlgorithm withBurst(int tokens);

    /** Returns a new bucket with the same average rate and capacity. */
    TokenBucket newBucket();

    /** Returns the most tokens that can be available at once. */
    int capacity();

    /** Returns the average interval between two tokens. */
    double nanosPerToken();

    /** Returns the time until {@code tokens}, at most the capacity, are available; 0 if they are available now. */
    long nanosUntil(long now, long tokens);

    /** Charges at least one token. */
    Charge charge(long now, long tokens);

    /** Identifies the charge that has just been made, for {@link #outstanding}. */
    long mark(long now);

    /** Returns how many of a charge's {@code tokens} have certainly not come back yet. */
    long outstanding(long now, long mark, long tokens);

    /** Returns whether a charge's tokens have not even started to come back, so that its time makes no difference yet. */
    default boolean isQueued(long now, long mark, long tokens) {
        return false;
    }

    /** Records that an attempt that was charged {@code tokens} at {@code supposed} starts only now. */
    void postpone(long supposed, long now, long tokens);

    /** Makes all tokens available, because another clock is used from now on. */
    void reset(long now);
}

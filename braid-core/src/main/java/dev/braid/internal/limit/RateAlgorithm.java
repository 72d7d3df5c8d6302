package dev.braid.internal.limit;

/**
 * Counts the tokens of a {@link dev.braid.Rate}. An attempt is charged tokens when it starts, and the tokens are replenished over time. A
 * charge may exceed the available tokens; the debt then delays later attempts. Not thread-safe, except for the methods that
 * only read the limit.
 */
public sealed interface RateAlgorithm permits SlidingWindowLog, TokenBucket {

    /** Tokens that were charged to one attempt. */
    @FunctionalInterface
    interface Charge {

        /** Refunds some of the tokens now, ahead of their scheduled replenishment. */
        void refund(long now, long tokens);
    }

    /** Returns a new instance with the same rate and the given capacity. */
    RateAlgorithm withBurst(int tokens);

    /** Returns a new instance with the same limit and no charges. */
    RateAlgorithm unusedCopy();

    /** Returns a new bucket with the same average rate and capacity. */
    TokenBucket newBucket();

    /** Returns the number of tokens that are replenished in each period. */
    int permits();

    /** Changes the number of tokens per period from now on. Charges and debts carry over. */
    void resize(long now, int permits);

    /** Returns the maximum number of tokens that can be available at once. */
    int capacity();

    /** Returns the average interval between two tokens. */
    double nanosPerToken();

    /** Returns the time until {@code tokens} are available, or 0 if they are available now. The amount must not exceed the capacity. */
    long nanosUntil(long now, long tokens);

    /** Charges {@code tokens}, which must be at least 1. */
    Charge charge(long now, long tokens);

    /** Returns a mark that identifies the charge just made. Pass the mark to {@link #outstanding}. */
    long mark(long now);

    /** Returns a lower bound on how many of a charge's {@code tokens} have not been replenished yet. */
    long outstanding(long now, long mark, long tokens);

    /**
     * Returns whether earlier charges have yet to be replenished. If so, moving the given charge to the current time would have no effect.
     */
    default boolean isQueued(long now, long mark, long tokens) {
        return false;
    }

    /** Records that an attempt was charged {@code tokens} at time {@code supposed}, but did not start until {@code now}. */
    void postpone(long supposed, long now, long tokens);

    /** Makes all tokens available, because the limiter has switched to a different clock. */
    void reset(long now);
}

package dev.braid.internal.limit;

import dev.braid.internal.limit.RateAlgorithm.Charge;

/**
 * A pause of a rate, and the recovery from it. Tokens accumulate during the pause, and would all be spent at its end. So attempts must
 * also pass a second bucket, which starts out with a single token, until that bucket has filled up. Not thread-safe.
 */
final class RatePause {

    private final long end;
    private final TokenBucket pace;

    RatePause(long end, RateAlgorithm rate) {
        this.end = end;
        this.pace = rate.newBucket();
        pace.reset(end);
        if (pace.capacity() > 1) {
            pace.charge(end, pace.capacity() - 1);
        }
    }

    long nanosLeft(long now) {
        return Math.max(0, end - now);
    }

    /** Returns the time until {@code tokens} may be used; during the pause, the time until it ends. */
    long nanosUntil(long now, long tokens) {
        return nanosLeft(now) > 0 ? nanosLeft(now) : pace.nanosUntil(now, tokens);
    }

    /**
     * Counts the refund of an attempt that started before the pause and was answered, because the service has released those tokens too.
     * A rejected attempt's refund must not count: the service never had those tokens, so the next attempt would be rejected as well.
     */
    void credit(long now, long tokens) {
        pace.refund(now + nanosLeft(now), tokens);
    }

    boolean hasRecovered(long now) {
        return nanosUntil(now, pace.capacity()) == 0;
    }

    /** Charges the tokens of {@code ofRate} here too, and returns both charges as one. */
    Charge charge(long now, long tokens, Charge ofRate) {
        if (nanosLeft(now) > 0) {
            return ofRate;
        }
        Charge ofPace = pace.charge(now, tokens);
        return (at, refund) -> {
            ofRate.refund(at, refund);
            ofPace.refund(at, refund);
        };
    }
}

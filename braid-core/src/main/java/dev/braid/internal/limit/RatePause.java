package dev.braid.internal.limit;

import dev.braid.internal.limit.RateAlgorithm.Charge;

/**
 * A pause of a rate limit, and the recovery period after it. Tokens accumulate during the pause, and would all be spent in one burst when
 * the pause ends. To prevent that, attempts must also take tokens from a second bucket, which starts with a single token. Recovery is
 * complete once that bucket is full. Not thread-safe.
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

    /** Returns the time until {@code tokens} may be used. During the pause, returns the time until the pause ends. */
    long nanosUntil(long now, long tokens) {
        return nanosLeft(now) > 0 ? nanosLeft(now) : pace.nanosUntil(now, tokens);
    }

    /**
     * Credits a refund from an attempt that started before the pause and was accepted by the service. In that case, the service has
     * released the tokens too. A rejected attempt's refund must not be credited: the service never charged those tokens, so the next
     * attempt would be rejected as well.
     */
    void credit(long now, long tokens) {
        pace.refund(now + nanosLeft(now), tokens);
    }

    /** Adopts the new limit of {@code rate} for the rest of the recovery. */
    void follow(long now, RateAlgorithm rate) {
        pace.resize(now + nanosLeft(now), rate.permits(), rate.capacity());
    }

    boolean hasRecovered(long now) {
        return nanosUntil(now, pace.capacity()) == 0;
    }

    /** During recovery, also charges the tokens to the second bucket, and returns that charge combined with {@code ofRate}. */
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

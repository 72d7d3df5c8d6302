package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.AttemptTokens;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tokens of an attempt that starts on another machine, possibly long after the tokens were charged. A late attempt <em>renews</em> its
 * tokens: it refunds any that have not been replenished yet, and acquires new tokens ahead of the queue, having already waited in line
 * once. An instance is used by one thread at a time.
 *
 * <p>A <em>quota</em> is a rate limit that takes {@link #QUOTA_NANOS} or longer to refill. An attempt keeps a quota's tokens while they are
 * still outstanding, and only corrects the time of the charge. If the tokens were refunded, another call could take them, and the attempt
 * might wait for an hour.
 */
public final class RemoteTokens {

    private static final long QUOTA_NANOS = 10_000_000_000L;

    private static final long MAX_ENCLOSING_REFILL_NANOS = 60_000_000_000L;

    /**
     * The approximate time to send a task. A rate limit that allows at least one token in this interval needs no tracking. At such a rate,
     * even the longest queue on a member holds at most 20 ms worth of tokens.
     */
    private static final long SEND_NANOS = 10_000;

    private final RateClaim[] claims;
    private final ContextNode context;
    private long takenAt;
    private boolean isComplete = true;

    private RemoteTokens(RateClaim[] claims, ContextNode context) {
        this.claims = claims;
        this.context = context;
        this.takenAt = context.host().nanoTime();
    }

    /**
     * Returns whether the tokens need tracking. If all rates are too high for a delay to matter, tracking would only slow the call down.
     */
    public static boolean needTracking(AttemptTokens tokens) {
        for (RateClaim claim : claimsOf(tokens)) {
            if (claim.cost() * claim.limiter.algorithm().nanosPerToken() > SEND_NANOS) {
                return true;
            }
        }
        return ((RateAcquisition) tokens).rateContext().hasEstimate; // the next attempt may cost more
    }

    /** Takes over the tokens of a running attempt. Cancelling {@code context} aborts a renewal. */
    public static RemoteTokens of(AttemptTokens tokens, ContextNode context) {
        return new RemoteTokens(claimsOf(tokens), context);
    }

    /**
     * Takes over the tokens of a local task that makes a remote call. The tokens may have been meant for other work, so this method
     * excludes rate limits that a burst can exhaust for more than a minute. Returns an empty result if no rate limit remains.
     */
    public static Optional<RemoteTokens> ofEnclosingTask(AttemptTokens tokens, ContextNode context) {
        RateClaim[] claims = Stream.of(claimsOf(tokens))
                .filter(claim -> claim.limiter.algorithm().capacity() == 1 || claim.limiter.refillNanos() <= MAX_ENCLOSING_REFILL_NANOS)
                .toArray(RateClaim[]::new);
        return claims.length == 0 ? Optional.empty() : Optional.of(new RemoteTokens(claims, context));
    }

    /** Returns the time since the tokens were taken or last renewed. */
    public long ageNanos() {
        return context.host().nanoTime() - takenAt;
    }

    /** Returns whether no token has been released or spent since the tokens were taken or last renewed. */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Returns how many attempts of this cost the rate limits allow in {@code nanos}. Quotas are ignored, because their charges can be
     * corrected afterward.
     */
    public double attemptsAhead(long nanos) {
        double attempts = Integer.MAX_VALUE;
        for (RateClaim claim : claims) {
            if (!isQuota(claim)) {
                attempts = Math.min(attempts, nanos / claim.limiter.algorithm().nanosPerToken() / claim.cost());
            }
        }
        return attempts;
    }

    /** Refunds all tokens except quota tokens. Called when the attempt is about to wait for so long that its tokens would expire. */
    public void release() {
        for (RateClaim claim : claims) {
            if (!isQuota(claim)) {
                claim.release();
                isComplete = false;
            }
        }
    }

    /** Records that the function may have started. A rerun will therefore need new tokens. */
    public void spend() {
        for (RateClaim claim : claims) {
            claim.spend();
        }
        isComplete = false;
    }

    /**
     * Moves a delayed attempt's charges to the current time, for quotas and sliding windows only. Without this correction, even a short
     * delay would let a whole burst overlap with the next burst.
     */
    public void postpone() {
        for (RateClaim claim : claims) {
            if (claim.limiter.algorithm() instanceof SlidingWindowLog || isQuota(claim)) {
                claim.postponeIfOutstanding();
            }
        }
    }

    /** Renews the tokens if that is possible without waiting. Runs no user code. */
    public boolean tryRenew() {
        RateAcquisition renewal = startRenewal();
        if (renewal.tryCharge()) {
            adopt(renewal);
        }
        return isComplete;
    }

    /** Renews the tokens, waiting if necessary. Throws the same exceptions as {@link Waiter#await()}. */
    public void renew() throws InterruptedException {
        RateAcquisition renewal = startRenewal();
        try {
            renewal.acquire(() -> RemoteTokens.class);
        } catch (Throwable thrown) {
            renewal.onThrew();
            throw thrown;
        }
        renewal.onSucceeded();
        adopt(renewal);
    }

    /** Prepares to reacquire the tokens. A claim that keeps its tokens is renewed at zero cost, so only a pause can delay it. */
    private RateAcquisition startRenewal() {
        isComplete = false;
        var renewals = new RateClaim[claims.length];
        for (int i = 0; i < claims.length; i++) {
            boolean isKept = isKept(claims[i]);
            if (!isKept) {
                claims[i].release();
            }
            renewals[i] = new RateClaim(claims[i].limiter, isKept ? 0 : claims[i].cost(), context.host());
        }
        return new RateAcquisition(renewals, context);
    }

    private void adopt(RateAcquisition renewal) {
        for (int i = 0; i < claims.length; i++) {
            RateClaim renewed = renewal.claims()[i];
            if (renewed.cost() == 0) {
                claims[i].moveToNow();
            } else {
                claims[i].adopt(renewed);
            }
        }
        takenAt = context.host().nanoTime();
        isComplete = true;
    }

    private static RateClaim[] claimsOf(AttemptTokens tokens) {
        return ((RateAcquisition) tokens).claims(); // RateAcquisition is the only implementation of AttemptTokens
    }

    private static boolean isKept(RateClaim claim) {
        return isQuota(claim) && claim.isOutstanding();
    }

    private static boolean isQuota(RateClaim claim) {
        return claim.limiter.refillNanos() >= QUOTA_NANOS;
    }
}

package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.AttemptTokens;

/**
 * The tokens of an attempt that starts on another machine, possibly long after it was charged. A late attempt <em>renews</em> them: it
 * returns what has not come back yet and takes new ones, ahead of the queue, because it has had its turn. Used by one thread at a time.
 *
 * <p>A <em>quota</em> is a rate that takes {@link #QUOTA_NANOS} or longer to refill. Its tokens are kept as long as they count, and only
 * their time is corrected. If they were returned, another call could take them, and the attempt might wait for an hour.
 */
public final class RemoteTokens {

    private static final long QUOTA_NANOS = 10_000_000_000L;

    /** The share of a quota that may wait at members. A burst that uses the whole quota thus needs at most 50 round trips. */
    private static final double QUOTA_SHARE = 0.02;

    private final RateClaim[] claims;
    private final ContextNode context;
    private long takenAt;
    private boolean isComplete = true;

    /** Takes over the tokens of a running attempt. Cancelling {@code context} aborts a renewal. */
    public RemoteTokens(AttemptTokens tokens, ContextNode context) {
        this.claims = ((RateAcquisition) tokens).claims(); // its only implementation
        this.context = context;
        this.takenAt = context.host().nanoTime();
    }

    /** Returns the time since the tokens were taken or last renewed. */
    public long ageNanos() {
        return context.host().nanoTime() - takenAt;
    }

    /** Returns whether no token has been released or spent since then. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns how many attempts like this one may wait at members: what the rates allow in {@code nanos}, or a share of a quota. */
    public double attemptsAhead(long nanos) {
        double attempts = Integer.MAX_VALUE;
        for (RateClaim claim : claims) {
            RateAlgorithm rate = claim.limiter.algorithm();
            double tokens = Math.max(nanos / rate.nanosPerToken(), isQuota(claim) ? QUOTA_SHARE * rate.capacity() : 0);
            attempts = Math.min(attempts, tokens / claim.cost());
        }
        return attempts;
    }

    /** Leaves the tokens to others, because the attempt is about to wait for longer than they count. */
    public void release() {
        for (RateClaim claim : claims) {
            if (!isQuota(claim)) {
                claim.release();
                isComplete = false;
            }
        }
    }

    /** Records that the function may have started, so that a rerun needs tokens of its own. */
    public void spend() {
        for (RateClaim claim : claims) {
            claim.spend();
        }
        isComplete = false;
    }

    /** Counts the attempt in its quotas from now on, because it has started at an unknown time after it was sent. */
    public void postponeQuotas() {
        for (RateClaim claim : claims) {
            if (isKept(claim)) {
                claim.moveToNow();
            }
        }
    }

    /** Counts the attempt in its sliding windows from now on. Even a short delay lets a whole burst overlap with the next one. */
    public void postponeWindows() {
        for (RateClaim claim : claims) {
            if (claim.limiter.algorithm() instanceof SlidingWindowLog && claim.isOutstanding()) {
                claim.moveToNow();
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

    /** Renews the tokens, waiting if necessary. Throws as {@link Waiter#await()} does. */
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

    /** A claim whose tokens are kept costs nothing, so it waits only for a pause. */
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

    private static boolean isKept(RateClaim claim) {
        return isQuota(claim) && claim.isOutstanding();
    }

    private static boolean isQuota(RateClaim claim) {
        return claim.limiter.refillNanos() >= QUOTA_NANOS;
    }
}

package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.AttemptTokens;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tokens of an attempt that starts on another machine, possibly long after it was charged. A late attempt <em>renews</em> them: it
 * returns what has not come back yet and takes new ones, ahead of the queue, because it has queued once. Used by one thread at a time.
 *
 * <p>A <em>quota</em> is a rate that takes {@link #QUOTA_NANOS} or longer to refill. Its tokens are kept as long as they count, and only
 * their time is corrected. If they were returned, another call could take them, and the attempt might wait for an hour.
 */
public final class RemoteTokens {

    private static final long QUOTA_NANOS = 10_000_000_000L;

    private static final long MAX_ENCLOSING_REFILL_NANOS = 60_000_000_000L;

    /** About the time that it takes to send a task. At this pace, a member's longest queue amounts to 20 ms of the rate. */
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

    /** Returns false if all rates are too high for a delay to matter, so that their bookkeeping would only slow the call down. */
    public static boolean needTracking(AttemptTokens tokens) {
        for (RateClaim claim : claimsOf(tokens)) {
            if (claim.cost() * claim.limiter.algorithm().nanosPerToken() > SEND_NANOS) {
                return true;
            }
        }
        return ((RateAcquisition) tokens).settlementContext() != null; // the next attempt may cost more
    }

    /** Takes over the tokens of a running attempt. Cancelling {@code context} aborts a renewal. */
    public static RemoteTokens of(AttemptTokens tokens, ContextNode context) {
        return new RemoteTokens(claimsOf(tokens), context);
    }

    /**
     * Takes over the tokens of a local task that makes a remote call. They may have been meant for other work, so this leaves out rates
     * that a burst can exhaust for more than a minute. Returns an empty result if none is left.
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

    /** Returns whether no token has been released or spent since then. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns how many attempts like this one the rates allow in {@code nanos}. Quotas are ignored: they can be corrected afterward. */
    public double attemptsAhead(long nanos) {
        double attempts = Integer.MAX_VALUE;
        for (RateClaim claim : claims) {
            if (!isQuota(claim)) {
                attempts = Math.min(attempts, nanos / claim.limiter.algorithm().nanosPerToken() / claim.cost());
            }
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

    /**
     * Counts a delayed attempt in its quotas and sliding windows from now on. Even a short delay lets a whole burst overlap with the next
     * one.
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

    private static RateClaim[] claimsOf(AttemptTokens tokens) {
        return ((RateAcquisition) tokens).claims(); // its only implementation
    }

    private static boolean isKept(RateClaim claim) {
        return isQuota(claim) && claim.isOutstanding();
    }

    private static boolean isQuota(RateClaim claim) {
        return claim.limiter.refillNanos() >= QUOTA_NANOS;
    }
}

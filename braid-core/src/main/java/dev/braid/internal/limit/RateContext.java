package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import org.jspecify.annotations.Nullable;

/** The context of a function that has been charged an estimated cost, through which it finds that charge to settle it. */
public final class RateContext extends ContextNode {

    private final RateClaim[] claims;

    RateContext(ContextNode parent, RateClaim[] claims) {
        super(parent);
        this.claims = claims;
    }

    /** Settles the innermost attempt around the calling code that {@code limiter} has charged. Returns false if there is none. */
    public static boolean trySettle(RateLimiter limiter, long cost) {
        RateClaim claim = currentClaim(limiter);
        if (claim != null) {
            claim.settle(Math.min(cost, Cost.MAX));
        }
        return claim != null;
    }

    /** Records that the service has rejected that attempt, if there is one. */
    public static void markRejected(RateLimiter limiter) {
        RateClaim claim = currentClaim(limiter);
        if (claim != null) {
            claim.markRejected();
        }
    }

    private static @Nullable RateClaim currentClaim(RateLimiter limiter) {
        for (ContextNode node = CurrentContext.node(); node != null; node = node.around()) {
            if (node instanceof RateContext attempt) {
                for (RateClaim claim : attempt.claims) {
                    if (claim.limiter == limiter) {
                        return claim;
                    }
                }
            }
        }
        return null;
    }
}

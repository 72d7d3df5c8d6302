package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import org.jspecify.annotations.Nullable;

/** The context of a function that was charged an estimated cost. It lets the function find the charge and settle its actual cost. */
public final class RateContext extends ContextNode {

    private final RateClaim[] claims;

    RateContext(ContextNode parent, RateClaim[] claims) {
        super(parent);
        this.claims = claims;
    }

    /** Settles the cost of the innermost enclosing attempt that {@code limiter} has charged. Returns false if there is no such attempt. */
    public static boolean trySettle(RateLimiter limiter, long cost) {
        RateClaim claim = currentClaim(limiter);
        if (claim != null) {
            claim.settle(Math.min(cost, Cost.MAX));
        }
        return claim != null;
    }

    /** Records that the service has rejected the innermost enclosing attempt that {@code limiter} has charged, if any. */
    public static void markRejected(RateLimiter limiter) {
        RateClaim claim = currentClaim(limiter);
        if (claim != null) {
            claim.markRejected();
        }
    }

    private static @Nullable RateClaim currentClaim(RateLimiter limiter) {
        for (ContextNode node = CurrentContext.node(); node != null; node = node.enclosingContext()) {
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

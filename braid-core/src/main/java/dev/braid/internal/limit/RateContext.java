package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;

/** The context of a function that has been charged an estimated cost, through which it finds that charge to settle it. */
public final class RateContext extends ContextNode {

    private final RateClaim[] claims;

    RateContext(ContextNode parent, RateClaim[] claims) {
        super(parent);
        this.claims = claims;
    }

    /** Settles the innermost attempt around the calling code that {@code limiter} has charged. Returns false if there is none. */
    public static boolean trySettle(RateLimiter limiter, long cost) {
        for (ContextNode node = CurrentContext.node(); node != null; node = node.around()) {
            if (node instanceof RateContext attempt) {
                for (RateClaim claim : attempt.claims) {
                    if (claim.limiter == limiter) {
                        claim.settle(Math.min(cost, Cost.MAX));
                        return true;
                    }
                }
            }
        }
        return false;
    }
}

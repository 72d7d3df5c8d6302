package dev.braid.internal.limit;

import dev.braid.TaskCallable;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The context of an attempt that has been charged tokens. It lets the function find its claims, in order to settle its actual cost or to
 * report what is left of the service's quota.
 */
public final class RateContext extends ContextNode {

    /**
     * The innermost {@linkplain #callBlock block} that runs without entering its context. Binding a scoped value instead would keep the
     * block from forking in an enclosing {@code StructuredTaskScope}.
     */
    private static final ThreadLocal<@Nullable Block> BLOCK = new ThreadLocal<>();

    private record Block(RateContext context, @Nullable Block outer) {}

    private final RateClaim[] claims;

    /** Whether a rate has a cost function, so that the attempt may settle. */
    final boolean hasEstimate;

    RateContext(ContextNode parent, RateClaim[] claims, boolean hasEstimate) {
        super(parent);
        this.claims = claims;
        this.hasEstimate = hasEstimate;
    }

    /**
     * Runs the block of {@link dev.braid.Rate#call}. Only a block that may settle enters this context, because entering one has other
     * effects: it hides a policy's base context, and it ends {@code onCancel} actions with the block.
     */
    public <R extends @Nullable Object, X extends Exception> R callBlock(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        if (hasEstimate) {
            return this.<R, X>call(block);
        }
        Block outer = BLOCK.get();
        BLOCK.set(new Block(this, outer));
        try {
            return block.call();
        } finally {
            BLOCK.set(outer);
        }
    }

    /** Settles the cost of the innermost enclosing attempt that {@code limiter} has charged. Returns false if there is no such attempt. */
    public static boolean trySettle(RateLimiter limiter, long cost) {
        RateClaim claim = estimatedClaim(limiter);
        if (claim != null) {
            claim.settle(Math.min(cost, Cost.MAX));
        }
        return claim != null;
    }

    /** Records that the service has rejected the innermost enclosing attempt that {@code limiter} has charged, if any. */
    public static void markRejected(RateLimiter limiter) {
        RateClaim claim = estimatedClaim(limiter);
        if (claim != null) {
            claim.markRejected();
        }
    }

    /** {@linkplain RateClaim#report Reports} for the innermost attempt that {@code limiter} has charged. Returns false if there is none. */
    public static boolean tryReport(RateLimiter limiter, long tokens, long nanos) {
        RateClaim claim = enclosingClaim(limiter, _ -> true);
        for (Block block = BLOCK.get(); block != null; block = block.outer) {
            RateClaim ofBlock = block.context.claimAt(limiter);
            claim = ofBlock != null && (claim == null || ofBlock.startedAfter(claim)) ? ofBlock : claim;
        }
        if (claim != null) {
            claim.report(Math.min(tokens, Cost.MAX), nanos);
        }
        return claim != null;
    }

    private static @Nullable RateClaim estimatedClaim(RateLimiter limiter) {
        return enclosingClaim(limiter, attempt -> attempt.hasEstimate);
    }

    private static @Nullable RateClaim enclosingClaim(RateLimiter limiter, Predicate<RateContext> filter) {
        RateClaim claim = null;
        for (ContextNode node = CurrentContext.node(); node != null && claim == null; node = node.enclosingContext()) {
            claim = node instanceof RateContext attempt && filter.test(attempt) ? attempt.claimAt(limiter) : null;
        }
        return claim;
    }

    private @Nullable RateClaim claimAt(RateLimiter limiter) {
        for (RateClaim claim : claims) {
            if (claim.limiter == limiter) {
                return claim;
            }
        }
        return null;
    }
}

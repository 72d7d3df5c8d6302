package dev.braid;

import dev.braid.internal.context.CancellableContextNode;

/**
 * A {@link Context} that can be cancelled explicitly. Share this context only with code that is allowed to cancel it. Other code can
 * observe the cancellation through {@link Context#current()}.
 */
public sealed interface CancellableContext extends Context permits CancellableContextNode {

    /** Cancels this context and its descendants, without a particular cause. See {@link #cancel(Throwable)}. */
    default boolean cancel() {
        return cancel(new CancelledException("cancelled"));
    }

    /**
     * Cancels this context and its descendants. This method is idempotent, and only the first cause is recorded.
     *
     * <p>When this method returns, running tasks have been cancelled but may not have finished yet. The calls that started those tasks
     * still wait for them to finish.
     *
     * @return whether this call cancelled the context
     */
    boolean cancel(Throwable cause);
}

package dev.braid.internal.run;

import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import org.jspecify.annotations.Nullable;

/**
 * Carries the request to drain a context to the runs in that context. The requester marks the context and then visits all live runs,
 * whereas a run becomes live and then checks its ancestors. So no run misses a request, and none pays for a registration.
 */
public final class DrainRequests {

    private DrainRequests() {}

    /** Implements {@link dev.braid.CancellableContext#drain(Throwable)}. */
    public static boolean drain(CancellableContextNode context, Throwable cause) {
        boolean isFirst = context.markDraining(cause);
        if (context.isDrainPending()) { // otherwise, thousands of tasks that all request a drain would each visit every run
            LiveRuns.all().forEach(LiveRun::applyDrainRequest);
            context.onDrainApplied();
        }
        return isFirst;
    }

    /** Returns the cause of a request that applies to {@code run}, or null. A request never passes through a running task. */
    static @Nullable Throwable causeFor(RunContext run) {
        if (!run.hasDrainingRelative()) {
            return null;
        }
        RunContext call = run;
        for (ContextNode node = run.enclosingContext(); node != null && ContextNode.isCancellable(node); node = node.enclosingContext()) {
            if (node instanceof CancellableContextNode cancellable && cancellable.drainCause() != null) {
                return cancellable.drainCause();
            }
            if (node instanceof RunContext outer && call.isCalledByBlockOf(outer)) {
                call = outer;
            } else if (node.isOfTasks()) {
                return null;
            }
        }
        return null;
    }
}

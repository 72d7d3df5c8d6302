package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;

/**
 * Records what a rate is used for in this JVM, in order to tell whether a task on a cluster member pauses it in vain. That is the case if
 * nothing uses it here, or if it limits calls to the cluster and no task on the member uses it: other callers have their own copies.
 */
public final class RateUsage {

    /** Each use overrides those before it. */
    private enum Use { NONE, LOCAL, CLUSTER_CALLS, MEMBER_TASKS }

    /** Raised by the threads that start attempts and remote calls. */
    private final AtomicReference<Use> use = new AtomicReference<>(Use.NONE);

    /** Set by the thread that logs the warning. */
    private final AtomicBoolean warned = new AtomicBoolean();

    void onAttempt(ContextNode context) {
        Use known = use.get();
        if (known == Use.NONE || known == Use.CLUSTER_CALLS) {
            record(Use.LOCAL, context);
        }
    }

    /** Records that the rate limits a remote call that is made in {@code context}. */
    public void onRemoteCall(ContextNode context) {
        record(Use.CLUSTER_CALLS, context);
    }

    /** Returns true at most once, if pausing the rate on a member is a mistake. */
    boolean shouldWarnOfPause() {
        Use known = use.get();
        return (known == Use.NONE || known == Use.CLUSTER_CALLS) && warned.compareAndSet(false, true);
    }

    private void record(Use outsideOfMemberTasks, ContextNode context) {
        Use next = MemberContext.enclosing(context) == null ? outsideOfMemberTasks : Use.MEMBER_TASKS;
        if (next.compareTo(use.get()) > 0) {
            use.accumulateAndGet(next, BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
    }
}

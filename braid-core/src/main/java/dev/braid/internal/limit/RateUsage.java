package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;

/**
 * Records how a rate limit is used in this JVM, in order to detect when a task on a cluster member pauses or resizes it to no effect. Such
 * a change is ineffective if the rate limit is unused in this JVM, or is used only for calls to the cluster and not by any task on the
 * member. In that case, the change does not reach the other callers, because they have their own copies of the rate limit.
 */
public final class RateUsage {

    /** The kinds of use, in increasing order of precedence. */
    private enum Use { NONE, LOCAL, CLUSTER_CALLS, MEMBER_TASKS }

    /** The highest-precedence use so far; updated by the threads that start attempts and remote calls. */
    private final AtomicReference<Use> use = new AtomicReference<>(Use.NONE);

    /** Set by the thread that logs the warning. */
    private final AtomicBoolean warned = new AtomicBoolean();

    void onAttempt(ContextNode context) {
        Use known = use.get();
        if (known == Use.NONE || known == Use.CLUSTER_CALLS) {
            record(Use.LOCAL, context);
        }
    }

    /** Records that this rate limit applies to a remote call made in {@code context}. */
    public void onRemoteCall(ContextNode context) {
        record(Use.CLUSTER_CALLS, context);
    }

    /** Returns whether to warn that changing this rate limit on a member is ineffective. Returns true at most once. */
    boolean shouldWarnOfChange() {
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

package dev.braid.internal.plan;

import dev.braid.Context;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.observe.GuardedObserver;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The options for a call as a whole: when it must finish, and who observes it.
 *
 * @param margin how long before the enclosing deadline the run times out
 * @param baseContext the context for calls made outside any context; null to use the root context, which is never cancelled
 */
public record RunOptions(
        @Nullable Duration timeout,
        @Nullable Instant deadline,
        Duration margin,
        @Nullable Supplier<? extends Context> baseContext,
        List<GuardedObserver> observers) {

    static final RunOptions NONE = new RunOptions(null, null, Duration.ZERO, null, List.of());

    /** Returns the options of a run that has observers and takes its deadline from its parent context. */
    public static RunOptions observedBy(List<GuardedObserver> observers) {
        return NONE.withObservers(observers);
    }

    public boolean hasOwnDeadline() {
        return timeout != null || deadline != null;
    }

    /** Returns the context in which the calling code starts a run. */
    public ContextNode callerContext() {
        return CurrentContext.isAbsent() ? baseContextNode() : CurrentContext.node();
    }

    /** Returns the context for runs that have no enclosing context. */
    public ContextNode baseContextNode() {
        if (baseContext == null) {
            return CurrentContext.root();
        }
        Context base = Objects.requireNonNull(baseContext.get(), "FanOut.withBaseContext: the context is null");
        return CurrentContext.rootOr((ContextNode) base);
    }

    /** Returns the deadline of a run that starts now in {@code parent}. */
    public long deadlineNanos(ContextNode parent) {
        return deadlineNanos(parent, enclosingDeadline(parent));
    }

    /** Like {@link #deadlineNanos(ContextNode)}, but takes a precomputed {@link #enclosingDeadline}. */
    public long deadlineNanos(ContextNode parent, long enclosing) {
        long soonest = enclosing;
        if (timeout != null) {
            soonest = ContextNode.sooner(soonest, parent.host().nanoTime() + Durations.nanos(timeout));
        }
        if (deadline != null) {
            soonest = ContextNode.sooner(soonest, parent.nanosAt(deadline));
        }
        return soonest;
    }

    /** Returns the deadline of {@code parent} minus the margin. The margin is capped at half of the remaining time. */
    public long enclosingDeadline(ContextNode parent) {
        long enclosing = parent.deadlineNanos();
        if (enclosing == ContextNode.NO_DEADLINE || margin.isZero()) {
            return parent.fixedDeadlineNanos();
        }
        return enclosing - Math.min(Durations.nanos(margin), Math.max(0, (enclosing - parent.host().nanoTime()) / 2));
    }

    RunOptions withTimeout(Duration timeout) {
        return new RunOptions(timeout, deadline, margin, baseContext, observers);
    }

    RunOptions withDeadline(Instant deadline) {
        return new RunOptions(timeout, deadline, margin, baseContext, observers);
    }

    RunOptions withMargin(Duration margin) {
        return new RunOptions(timeout, deadline, margin, baseContext, observers);
    }

    RunOptions withBaseContext(Supplier<? extends Context> baseContext) {
        return new RunOptions(timeout, deadline, margin, baseContext, observers);
    }

    RunOptions withObservers(List<GuardedObserver> observers) {
        return new RunOptions(timeout, deadline, margin, baseContext, observers);
    }
}

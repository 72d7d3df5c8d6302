package dev.braid.internal.context;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.host.Host;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The state of a context: its deadline, its place in the tree of contexts, and how it ended. A context that is asked whether it is
 * cancelled checks its own cause, its deadline and its parent. Contexts may be nested deeper than a stack allows, so every walk up the
 * tree is a loop. Nothing that a run does at its start or for a task takes longer the deeper the run is nested.
 */
abstract class ContextState {

    public static final long NO_DEADLINE = Long.MAX_VALUE;

    private static final VarHandle END;
    private static final VarHandle IN_PROGRESS;

    static {
        try {
            END = MethodHandles.lookup().findVarHandle(ContextState.class, "end", ContextEnd.class);
            IN_PROGRESS = MethodHandles.lookup().findVarHandle(ContextState.class, "inProgress", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final @Nullable ContextState parent;
    private final Host host;
    private final long deadline;

    /** The outermost cancellable context above this one, or this one itself. */
    private final ContextState top;

    /**
     * In the top context: how many cancellations are on their way down, and how many links are being opened that a cancellation might miss.
     */
    @SuppressWarnings("UnusedVariable") // by its VarHandle
    private volatile int inProgress;

    /**
     * Whether a cancellation from above is complete only when it has reached this context; written before anything runs in this context.
     */
    private volatile boolean linked;

    /** How this context ended, null until then; set once, by CAS: by the first thread that cancels it, or by its run at its end. */
    private volatile @Nullable ContextEnd end;

    /** Whether the run or task of this context has ended; written after {@link #end}. */
    private volatile boolean completed;

    ContextState(@Nullable ContextState parent, Host host, long deadline) {
        this.parent = parent;
        this.host = host;
        this.deadline = deadline;
        this.top = parent == null || parent.parent == null ? this : parent.top;
    }

    /** Returns whether {@code node} can be cancelled. A context without a parent cannot. */
    public static boolean isCancellable(@Nullable ContextState node) {
        return node != null && node.parent != null;
    }

    final boolean hasCancellableParent() {
        return isCancellable(parent);
    }

    /** Returns whether nothing above can cancel this context: it is detached, a shield, or outside of all others. */
    final boolean hasNoParent() {
        return parent == null;
    }

    public final Host host() {
        return host;
    }

    public final long deadlineNanos() {
        return deadline;
    }

    public final long parentDeadlineNanos() {
        return parent == null ? NO_DEADLINE : parent.deadline;
    }

    /** Returns why this context was cancelled, as far as is recorded here: checks neither the clock nor the parent. */
    public final @Nullable Throwable ownCause() {
        ContextEnd known = end;
        return known == null ? null : known.cause();
    }

    /**
     * Returns whether a deadline cancelled this context, its own or one above, as far as is recorded here. The type of the cause does not
     * tell: causes are handed out, and a context may be cancelled with another one's {@link DeadlineExceededException}.
     */
    public final boolean isCancelledByDeadline() {
        ContextEnd known = end;
        return known != null && known.expired() && known.cause() instanceof DeadlineExceededException;
    }

    /**
     * Returns whether this context or one above is recorded as cancelled; cancels nothing itself. A cancellation counts as soon as its
     * context has a cause, however far down it has come. The tree is searched to the top only while a cancellation is on its way: otherwise
     * a linked context without an end has been reached by every cancellation above, and answers for all contexts above it.
     */
    public final boolean isCancelledHereOrAbove() {
        boolean allReached = top.inProgress == 0; // read before any end: a cancellation that is complete by now has set the ends below it
        for (ContextState node = this; node != null && isCancellable(node); node = node.parent) {
            ContextEnd known = node.end;
            if (known == null && allReached && node.linked) {
                return false;
            }
            if (known != null && known.cause() != null) {
                return true;
            }
        }
        return false;
    }

    /**
     * Changes the number of cancellations on their way down, and of links being opened, from this context or one below. To be raised before
     * a cause is set.
     */
    final void addInProgress(int delta) {
        IN_PROGRESS.getAndAdd(top, delta);
    }

    // Queries

    final @Nullable Throwable causeOrNull() {
        applyOverdueCancellation();
        return ownCause();
    }

    /**
     * Cancels this context if its deadline has passed or a context above was cancelled, whichever was first. Without a link nothing else
     * does that, and with one the timer or the cancelling thread may be late.
     */
    public final void applyOverdueCancellation() {
        if (end != null || (!isDeadlinePassed() && !isCancelledHereOrAbove())) { // no deadline above is sooner than the one here
            return;
        }
        try {
            cancelFromTop();
        } catch (OutOfMemoryError full) {
            cancel(ContextEnd.cancelled(full, host.nanoTime()), Runnable::run); // it is cancelled, or about to be
        }
    }

    private void cancelFromTop() {
        Deque<ContextState> undecided = new ArrayDeque<>();
        for (ContextState node = this; node != null && node.end == null; node = node.activeParent()) {
            undecided.push(node);
        }
        for (ContextState node : undecided) { // outermost first
            ContextEnd newEnd = node.pendingEnd();
            if (newEnd != null) {
                node.cancel(newEnd, Runnable::run);
            }
        }
    }

    private boolean isDeadlinePassed() {
        return deadline != NO_DEADLINE && deadline - host.nanoTime() <= 0;
    }

    /**
     * Returns the end that this context gets from its parent's cancellation or its own deadline, whichever was first; null if from neither.
     */
    final @Nullable ContextEnd pendingEnd() {
        ContextState above = activeParent();
        ContextEnd parentEnd = above == null ? null : above.end;
        if (parentEnd == null || parentEnd.cause() == null) {
            return hasOwnDeadline() && isDeadlinePassed() ? ContextEnd.expired(this) : null;
        }
        if (hasOwnDeadline() && deadline - parentEnd.nanos() <= 0) {
            return ContextEnd.expired(this);
        }
        return parentEnd.inheritedBy(this, parentEnd.cause());
    }

    /** Returns whether the run or task of this context has ended. */
    public final boolean isCompleted() {
        return completed;
    }

    /** As {@link Context#isEnded()}. */
    public final boolean isEnded() {
        ContextState node = this;
        while (!node.completed && !node.belongsToTasks() && node.parent != null) {
            node = node.parent;
        }
        return node.completed;
    }

    /** Returns whether this is the context of a run, a task or an attempt, which ends by itself and not with the contexts above it. */
    protected boolean belongsToTasks() {
        return false;
    }

    /** Returns the context that can cancel this one: the nearest one above that has not ended without a cancellation. */
    final @Nullable ContextState activeParent() {
        ContextState above = parent;
        while (above != null && above.end == ContextEnd.NOT_CANCELLED) {
            above = above.parent;
        }
        return above;
    }

    // Ending

    /** Sets how this context ended; returns false if that is set already. */
    final boolean trySetEnd(ContextEnd newEnd) {
        return END.compareAndSet(this, null, newEnd);
    }

    final @Nullable ContextEnd end() {
        return end;
    }

    /** Cancels this context and all below; returns false if it was cancelled before or has ended. */
    abstract boolean cancel(ContextEnd newEnd, Executor actionExecutor);

    final void setLinked() {
        linked = true;
    }

    final void setCompleted() {
        completed = true;
    }

    /** Returns the cause with which this context is cancelled when its deadline passes. */
    protected Throwable deadlineCause() {
        return Exceptions.deadlineExceeded("deadline passed");
    }

    /** Returns the cause with which this context is cancelled after a deadline above has cancelled its parent with {@code parentCause}. */
    protected Throwable inheritedDeadlineCause(Throwable parentCause) {
        return parentCause;
    }

    /** Returns whether this context has a deadline other than its parent's, which the parent watches itself. */
    final boolean hasOwnDeadline() {
        ContextState above = activeParent();
        return deadline != NO_DEADLINE && (above == null || deadline != above.deadline);
    }
}

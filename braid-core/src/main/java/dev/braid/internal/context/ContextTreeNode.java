package dev.braid.internal.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Context;
import dev.braid.internal.host.FullHeap;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a context and its descendants, and calls their listeners. A context is linked to its parent and to a deadline timer
 * ({@link ContextLink}) only while the context has listeners or running tasks.
 */
public abstract class ContextTreeNode extends ContextState {

    static {
        // The first use may be to cancel a run when the heap is full. Without that cancellation, a scope's block would wait forever.
        FullHeap.initialize(CancelPropagation.class);
    }

    @GuardedBy("this")
    private @Nullable IntrusiveList<CancelListener> listeners;

    @GuardedBy("this")
    private @Nullable ContextLink link;

    /** Whether the cancelling thread has taken the listeners. A listener that is added afterward is called immediately. */
    @GuardedBy("this")
    private boolean listenersTaken;

    /** Whether the link stays open without listeners; set by {@link #link()}. */
    @GuardedBy("this")
    private boolean keepsLink;

    @GuardedBy("this")
    private @Nullable List<Runnable> expiryWatchers;

    /** Whether a user action was ever registered; written under the lock, and read when the context's task finishes. */
    private volatile boolean hasHadAction;

    ContextTreeNode(@Nullable ContextTreeNode parent, Host host, long deadline) {
        super(parent, host, deadline);
    }

    // Cancelling

    /** Cancels this context and its descendants. Returns false if this context is already cancelled or completed. */
    public boolean cancel(Throwable reason) {
        return end() == null && cancel(ContextEnd.cancelled(reason, host().nanoTime()), SystemHost.OFF_TIMER);
    }

    /** Like {@link #cancel(Throwable)}, for a call that needs no more results, and so ignores what its remaining tasks throw. */
    public final boolean stopEarly(Throwable reason) {
        return end() == null && cancel(ContextEnd.stoppedEarly(reason, host().nanoTime()), SystemHost.OFF_TIMER);
    }

    /** Like {@link #cancel(Throwable)}, but user actions run on callback threads, so this does not block. */
    public final void cancelWithoutWaiting(Throwable reason) {
        cancel(reason, host());
    }

    /** Like {@link #cancel(Throwable)}, but hands the user actions to {@code actions} before it returns. */
    public final void cancel(Throwable reason, Executor actions) {
        if (end() == null) {
            cancel(ContextEnd.cancelled(reason, host().nanoTime()), actions);
        }
    }

    @Override
    final boolean cancel(ContextEnd newEnd, Executor actionExecutor) {
        var propagation = CancelPropagation.start(this, actionExecutor);
        try {
            return cancel(newEnd, propagation);
        } finally {
            propagation.run();
        }
    }

    /** Cancels this context as part of its parent's cancellation. */
    final void cancelWithParent(CancelPropagation propagation) {
        ContextEnd newEnd = end() == null ? pendingEnd() : null;
        if (newEnd != null) {
            cancel(newEnd, propagation);
        }
    }

    private boolean cancel(ContextEnd newEnd, CancelPropagation propagation) {
        if (!trySetEnd(newEnd)) {
            return false;
        }
        ContextLink closing;
        IntrusiveList<CancelListener> all;
        List<Runnable> watchers;
        try {
            cancelled();
        } finally {
            synchronized (this) {
                listenersTaken = true;
                watchers = newEnd.expired() ? expiryWatchers : null;
                expiryWatchers = null;
                all = listeners;
                listeners = null;
                closing = link;
                link = null;
            }
            if (all != null) {
                propagation.addAll(all, Objects.requireNonNull(newEnd.cause()));
            }
        }
        ContextLink.close(closing); // otherwise the parent would retain its cancelled children for its whole lifetime
        for (int i = 0; watchers != null && i < watchers.size(); i++) {
            watchers.get(i).run();
        }
        return true;
    }

    /** The cancelling thread calls this method once, before it calls any listener. Does not throw. */
    protected void cancelled() {}

    // Listening

    /**
     * Registers an internal action, which must be quick and must not throw. The cancelling thread calls it once. If cancellation is already
     * in progress, the action may still run after the registration has been removed.
     */
    public final Context.Registration onCancelled(Runnable action) {
        var listener = new CancelCallback(this, action);
        addListener(listener);
        return listener;
    }

    /**
     * Registers an internal action that runs when the deadline cancels this context. The action must be quick and must not throw. Unlike a
     * listener, the action starts no timer, so it runs only if other code is still using the context at the deadline.
     */
    public final synchronized void watchExpiry(Runnable action) {
        if (expiryWatchers == null) {
            expiryWatchers = new ArrayList<>(1);
        }
        expiryWatchers.add(action);
    }

    final void addListener(CancelListener listener) {
        applyOverdueCancellation(); // a context without listeners may be unlinked, and may have missed a cancellation
        try {
            openLinks(register(listener));
        } catch (Throwable thrown) {
            removeListener(listener);
            throw thrown;
        }
    }

    /**
     * Adds the listener, or calls it immediately if this context is already cancelled.
     *
     * @return a new link to the parent and the timer, which the caller must {@linkplain #openLinks open}; null if no new link is needed
     */
    final @Nullable ContextLink register(CancelListener listener) {
        ContextLink opening = null;
        boolean late;
        boolean endedNormally;
        synchronized (this) {
            late = listenersTaken;
            endedNormally = end() == ContextEnd.NOT_CANCELLED;
            if (!late && !endedNormally) {
                opening = link == null && needsLink() ? new ContextLink(this) : null;
                if (listeners == null) {
                    listeners = new IntrusiveList<>();
                }
                listeners.add(listener);
                if (listener.isAction()) {
                    hasHadAction = true;
                }
                if (opening != null) {
                    link = opening;
                } else if (link != null) {
                    link.share();
                }
            }
        }
        if (late) {
            CancelPropagation.start(this, SystemHost.OFF_TIMER).run(listener, Objects.requireNonNull(ownCause()));
        } else if (endedNormally) {
            listener.onContextCompleted();
        }
        return opening;
    }

    /**
     * Opens a new link, if any, and any ancestor links that it needs. Iterative, because contexts may be nested too
     * deeply for recursion.
     */
    final void openLinks(@Nullable ContextLink first) {
        try {
            for (ContextLink next = first; next != null; next = next.openedNext) {
                next.openedNext = next.open();
            }
        } finally {
            for (ContextLink next = first; next != null; ) {
                next = next.markComplete();
            }
        }
    }

    final void removeListener(CancelListener listener) {
        ContextLink.close(unregister(listener));
    }

    /** Removes all user actions that have not been taken for a cancellation. */
    final void removeActions() {
        for (CancelAction action = hasHadAction ? firstAction() : null; action != null; action = firstAction()) {
            removeListener(action);
        }
    }

    private synchronized @Nullable CancelAction firstAction() {
        CancelListener next = listeners == null ? null : listeners.first();
        while (next != null && !next.isAction()) {
            next = Objects.requireNonNull(listeners).next(next);
        }
        return (CancelAction) next;
    }

    /**
     * Removes the listener. If the link was open only for this listener, returns the link, which the caller must close. Otherwise, returns
     * null.
     */
    final @Nullable ContextLink unregister(CancelListener listener) {
        synchronized (this) {
            if (listeners != null) {
                listeners.remove(listener);
                if (listeners.isEmpty() && !keepsLink) {
                    ContextLink closing = link;
                    link = null;
                    return closing;
                }
            }
            return null;
        }
    }

    private boolean needsLink() {
        return deadlineNanos() != NO_DEADLINE || hasCancellableParent();
    }

    /**
     * Links this context to its parent and to a deadline timer. The link stays open until {@link #complete()} is called, even if there are
     * no listeners. If the parent is already cancelled or the deadline has passed, this context is cancelled immediately.
     */
    public final void link() {
        if (causeOrNull() != null || !needsLink()) {
            return;
        }
        ContextLink opening = null;
        synchronized (this) {
            keepsLink = true;
            if (link == null) {
                link = opening = new ContextLink(this);
            } else {
                link.share();
            }
        }
        openLinks(opening);
        setLinked();
    }

    /**
     * Completes this context when its run or task finishes, and closes the link. A context that has not been cancelled by then can no
     * longer be cancelled. Its listeners are dropped, and its remaining children are relinked to the next ancestor.
     */
    public final void complete() {
        if (end() == null && hasHadAction && isCancelledHereOrAbove()) {
            applyOverdueCancellation(); // an interrupted task can get here before its run's cancellation does, and would drop the actions
        }
        IntrusiveList<CancelListener> remaining = null;
        ContextLink closing;
        synchronized (this) {
            keepsLink = false;
            if (listeners != null && !listeners.isEmpty()) {
                remaining = listeners;
                addInProgress(1); // decremented once the children are relinked to the next ancestor
            }
            if (trySetEnd(ContextEnd.NOT_CANCELLED)) {
                listeners = null;
            }
            closing = link;
            link = null;
        }
        setCompleted(); // set last, so that a context that appears completed but not cancelled can never become cancelled later
        ContextLink.close(closing);
        if (remaining != null) {
            try {
                if (end() == ContextEnd.NOT_CANCELLED) { // otherwise the cancelling thread calls the listeners
                    for (CancelListener next = remaining.poll(); next != null; next = remaining.poll()) {
                        next.onContextCompleted();
                    }
                }
            } finally {
                addInProgress(-1);
            }
        }
    }

    /** Returns whether this context has listeners, or is linked to its parent or a timer. */
    final synchronized boolean isListenedTo() {
        return link != null || (listeners != null && !listeners.isEmpty());
    }

    /** Returns the nearest ancestor that has not completed normally, or null if that ancestor cannot be cancelled. */
    final @Nullable ContextTreeNode cancellableParent() {
        ContextState parent = activeParent();
        return isCancellable(parent) ? (ContextTreeNode) parent : null; // ContextState has no other subclass
    }

    /** Starts the timer that cancels this context at its deadline; returns null if the deadline is inherited or absent. */
    public final @Nullable Timer startDeadline() {
        long due = timerDeadlineNanos();
        return due == NO_DEADLINE ? null : host().schedule(Math.max(0, due - host().nanoTime()), this::expire);
    }

    /** Cancels this context because its deadline has passed, unless the deadline is inherited. Does not block. */
    public final void expire() {
        if (end() == null && hasOwnDeadline()) {
            cancel(ContextEnd.expired(this), host());
        }
    }
}

package dev.braid.internal.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Links a context to its parent and to a deadline timer, so that a cancellation reaches the context's listeners and tasks. A context
 * without listeners or tasks has no link, and checks its parent and deadline on demand. Such a context does not need to be closed, and a
 * long-lived parent does not retain it.
 */
public final class ContextLink extends CancelListener {

    private final ContextTreeNode node;

    @GuardedBy("this")
    private @Nullable ContextTreeNode parent;

    @GuardedBy("this")
    private @Nullable Timer timer;

    /** The link to the next ancestor. It replaces this link once the parent has completed. */
    @GuardedBy("this")
    private @Nullable ContextLink successor;

    /**
     * Whether the link is closed. A link can be closed while it is still being opened, because {@link #open()} calls other objects without
     * holding the lock.
     */
    @GuardedBy("this")
    private boolean closed;

    /** Whether some links between this context and its outermost cancellable ancestor may not be open yet. */
    @GuardedBy("this")
    private boolean incomplete = true;

    @GuardedBy("this")
    private boolean countedInProgress;

    /** The next link of an incomplete chain; used by the opening thread only. */
    @Nullable ContextLink openedNext;

    ContextLink(ContextTreeNode node) {
        this.node = node;
    }

    /**
     * Called when an additional listener starts to rely on this link. While the chain of links is incomplete, a cancellation might not
     * reach that listener. This method therefore increments the in-progress count of the outermost cancellable context, and the count stays
     * raised until the chain is complete. Incrementing the count for every new link would make all calls write to a field that all tasks
     * read.
     */
    synchronized void share() {
        if (incomplete && !countedInProgress) {
            node.addInProgress(1);
            countedInProgress = true;
        }
    }

    /** Records that the whole chain is open, and returns the next link in the chain. */
    synchronized @Nullable ContextLink markComplete() {
        incomplete = false;
        if (countedInProgress) {
            node.addInProgress(-1);
        }
        ContextLink next = openedNext;
        openedNext = null;
        return next;
    }

    /**
     * Links the context to its parent and timer. Either of them may cancel the context before this method returns. The caller must have
     * just checked for cancellation, and must not hold a lock.
     *
     * @return the parent's own link, if the caller has to {@linkplain ContextTreeNode#openLinks open} it next; otherwise null
     */
    @Nullable ContextLink open() {
        Timer started = node.startDeadline();
        ContextTreeNode above = node.cancellableParent();
        try {
            return above == null ? null : above.register(this);
        } finally {
            finishOpening(above, started);
        }
    }

    private void finishOpening(@Nullable ContextTreeNode above, @Nullable Timer started) {
        synchronized (this) {
            parent = above;
            timer = started;
            if (!closed) {
                return;
            }
        }
        close(this);
    }

    /**
     * Closes {@code first}, if non-null, along with any ancestor links that are then no longer needed. Uses iteration, because contexts may
     * be deeply nested.
     */
    static void close(@Nullable ContextLink first) {
        for (ContextLink next = first; next != null; ) {
            next = next.close();
        }
    }

    /** Closes this link, and returns the one to close next. */
    private @Nullable ContextLink close() {
        ContextTreeNode above;
        Timer started;
        ContextLink next;
        synchronized (this) {
            closed = true;
            above = parent;
            parent = null;
            started = timer;
            timer = null;
            next = successor;
            successor = null;
        }
        if (started != null) {
            started.cancel();
        }
        ContextLink ofParent = above == null ? null : above.unregister(this);
        return next == null ? ofParent : next; // if there is a successor, the parent has completed and closes its own link
    }

    @Override
    void cancelled(Throwable cause, CancelPropagation propagation) {
        node.cancelWithParent(propagation);
    }

    /** Relinks the context to the next ancestor when the context's parent completes. */
    @Override
    void onContextCompleted() {
        if (node.isView()) {
            node.complete();
            return;
        }
        try {
            openSuccessor();
        } catch (Throwable thrown) {
            node.cancel(thrown); // without a link, no later cancellation would reach the context
        }
    }

    private void openSuccessor() {
        node.applyOverdueCancellation(); // the next ancestor may have been cancelled meanwhile
        ContextLink opening = new ContextLink(node);
        synchronized (this) {
            if (closed) {
                return;
            }
            successor = opening;
        }
        node.openLinks(opening);
    }
}

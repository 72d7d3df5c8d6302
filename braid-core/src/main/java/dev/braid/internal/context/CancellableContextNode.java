package dev.braid.internal.context;

import dev.braid.CancellableContext;
import dev.braid.Context;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The context that {@link Context#withCancel()} returns. */
public final class CancellableContextNode extends ContextNode implements CancellableContext {

    /** The cause of the first request to drain, or null; written under this object's lock. */
    private volatile @Nullable Throwable drainCause;

    /** Whether the request has reached every run that was live; written by a thread that has visited them all. */
    private volatile boolean isDrainApplied;

    public CancellableContextNode(ContextNode parent) {
        super(parent, parent.fixedDeadlineNanos(), parent.isShielding());
    }

    @Override
    public boolean cancel(Throwable cause) {
        Objects.requireNonNull(cause, "cause");
        // An ancestor's earlier cancellation or an expired deadline takes precedence, even if the cancellation has not propagated here yet.
        applyOverdueCancellation();
        return super.cancel(cause);
    }

    /** Records a request to drain. Returns false if this context is already draining or cancelled. */
    public boolean markDraining(Throwable cause) {
        if (isCancelled()) {
            return false;
        }
        onDrainRequested();
        synchronized (this) {
            boolean isFirst = drainCause == null;
            drainCause = isFirst ? cause : drainCause;
            return isFirst;
        }
    }

    /** Returns whether a request to drain may not have reached every run yet. */
    public boolean isDrainPending() {
        return drainCause != null && !isDrainApplied;
    }

    public void onDrainApplied() {
        isDrainApplied = true;
    }

    public @Nullable Throwable drainCause() {
        return drainCause;
    }
}

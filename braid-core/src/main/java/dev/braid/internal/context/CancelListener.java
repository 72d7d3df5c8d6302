package dev.braid.internal.context;

import dev.braid.internal.host.IntrusiveList;
import org.jspecify.annotations.Nullable;

/**
 * A listener that is called once, when its context is either cancelled or completed. A listener is registered with at most one context. The
 * listener is itself a list node, which moves from the context's list to the list of a {@link CancelPropagation}. Cancellation can
 * therefore reach all listeners without allocating.
 */
abstract class CancelListener extends IntrusiveList.Node<CancelListener> {

    /** The context's cancellation cause; set by {@link CancelPropagation}. */
    @Nullable Throwable cause;

    /** Returns whether this is a user's {@code onCancel} action, which may be slow. */
    boolean isAction() {
        return false;
    }

    /** Called when the context is cancelled, as part of {@code propagation}. */
    abstract void cancelled(Throwable cause, CancelPropagation propagation);

    /** Called when the context completes without being cancelled. The context's ancestors may still be cancelled later. */
    void onContextCompleted() {}
}

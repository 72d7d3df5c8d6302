package dev.braid.internal.context;

import dev.braid.CancellableContext;
import dev.braid.Context;
import java.util.Objects;

/** The context that {@link Context#withCancel()} returns. */
public final class CancellableContextNode extends ContextNode implements CancellableContext {

    public CancellableContextNode(ContextNode parent) {
        super(parent, parent.deadlineNanos(), parent.isShielding());
    }

    @Override
    public boolean cancel(Throwable cause) {
        Objects.requireNonNull(cause, "cause");
        // An ancestor's earlier cancellation or an expired deadline takes precedence, even if the cancellation has not propagated here yet.
        applyOverdueCancellation();
        return super.cancel(cause);
    }
}

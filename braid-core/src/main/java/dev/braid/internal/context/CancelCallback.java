package dev.braid.internal.context;

import dev.braid.Context;

/** An internal callback that runs when a context is cancelled. It must be quick and must not throw. */
public final class CancelCallback extends CancelListener implements Context.Registration {

    private final ContextTreeNode context;
    private final Runnable action;

    CancelCallback(ContextTreeNode context, Runnable action) {
        this.context = context;
        this.action = action;
    }

    @Override
    void cancelled(Throwable cause, CancelPropagation propagation) {
        action.run();
    }

    @Override
    public boolean remove() {
        context.removeListener(this);
        return true;
    }
}

package dev.braid.internal.context;

import dev.braid.Context;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.ContextClassLoader;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A user's {@code onCancel} action. The action is either started or removed, whichever happens first. The action runs in a shield for two
 * reasons: the action performs cleanup, and the cancelling thread may itself belong to a task that has just been interrupted. Exceptions
 * from the action are logged.
 */
public final class CancelAction extends CancelListener implements Context.Registration, Runnable {

    private final ContextNode context;
    private final ContextNode shield;
    private final Consumer<? super Throwable> action;
    private final CapturedState state;
    private final @Nullable ClassLoader loader = ContextClassLoader.current();

    /** Set once, by the thread that starts the action or by the one that removes it. */
    private final AtomicBoolean decided = new AtomicBoolean();

    CancelAction(ContextNode context, Consumer<? super Throwable> action, CapturedState state) {
        this.state = state;
        this.context = context;
        this.shield = context.shield();
        this.action = action;
    }

    @Override
    boolean isAction() {
        return true;
    }

    @Override
    void cancelled(Throwable why, CancelPropagation propagation) {
        try {
            propagation.actionExecutor().execute(this);
        } catch (Throwable t) {
            run(); // there was no memory for another thread
        }
    }

    @Override
    public void run() {
        if (context.hasDroppedActions() || !decided.compareAndSet(false, true)) {
            return;
        }
        try {
            // Unlike shield.run, this installs the registering thread's propagated state even if the cancelling thread has state of its
            // own.
            Cleanup.runUnrecorded(() -> new ContextBinding(shield).call(() -> shield.propagators().callWithDetachedState(() -> {
                state.runCleanup(this::callAction);
                return true;
            })));
        } catch (Throwable t) {
            BraidLog.log(Level.WARNING, "an onCancel action failed", t);
        }
    }

    private boolean callAction() {
        ContextClassLoader.run(loader, () -> action.accept(Objects.requireNonNull(context.ownCause())));
        return true;
    }

    /** Runs the action if it is due, because an interrupted task often gets here before the cancelling thread does. */
    @Override
    public void close() {
        if (!decided.get() && context.isCancelled()) {
            run();
        }
        remove();
    }

    @Override
    public boolean remove() {
        boolean first = decided.compareAndSet(false, true);
        context.removeListener(this);
        return first;
    }
}

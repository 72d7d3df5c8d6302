package dev.braid.internal.context;

import dev.braid.internal.host.IntrusiveList;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Propagates one cancellation down the context tree. All contexts are cancelled before any user action is called, because actions may be
 * slow. The traversal is iterative, because runs may be nested too deeply for recursion. Confined to one thread.
 */
public final class CancelPropagation {

    private final ContextTreeNode origin;
    private final Executor actionExecutor;

    /** The listeners still to be called, ordered from inner contexts to outer contexts. */
    private final IntrusiveList<CancelListener> pending = new IntrusiveList<>();

    /** The last user action in {@link #pending} that has been skipped so that internal listeners run first. */
    private @Nullable CancelListener lastSkippedAction;

    /** The first exception that a listener threw. The remaining listeners are still called. */
    private @Nullable Throwable thrown;

    private CancelPropagation(ContextTreeNode origin, Executor actionExecutor) {
        this.origin = origin;
        this.actionExecutor = actionExecutor;
    }

    /**
     * Starts a propagation at {@code origin}, before that context's cancellation cause is set. Apart from the cause, the propagation is the
     * only object that cancellation must allocate, so the allocation is retried if the heap is full. Other threads will soon free some
     * memory, as will the cancelled tasks.
     *
     * @param actionExecutor runs the user's {@code onCancel} actions
     */
    static CancelPropagation start(ContextTreeNode origin, Executor actionExecutor) {
        while (true) {
            try {
                var propagation = new CancelPropagation(origin, actionExecutor);
                origin.addInProgress(1);
                return propagation;
            } catch (OutOfMemoryError full) {
                Thread.yield();
            }
        }
    }

    Executor actionExecutor() {
        return actionExecutor;
    }

    /**
     * Inserts a cancelled context's listeners ahead of all unvisited listeners. {@code cause} is that context's cancellation cause.
     * Internal listeners, such as links to child contexts, come before user actions.
     */
    void addAll(IntrusiveList<CancelListener> listeners, Throwable cause) {
        CancelListener lastInternal = lastSkippedAction;
        CancelListener last = lastSkippedAction;
        for (CancelListener next = listeners.poll(); next != null; next = listeners.poll()) {
            next.cause = cause;
            if (next.isAction()) {
                pending.addAfter(last, next);
                last = next;
            } else {
                pending.addAfter(lastInternal, next);
                last = last == lastInternal ? next : last;
                lastInternal = next;
            }
        }
    }

    /** Calls one listener that was added after its context had been cancelled. */
    void run(CancelListener late, Throwable cause) {
        late.cause = cause;
        pending.add(late);
        run();
    }

    /** Cancels all descendant contexts, then calls the user actions. Must be called exactly once, even if an earlier step threw. */
    void run() {
        try {
            for (CancelListener next = pending.next(lastSkippedAction); next != null; next = pending.next(lastSkippedAction)) {
                if (next.isAction()) {
                    lastSkippedAction = next;
                } else {
                    pending.remove(next);
                    call(next);
                }
            }
        } finally {
            origin.addInProgress(-1);
        }
        for (CancelListener next = pending.poll(); next != null; next = pending.poll()) {
            call(next);
        }
        if (thrown != null) {
            throw Exceptions.<RuntimeException>sneakyThrow(thrown);
        }
    }

    private void call(CancelListener listener) {
        try {
            listener.cancelled(Objects.requireNonNull(listener.cause), this);
        } catch (Throwable t) {
            thrown = thrown == null ? t : thrown;
        }
    }
}

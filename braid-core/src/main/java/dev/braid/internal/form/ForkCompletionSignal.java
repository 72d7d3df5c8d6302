package dev.braid.internal.form;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.IntrusiveList;
import java.util.function.BooleanSupplier;

/** Lets a scope's block or tasks wait for specific forks to finish. */
final class ForkCompletionSignal {

    private final ScopeRun<?> scope;

    /** The name of the waiting method, used in the exception if the scope is cancelled. */
    private final String method;

    @GuardedBy("this")
    private final IntrusiveList<Waiter> waiting = new IntrusiveList<>();

    ForkCompletionSignal(ScopeRun<?> scope, String method) {
        this.scope = scope;
        this.method = method;
    }

    /** Wakes all waiting threads. Must be called after each change to the condition that they wait for. */
    synchronized void signal() {
        for (Waiter waiter = waiting.poll(); waiter != null; waiter = waiting.poll()) {
            waiter.signal();
        }
    }

    /**
     * Waits until {@code condition} holds. The condition must be true by the time all of the scope's forks have finished. If the scope is
     * cancelled or the block is interrupted in the meantime, the block joins the scope. The join throws the cancellation cause, unless the
     * cause is the deadline and the block accepts partial results.
     */
    void awaitUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            try {
                awaitSignal(condition);
            } catch (CancelledException | DeadlineExceededException cancelled) {
                // Rethrow unless the caller is the block of a cancelled scope. A context nested in the block may have aborted the wait.
                if (!scope.isInBlock() || !scope.isCancelled()) {
                    throw cancelled;
                }
                scope.join(method);
            } catch (InterruptedException interrupted) {
                if (!scope.isInBlock()) {
                    throw interrupted;
                }
                Thread.currentThread().interrupt(); // makes the join cancel the forks and throw InterruptedException
                scope.join(method);
            }
        }
    }

    private void awaitSignal(BooleanSupplier condition) throws InterruptedException {
        Waiter waiter = new Waiter();
        synchronized (this) {
            if (condition.getAsBoolean()) {
                return;
            }
            waiting.add(waiter);
        }
        try {
            waiter.awaitTasks();
        } finally {
            synchronized (this) {
                waiting.remove(waiter);
            }
        }
    }
}

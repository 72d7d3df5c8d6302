package dev.braid.internal.form;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.IntrusiveList;
import java.util.function.BooleanSupplier;

/** Lets the block of a scope and its tasks wait for some of its forks. */
final class EndSignal {

    private final ScopeRun<?> scope;

    /** The method that waits, for the exception of a scope that was cancelled. */
    private final String method;

    @GuardedBy("this")
    private final IntrusiveList<Waiter> waiting = new IntrusiveList<>();

    EndSignal(ScopeRun<?> scope, String method) {
        this.scope = scope;
        this.method = method;
    }

    /** Wakes all waiting threads. To be called after each change of what they wait for. */
    synchronized void signal() {
        for (Waiter waiter = waiting.poll(); waiter != null; waiter = waiting.poll()) {
            waiter.signal();
        }
    }

    /**
     * Waits until {@code condition} holds, which the end of the scope's forks makes true. If the scope is cancelled meanwhile, or the block
     * interrupted, the block joins the scope. That throws the cause, unless it is the deadline and the block wants what is done by then.
     */
    void awaitUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            try {
                awaitSignal(condition);
            } catch (CancelledException | DeadlineExceededException cancelled) {
                if (!scope.isInBlock() || !scope.isCancelled()) { // then a context within the block has ended the wait
                    throw cancelled;
                }
                scope.join(method);
            } catch (InterruptedException interrupted) {
                if (!scope.isInBlock()) {
                    throw interrupted;
                }
                Thread.currentThread().interrupt(); // the join cancels the forks and throws it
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
            waiter.await();
        } finally {
            synchronized (this) {
                waiting.remove(waiter);
            }
        }
    }
}

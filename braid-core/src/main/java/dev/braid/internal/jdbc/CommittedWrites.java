package dev.braid.internal.jdbc;

import dev.braid.internal.attempt.UncertainWrite;
import dev.braid.internal.jdbc.DriverAction.InterruptStatus;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.InterruptTarget;
import dev.braid.internal.run.TaskWorker;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;

/**
 * Tells a task about the writes that it has committed on one connection, so that a late return does not make a retry store them again.
 * Used by one thread at a time.
 *
 * <p>If the cancellation arrives during the call that commits, the task's work is taken to be complete, and it keeps its result. The same
 * is true between a transaction's commit and closing the connection, which is when Spring runs its after-commit callbacks. Otherwise, a
 * late result is discarded as usual, but the attempt is not retried.
 */
final class CommittedWrites {

    private boolean hasUncommittedWrite;

    /** Whether the last thing that happened on the connection was a commit that started before any interrupt. */
    private boolean hasJustCommitted;

    void onExecuted(SqlText sql, InterruptStatus interrupt, BooleanSupplier isInTransaction) {
        hasJustCommitted = false;
        if ((sql.contains(SqlKind.DML) || sql.contains(SqlKind.CALL)) && !hasUncommittedWrite) {
            if (CurrentTask.worker() == null || isInTransaction.getAsBoolean()) {
                hasUncommittedWrite = true;
            } else {
                report(interrupt);
            }
        }
    }

    void onCommitted(InterruptStatus interrupt) {
        if (hasUncommittedWrite) {
            hasJustCommitted = interrupt == InterruptStatus.NONE;
            report(interrupt);
        }
    }

    /** A commit that outlasts the grace period is interrupted, which closes its socket but does not stop it. */
    void onCommitFailed(SQLException failure) {
        if (hasUncommittedWrite && InterruptTarget.isCallerInterrupted() && DriverQuirks.isConnectionFailure(failure)) {
            UncertainWrite.report();
        }
    }

    void onTransactionFinished() {
        hasUncommittedWrite = false;
    }

    void beforeClose() {
        if (hasJustCommitted) {
            report(InterruptStatus.NONE);
        }
    }

    /** Reports a write. {@code interrupt} is the task's status when the call that committed the write started. */
    private static void report(InterruptStatus interrupt) {
        TaskWorker task = CurrentTask.worker();
        if (task != null) {
            task.history().onCommitted();
            if (interrupt == InterruptStatus.NONE && task.isInterrupted()) {
                task.history().onSettled();
            }
        }
    }
}

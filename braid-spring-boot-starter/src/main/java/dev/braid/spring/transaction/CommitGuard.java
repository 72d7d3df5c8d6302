package dev.braid.spring.transaction;

import dev.braid.internal.guard.TaskTransaction;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Tracks each read-write transaction of a manager as a {@link GuardedTransaction}. Savepoints and joining methods share the fate of their
 * transaction. The two listeners enclose the application's own, so that their exceptions never keep those from seeing a step's end.
 */
enum CommitGuard implements TransactionExecutionListener {

    FIRST {
        @Override
        public void beforeBegin(TransactionExecution transaction) {
            if (isGuarded(transaction)) {
                TaskTransaction.checkBegin();
            }
        }

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && isGuarded(transaction) && transaction instanceof DefaultTransactionStatus status) {
                new GuardedTransaction(status).begin();
            }
        }

        // Spring rolls back if this method throws.
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            GuardedTransaction.of(transaction).ifPresent(GuardedTransaction::beforeCommit);
        }
    },

    LAST {
        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            GuardedTransaction.of(transaction).ifPresent(open -> open.afterCommit(failure));
        }

        @Override
        public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
            GuardedTransaction.of(transaction).ifPresent(open -> open.afterRollback(failure));
        }
    };

    private static boolean isGuarded(TransactionExecution transaction) {
        return transaction.isNewTransaction() && !transaction.isReadOnly();
    }
}

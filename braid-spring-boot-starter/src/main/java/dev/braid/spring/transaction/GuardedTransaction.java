package dev.braid.spring.transaction;

import dev.braid.internal.guard.TaskTransaction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A Spring transaction that cannot commit once an interrupt has cut it short, and that finishes its callbacks once it has committed. */
final class GuardedTransaction extends TaskTransaction {

    private final DefaultTransactionStatus status;

    /** Whether the rollback rules have judged an exception of the method that began the transaction. */
    private boolean isLeftToRules;

    /** Null if the transaction is not cancellable, or has no synchronizations of its own. */
    private @Nullable CommitCallbacks callbacks;

    private boolean isChecked;
    private boolean isCommitting;

    GuardedTransaction(DefaultTransactionStatus status) {
        this.status = status;
    }

    @SuppressWarnings("ReferenceEquality") // a status is identified by its instance
    static Optional<GuardedTransaction> of(TransactionExecution execution) {
        return Optional.ofNullable((GuardedTransaction) find(open -> ((GuardedTransaction) open).status == execution));
    }

    /** Returns whether a transactional method must roll back because it has thrown {@code thrown}, unless one of its own rules matches. */
    static boolean rollsBackOn(Throwable thrown) {
        if (!(innermost() instanceof GuardedTransaction open)) {
            return isCallerInterrupted();
        }
        if (!open.mayBeCausedByInterrupt(thrown)) {
            return false;
        }
        if (open.isStartedByCurrentMethod()) {
            open.isLeftToRules = true;
            return true;
        }
        TransactionStatus joined = currentStatus();
        if (joined != null && (joined.hasSavepoint() || joined.isReadOnly())) {
            return !joined.isReadOnly();
        }
        // If the commit will be refused anyway, leave the decision to the method that began, which may have a noRollbackFor rule.
        return !open.isCutShort();
    }

    void begin() {
        open();
        if (isCancellable() && status.isNewSynchronization()) {
            callbacks = new CommitCallbacks(this::checkCommit, this::runAfterCommit, this::closeShield);
            TransactionSynchronizationManager.registerSynchronization(callbacks);
        }
    }

    void beforeCommit() {
        checkCommit();
        isCommitting = true;
        takeOverCallbacks();
    }

    void afterCommit(@Nullable Throwable failure) {
        if (failure == null) {
            onCommitted();
        }
        close();
    }

    /**
     * If the transaction was marked for rollback, for example by a repository whose statement was cancelled, Spring rolls back without
     * asking the guard. This method then throws in place of Spring's {@code UnexpectedRollbackException}, which would look like a failure.
     */
    void afterRollback(@Nullable Throwable failure) {
        onRolledBack();
        close();
        if (failure == null && !isChecked && !status.isLocalRollbackOnly() && isCutShort() && isInCommit()) {
            throw refuseCommit();
        }
    }

    @Override
    protected boolean isCompleted() {
        return status.isCompleted();
    }

    /** Takes over the synchronizations that entity listeners have registered during the commit's own flush. */
    @Override
    protected void onResourceCommitted() {
        takeOverCallbacks();
    }

    private void takeOverCallbacks() {
        if (isCommitting && callbacks != null) {
            callbacks.takeOver();
        }
    }

    private void checkCommit() {
        isChecked = true;
        // While a method's exception is being handled, Spring commits only if a noRollbackFor rule has overridden Braid's rule.
        if (isCutShort() && !(isLeftToRules && isStartedByCurrentMethod())) {
            throw refuseCommit();
        }
        prepareCommit();
    }

    /** Returns false once the method has returned, because Spring then restores the status of its caller, even before the commit. */
    @SuppressWarnings("ReferenceEquality") // a status is identified by its instance
    private boolean isStartedByCurrentMethod() {
        return currentStatus() == status;
    }

    /** Returns whether the manager was asked to commit, rather than to roll back. */
    private static boolean isInCommit() {
        return StackWalker.getInstance().walk(frames -> frames
                .filter(frame -> frame.getClassName().equals(AbstractPlatformTransactionManager.class.getName()))
                .map(StackWalker.StackFrame::getMethodName)
                .filter(method -> method.equals("commit") || method.equals("rollback"))
                .limit(1)
                .anyMatch("commit"::equals));
    }

    private static @Nullable TransactionStatus currentStatus() {
        try {
            return TransactionAspectSupport.currentTransactionStatus();
        } catch (NoTransactionException _) {
            return null;
        }
    }
}

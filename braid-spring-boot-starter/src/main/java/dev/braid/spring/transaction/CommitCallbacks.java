package dev.braid.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.springframework.core.OrderComparator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Stands in for the synchronizations of a transaction that is committing, in order to run their after-commit callbacks in a shield. A
 * shield encloses a block of code, so it cannot be opened by one of Spring's callbacks and closed by another.
 */
final class CommitCallbacks implements TransactionSynchronization {

    private final Runnable check;
    private final Executor shield;
    private final Runnable onCompleted;
    private final List<TransactionSynchronization> synchronizations = new ArrayList<>();

    /** Whether any synchronizations that are registered now belong to a transaction that a callback has started. */
    private boolean isSuspended;

    /** Creates a synchronization that runs {@code check} first of all, so that no callback prepares a commit that will be refused. */
    CommitCallbacks(Runnable check, Executor shield, Runnable onCompleted) {
        this.check = check;
        this.shield = shield;
        this.onCompleted = onCompleted;
    }

    /** Replaces the synchronizations that are registered by now. Their callbacks before the commit must have run. */
    void takeOver() {
        if (isSuspended || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        List<TransactionSynchronization> registered = TransactionSynchronizationManager.getSynchronizations();
        if (registered.size() > 1) {
            registered.stream().filter(other -> !(other instanceof CommitCallbacks)).forEach(synchronizations::add);
            OrderComparator.sort(synchronizations);
            TransactionSynchronizationManager.clearSynchronization();
            TransactionSynchronizationManager.initSynchronization();
            TransactionSynchronizationManager.registerSynchronization(this);
        }
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        check.run();
    }

    @Override
    public void afterCommit() {
        try {
            invoke(shield, TransactionSynchronizationUtils::invokeAfterCommit);
        } finally {
            takeOver(); // a callback may have published an event, whose listeners run on completion
        }
    }

    @Override
    public void afterCompletion(int outcome) {
        isSuspended = true; // Spring has already cleared the synchronizations, so it no longer calls suspend()
        try {
            invoke(outcome == STATUS_COMMITTED ? shield : Runnable::run,
                    due -> TransactionSynchronizationUtils.invokeAfterCompletion(due, outcome));
        } finally {
            onCompleted.run();
        }
    }

    @Override
    public void suspend() {
        isSuspended = true;
        synchronizations.forEach(TransactionSynchronization::suspend);
    }

    @Override
    public void resume() {
        synchronizations.forEach(TransactionSynchronization::resume);
        isSuspended = false;
    }

    @Override
    public void flush() {
        List.copyOf(synchronizations).forEach(TransactionSynchronization::flush);
    }

    @Override
    public void savepoint(Object savepoint) {
        synchronizations.forEach(each -> each.savepoint(savepoint));
    }

    @Override
    public void savepointRollback(Object savepoint) {
        synchronizations.forEach(each -> each.savepointRollback(savepoint));
    }

    private void invoke(Executor executor, Consumer<List<TransactionSynchronization>> phase) {
        if (!synchronizations.isEmpty()) {
            executor.execute(() -> phase.accept(List.copyOf(synchronizations)));
        }
    }
}

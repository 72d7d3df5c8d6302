package dev.braid.spring.transaction;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.springframework.core.OrderComparator;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Stands in for the synchronizations of a transaction that is committing, in order to run their after-commit callbacks in a shield. A
 * shield encloses a block of code, so it cannot be opened by one of Spring's callbacks and closed by another.
 *
 * <p>Spring keeps synchronizations in a set, so registering one twice has no effect. Once this class has taken one over, Spring accepts it
 * again, for example from an entity listener during the commit's flush. The next {@link #takeOver} drops that duplicate, but none precedes
 * Spring's callbacks if the commit fails or the connection is not wrapped. Spring then calls the duplicate itself, outside the shield, so
 * this class skips the original. The {@link Lookout} finds those duplicates.
 */
final class CommitCallbacks implements TransactionSynchronization {

    private final Runnable check;
    private final Executor shield;
    private final Runnable onCompleted;
    private final Lookout lookout = new Lookout();
    private final List<TransactionSynchronization> synchronizations = new ArrayList<>();

    /** Indexes {@link #synchronizations}. It cannot replace them, because two that have become equal since their registration both run. */
    private final Set<TransactionSynchronization> taken = new HashSet<>();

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
        List<TransactionSynchronization> others = registeredOthers();
        if (!others.isEmpty()) {
            synchronizations.addAll(others.stream().filter(other -> !taken.contains(other)).toList());
            taken.addAll(others);
            OrderComparator.sort(synchronizations);
            TransactionSynchronizationManager.clearSynchronization();
            TransactionSynchronizationManager.initSynchronization();
            TransactionSynchronizationManager.registerSynchronization(this);
            TransactionSynchronizationManager.registerSynchronization(lookout);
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
            if (!synchronizations.isEmpty()) {
                shield.execute(this::invokeAfterCommit);
            }
        } finally {
            takeOver(); // a callback may have published an event, whose listeners run on completion
        }
    }

    @Override
    public void afterCompletion(int outcome) {
        isSuspended = true; // Spring has already cleared the synchronizations, so it no longer calls suspend()
        try {
            List<TransactionSynchronization> due = due();
            if (!due.isEmpty()) {
                Executor executor = outcome == STATUS_COMMITTED ? shield : Runnable::run;
                executor.execute(() -> TransactionSynchronizationUtils.invokeAfterCompletion(due, outcome));
            }
        } finally {
            onCompleted.run();
        }
    }

    @Override
    public void suspend() {
        isSuspended = true;
        due().forEach(TransactionSynchronization::suspend);
    }

    @Override
    public void resume() {
        due().forEach(TransactionSynchronization::resume);
        isSuspended = false;
    }

    @Override
    public void flush() {
        due().forEach(TransactionSynchronization::flush);
    }

    @Override
    public void savepoint(Object savepoint) {
        due().forEach(each -> each.savepoint(savepoint));
    }

    @Override
    public void savepointRollback(Object savepoint) {
        due().forEach(each -> each.savepointRollback(savepoint));
    }

    private static List<TransactionSynchronization> registeredOthers() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(other -> !(other instanceof CommitCallbacks || other instanceof Lookout))
                .toList();
    }

    private void invokeAfterCommit() {
        Set<TransactionSynchronization> calledBySpring = lookout.calledBySpring;
        List<TransactionSynchronization> postponed = new ArrayList<>();
        try {
            for (TransactionSynchronization each : List.copyOf(synchronizations)) {
                if (!calledBySpring.contains(each)) {
                    each.afterCommit();
                } else if (!(each instanceof PriorityOrdered)) { // otherwise Spring has already called it
                    postponed.add(each);
                }
            }
        } catch (Throwable t) {
            // The exception keeps Spring from reaching the duplicates, although their originals came before the one that has thrown.
            TransactionSynchronizationUtils.invokeAfterCommit(postponed);
            throw t;
        }
    }

    /** Returns the synchronizations that get the current callback from this object, rather than from Spring. */
    private List<TransactionSynchronization> due() {
        return synchronizations.stream().filter(each -> !lookout.calledBySpring.contains(each)).toList();
    }

    /**
     * Records the synchronizations that Spring is about to call. Spring sorts them before each round of callbacks, so it always asks for
     * this object's order first. Looking in {@code afterCompletion} would be too late, because Spring has cleared them by then. This must
     * be a second object, because Spring does not ask for an order when it compares with a {@link PriorityOrdered}.
     */
    private static final class Lookout implements TransactionSynchronization {

        private Set<TransactionSynchronization> calledBySpring = Set.of();

        /** Prevents recursion, because listing the synchronizations sorts them again. */
        private boolean isLooking;

        @Override
        public int getOrder() {
            if (!isLooking && TransactionSynchronizationManager.isSynchronizationActive()) {
                isLooking = true;
                try {
                    calledBySpring = new HashSet<>(registeredOthers());
                } finally {
                    isLooking = false;
                }
            }
            return HIGHEST_PRECEDENCE;
        }
    }
}

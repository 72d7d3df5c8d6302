package dev.braid.spring.transaction;

import org.springframework.transaction.interceptor.RollbackRuleAttribute;

/**
 * Rolls back when an exception leaves a transactional method that was interrupted. By default, Spring would commit on a checked exception.
 * The {@link CommitGuard} would refuse that commit, but its exception would replace the method's own.
 */
final class CancellationRollbackRule extends RollbackRuleAttribute {

    private static final long serialVersionUID = 1;

    private static final int NO_MATCH = -1;

    /** The match with the smallest depth wins, so any other rule that matches overrides this one. */
    private static final int WEAKEST_MATCH = Integer.MAX_VALUE - 1;

    CancellationRollbackRule() {
        super("any exception after an interrupt"); // this pattern is used only in Spring's log messages
    }

    @Override
    public int getDepth(Throwable thrown) {
        return GuardedTransaction.rollsBackOn(thrown) ? WEAKEST_MATCH : NO_MATCH;
    }
}

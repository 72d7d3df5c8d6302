package dev.braid.spring.transaction;

import dev.braid.jdbc.CancellableJdbc;
import java.util.List;
import org.hibernate.FlushMode;
import org.hibernate.Session;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.transaction.internal.SynchronizationRegistryStandardImpl;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Rolls back the transaction when a cancelled task throws an {@link InterruptedException} out of a transactional method. By default, Spring
 * commits on a checked exception, which would store the method's partial work.
 *
 * <p>Some applications rely on that commit to store a status that they write in a {@code catch} block or a shield, so the rule matches only
 * if a rollback cannot lose such a write. There is no way to tell when an entity was modified or a synchronization was registered, so both
 * are treated as writes made after the cancellation. If the method joined an existing transaction, the decision is deferred to the method
 * that started it, whose {@code catch} block has not run yet.
 */
final class CancellationRollbackRule extends RollbackRuleAttribute {

    private static final long serialVersionUID = 1;

    private static final int NO_MATCH = -1;

    /** The match with the smallest depth wins, so any other rule that matches overrides this one. */
    private static final int WEAKEST_MATCH = Integer.MAX_VALUE - 1;

    private static final boolean HIBERNATE =
            isPresent("org.hibernate.Session") && isPresent("org.springframework.orm.jpa.EntityManagerHolder");

    private final SpringInternals spring;

    CancellationRollbackRule(SpringInternals spring) {
        super("InterruptedException in a cancelled task"); // this pattern is used only in Spring's log messages
        this.spring = spring;
    }

    @Override
    public int getDepth(Throwable thrown) {
        if (!(thrown instanceof InterruptedException) || !CancellableJdbc.appliesToCaller() || !spring.isThrown() || !isAbandoned()) {
            return NO_MATCH;
        }
        try {
            for (Object resource : resources()) {
                if (!(resource instanceof ConnectionHolder)) {
                    Sessions.flush(resource);
                }
            }
        } catch (RuntimeException failure) {
            thrown.addSuppressed(failure); // the commit would have failed in the same way
            return WEAKEST_MATCH;
        }
        return isAbandoned() ? WEAKEST_MATCH : NO_MATCH;
    }

    private boolean isAbandoned() {
        try {
            TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
            return (status.isNewTransaction() || status.hasSavepoint())
                    && TransactionSynchronizationManager.getSynchronizations().isEmpty()
                    && resources().stream().anyMatch(ConnectionHolder.class::isInstance)
                    && resources().stream().allMatch(resource -> hasNothingToLose(resource, status));
        } catch (RuntimeException unknown) {
            return false; // Spring would neither commit nor roll back if the rule threw
        }
    }

    private static List<Object> resources() {
        return List.copyOf(TransactionSynchronizationManager.getResourceMap().values());
    }

    private boolean hasNothingToLose(Object resource, TransactionStatus status) {
        return resource instanceof ConnectionHolder holder
                ? CancellableJdbc.hasAbandonedTransaction(holder.getConnection())
                : HIBERNATE && Sessions.isClean(resource) && spring.ownsSession(status);
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, CancellationRollbackRule.class.getClassLoader());
    }

    /** Isolates the references to Hibernate, which may be missing from the class path. */
    private static final class Sessions {

        static boolean isClean(Object resource) {
            return resource instanceof EntityManagerHolder holder
                    && holder.getEntityManager().getDelegate() instanceof Session session
                    && !session.isDirty()
                    && !hasSynchronizations(session);
        }

        /** Spring does not see the synchronizations that are registered with Hibernate, and only an internal class can count them. */
        private static boolean hasSynchronizations(Session session) {
            try {
                return session.unwrap(SessionImplementor.class).getTransactionCoordinator().getLocalSynchronizations()
                                instanceof SynchronizationRegistryStandardImpl registry
                        && registry.getNumberOfRegisteredSynchronizations() > 0;
            } catch (LinkageError otherVersion) {
                return false; // they are rare, so this must not disable the rule
            }
        }

        /**
         * Flushes the session as a commit would. This reveals new entities that are persisted only by cascading, which Hibernate's dirty
         * check misses.
         */
        static void flush(Object resource) {
            Session session = ((EntityManagerHolder) resource).getEntityManager().unwrap(Session.class);
            if (session.isJoinedToTransaction() && session.getHibernateFlushMode() != FlushMode.MANUAL) {
                session.flush();
            }
        }
    }
}

package dev.braid.spring.transaction;

import dev.braid.internal.guard.ResourceGuard;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Keeps code that reads like a loop in a transactional method from leaving that method's transaction. Such code runs on Braid's threads,
 * where its writes would be committed at once and survive a rollback.
 */
final class CallerTransactions {
    static final String TRANSACTION_FIELD = "transactionActive";

    private static final Set<String> STARTS_TRANSACTIONS =
            Set.of(TransactionAspectSupport.class.getName(), TransactionTemplate.class.getName());

    private CallerTransactions() {}

    /** Returns the data sources on which the calling thread has a read-write transaction. */
    static Set<Object> writableSources() {
        Map<Object, Object> transactions = new HashMap<>(TransactionSynchronizationManager.getResourceMap());
        transactions.entrySet().removeIf(bound -> !(bound.getKey() instanceof DataSource && isTransactional(bound.getValue())));
        if (transactions.size() > 1) { // the thread's own state describes only the innermost transaction
            transactions.values().removeIf(resource -> resource instanceof ConnectionHolder holder && isReadOnly(holder));
        } else if (!transactions.isEmpty() && (TransactionSynchronizationManager.isCurrentTransactionReadOnly() || hasCompleted())) {
            return Set.of();
        }
        return transactions.keySet();
    }

    private static boolean isReadOnly(ConnectionHolder holder) {
        try {
            return holder.getConnection().isReadOnly();
        } catch (SQLException _) {
            return false; // the transaction's next statement reports the failure
        }
    }

    /** Returns whether the transaction is only still bound because its listeners are running, after its commit or rollback. */
    private static boolean hasCompleted() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return TransactionSynchronizationManager.isActualTransactionActive(); // false if the manager never synchronizes
        }
        return StackWalker.getInstance().walk(frames -> frames
                .takeWhile(frame -> !STARTS_TRANSACTIONS.contains(frame.getClassName()))
                .anyMatch(frame -> frame.getClassName().equals(TransactionSynchronizationUtils.class.getName())
                        && frame.getMethodName().equals("invokeAfterCommit")));
    }

    /** Returns false for a connection in auto-commit mode that Spring only keeps until a transaction on another data source ends. */
    private static boolean isTransactional(Object resource) {
        if (!(resource instanceof ConnectionHolder holder) || !holder.isSynchronizedWithTransaction()) {
            return true; // JPA's transaction manager exposes its connection in this way
        }
        return Boolean.TRUE.equals(new DirectFieldAccessor(holder).getPropertyValue(TRANSACTION_FIELD));
    }

    /** Throws if the calling code is a source, a sequential stage or a sink whose caller has a read-write transaction on {@code source}. */
    static void checkConnection(DataSource source) {
        ResourceGuard.check(source, () -> new IllegalTransactionStateException(
                "a connection was refused, because it would be outside the caller's transaction. A pipeline's source, sequential stages"
                        + " and sink, and a call's iterator or stream, run on Braid's threads. To stay in the transaction, use"
                        + " Pipeline.forEachOnCaller, which runs an iterator or stream source and the stages after the last parallel one"
                        + " on the caller. To leave the transaction on purpose, use a task or a parallel stage"));
    }
}

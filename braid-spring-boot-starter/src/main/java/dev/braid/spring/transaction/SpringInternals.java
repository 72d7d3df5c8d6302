package dev.braid.spring.transaction;

import java.io.Serializable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** Reads what the {@link CancellationRollbackRule} needs from Spring's private members, and warns once if such a member is missing. */
final class SpringInternals implements Serializable {

    static final String AFTER_THROWING_METHOD = "completeTransactionAfterThrowing";
    static final String JPA_FIELD = "newEntityManagerHolder";

    /** Unlike {@code newSessionHolder}, this field is false for a session that Hibernate manages, which may outlive the transaction. */
    static final String HIBERNATE_FIELD = "newSession";

    private static final long serialVersionUID = 1;

    private static final Log LOG = LogFactory.getLog(CancellationRollbackRule.class);

    private final String afterThrowingMethod;
    private final String[] sessionFields;

    /** Set by the thread that logs the warning. */
    private final AtomicBoolean warned = new AtomicBoolean();

    SpringInternals() {
        this(AFTER_THROWING_METHOD, JPA_FIELD, HIBERNATE_FIELD);
    }

    SpringInternals(String afterThrowingMethod, String... sessionFields) {
        this.afterThrowingMethod = afterThrowingMethod;
        this.sessionFields = sessionFields;
    }

    /**
     * Returns whether the transactional method threw the exception, as opposed to returning a failed future. Spring consults rollback rules
     * for futures too, but by then the current transaction status belongs to the method's caller.
     */
    boolean isThrown() {
        Class<?> aspect = TransactionAspectSupport.class;
        boolean thrown = StackWalker.getInstance().walk(frames -> frames
                .filter(frame -> frame.getClassName().equals(aspect.getName()))
                .limit(1)
                .anyMatch(frame -> frame.getMethodName().equals(afterThrowingMethod)));
        if (!thrown && Stream.of(aspect.getDeclaredMethods()).noneMatch(method -> method.getName().equals(afterThrowingMethod))) {
            warnOnce(aspect, "method " + afterThrowingMethod);
        }
        return thrown;
    }

    /**
     * Returns whether the transaction opened its own session. If the session outlives the transaction, as with open-in-view, a rollback
     * would detach its entities, and later changes to them would be lost.
     */
    boolean ownsSession(TransactionStatus status) {
        Object transaction = ((DefaultTransactionStatus) status).getTransaction();
        var fields = new DirectFieldAccessor(transaction);
        for (String field : sessionFields) {
            if (fields.isReadableProperty(field)) {
                return Boolean.TRUE.equals(fields.getPropertyValue(field));
            }
        }
        if (transaction.getClass().getName().startsWith("org.springframework.orm.")) { // the JDBC and JTA managers open no sessions
            warnOnce(transaction.getClass(), "field " + String.join(" or ", sessionFields));
        }
        return false;
    }

    private void warnOnce(Class<?> type, String member) {
        if (!warned.getAndSet(true)) {
            LOG.warn("Braid cannot roll back the transactions of cancelled tasks, because " + type.getName() + " has no " + member
                    + " in this version of Spring. Their partial work may be committed. Declare"
                    + " @Transactional(rollbackFor = InterruptedException.class), or upgrade Braid.");
        }
    }
}

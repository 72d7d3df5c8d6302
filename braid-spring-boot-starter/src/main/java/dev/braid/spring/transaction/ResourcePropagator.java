package dev.braid.spring.transaction;

import dev.braid.internal.propagation.PropagationCheck;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Records the caller's data sources and Hibernate sessions, and logs a warning if a task uses them too. The resources themselves are not
 * propagated, because connections and sessions are not thread-safe.
 */
final class ResourcePropagator implements PropagationCheck {

    private static final Log LOG = LogFactory.getLog(ResourcePropagator.class);

    /** The resources held by the current task's caller, or null if there are none. */
    private static final ThreadLocal<@Nullable CallerResources> CALLER = new ThreadLocal<>();

    private final String policy;
    private final SessionFinder sessions;
    private final AtomicBoolean warnedOfConnection = new AtomicBoolean();
    private final AtomicBoolean warnedOfSession = new AtomicBoolean();

    ResourcePropagator(String policy, SessionFinder sessions) {
        this.policy = policy;
        this.sessions = sessions;
    }

    /** Finds the Hibernate session in a resource that Spring has bound to a thread. */
    interface SessionFinder {

        /** Returns the open session in {@code resource}, or null if there is none. */
        @Nullable OpenSession find(Object key, Object resource);
    }

    /**
     * A caller's open Hibernate session.
     *
     * @param connected the data source of the session's connection, or null if the session holds no connection
     */
    record OpenSession(Object session, @Nullable DataSource connected) {}

    /**
     * The database resources bound to a caller's thread.
     *
     * @param sources the data sources from which the caller holds a connection
     * @param transaction whether the caller has an active transaction, rather than just an open session
     */
    private record CallerResources(ResourcePropagator propagator, Thread thread, Set<Object> sources, boolean transaction, Set<Object> sessions) {}

    @Override
    public Snapshot capture() {
        Map<Object, Object> resources = TransactionSynchronizationManager.getResourceMap();
        CallerResources outer = CALLER.get();
        if (resources.isEmpty() && outer == null) {
            return Snapshot.NOTHING;
        }
        CallerResources caller = resources.isEmpty() && outer != null ? outer : resourcesOf(resources);
        // Tests may run tasks on the caller's thread, where it is safe to use the caller's resources.
        return () -> Thread.currentThread() == caller.thread ? Restore.NOTHING : set(caller);
    }

    private CallerResources resourcesOf(Map<Object, Object> resources) {
        boolean transaction = TransactionSynchronizationManager.isActualTransactionActive();
        Set<Object> sources = new HashSet<>(transaction ? resources.keySet() : Set.of());
        Set<Object> open = new HashSet<>();
        resources.forEach((key, resource) -> {
            OpenSession session = sessions.find(key, resource);
            if (session != null) {
                open.add(session.session);
                Optional.ofNullable(session.connected)
                        // Unwrap a scoped proxy, because onConnection is called with the target data source.
                        .map(TransactionSynchronizationUtils::unwrapResourceIfNecessary)
                        .ifPresent(sources::add);
            }
        });
        return new CallerResources(this, Thread.currentThread(), sources, transaction, open);
    }

    private static Restore set(CallerResources caller) {
        CallerResources before = CALLER.get();
        CALLER.set(caller);
        return () -> {
            if (before == null) {
                CALLER.remove();
            } else {
                CALLER.set(before);
            }
        };
    }

    /** Captures nothing, because a task that may outlive its caller's transaction is not expected to join it. */
    @Override
    public Snapshot captureDetached() {
        return Snapshot.NOTHING;
    }

    /** Logs a warning, once per policy, if the current task's caller already holds a connection from {@code source}. */
    static void onConnection(DataSource source) {
        CallerResources caller = CALLER.get();
        if (caller != null && caller.sources.contains(source) && caller.propagator.warnedOfConnection.compareAndSet(false, true)) {
            String policy = caller.propagator.policy;
            LOG.warn(policy + ": called in a " + (caller.transaction ? "transaction" : "session that has already loaded data")
                    + ", and a task took another connection from the same data source. Tasks do not join the caller's transaction: they"
                    + " cannot see its uncommitted writes and are not rolled back with it. Holding a connection while waiting for tasks"
                    + " that need one can also exhaust the pool. Call " + policy + " before taking a connection, or limit both callers and"
                    + " tasks with permits that add up to less than the pool size");
        }
    }

    /**
     * Logs a warning, once per policy, if the current task loads data through its caller's session.
     *
     * @param entity the name of the entity or collection being loaded
     * @param session the session that is loading it
     */
    static void onLoad(String entity, Object session) {
        CallerResources caller = CALLER.get();
        if (caller != null && caller.sessions.contains(session) && caller.propagator.warnedOfSession.compareAndSet(false, true)) {
            String policy = caller.propagator.policy;
            LOG.warn(policy + ": a task loads " + entity + " lazily through its caller's session. Sessions are not thread-safe, so"
                    + " concurrent tasks fail intermittently, for example with \"Illegal pop()\". Load what the tasks need before you"
                    + " call " + policy);
        }
    }

    @Override
    public String toString() {
        return "transaction warning";
    }
}

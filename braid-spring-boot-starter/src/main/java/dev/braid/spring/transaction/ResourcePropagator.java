package dev.braid.spring.transaction;

import dev.braid.Propagator;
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
 * Tells tasks which data sources and which session their caller's thread uses, so that the log can say where a task relies on them. It does
 * not give them to the tasks: a connection and a session serve one thread at a time.
 */
final class ResourcePropagator implements Propagator {

    private static final Log LOG = LogFactory.getLog(ResourcePropagator.class);

    /** What the caller of the current task uses, if anything. */
    private static final ThreadLocal<@Nullable CallerResources> CALLER = new ThreadLocal<>();

    private final String policy;
    private final SessionFinder sessions;
    private final AtomicBoolean warnedOfConnection = new AtomicBoolean();
    private final AtomicBoolean warnedOfSession = new AtomicBoolean();

    ResourcePropagator(String policy, SessionFinder sessions) {
        this.policy = policy;
        this.sessions = sessions;
    }

    /** Finds the session of a persistence unit in a resource that Spring has bound to a thread. */
    interface SessionFinder {

        /** Returns the open session that belongs to the entry; null if there is none. */
        @Nullable OpenSession find(Object key, Object resource);
    }

    /**
     * A session of a caller.
     *
     * @param connected the data source from which it holds a connection; null if it holds none
     */
    record OpenSession(Object session, @Nullable DataSource connected) {}

    /**
     * What the thread of a caller uses.
     *
     * @param sources the data sources from which it holds a connection
     * @param transaction whether it is in a transaction, and not just in a session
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
        return () -> Thread.currentThread() == caller.thread ? Restore.NOTHING : set(caller); // a test may run all tasks in their caller's thread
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
                        .map(TransactionSynchronizationUtils::unwrapResourceIfNecessary) // a scoped proxy's target is what is watched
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

    /** Nobody expects a task that outlasts its caller's transaction to belong to it. */
    @Override
    public Snapshot captureDetached() {
        return Snapshot.NOTHING;
    }

    /** Warns, once for each policy, if the calling code is a task whose caller holds a connection from {@code source}. */
    static void onConnection(DataSource source) {
        CallerResources caller = CALLER.get();
        if (caller != null && caller.sources.contains(source) && caller.propagator.warnedOfConnection.compareAndSet(false, true)) {
            String policy = caller.propagator.policy;
            LOG.warn(policy + ": called in a " + (caller.transaction ? "transaction" : "session that has already loaded data")
                    + ", and a task took another connection from the same data source. Tasks do not join the caller's transaction: they"
                    + " cannot see its uncommitted writes and are not rolled back with it. Holding a connection while waiting for tasks"
                    + " that need one can also exhaust the pool. Call " + policy + " before taking a connection, or limit both callers and"
                    + " tasks with permits (docs/spring.md)");
        }
    }

    /**
     * Warns, once for each policy, if the calling code is a task that loads something by its caller's session.
     *
     * @param entity names what is loaded
     * @param session what loads it
     */
    static void onLoad(String entity, Object session) {
        CallerResources caller = CALLER.get();
        if (caller != null && caller.sessions.contains(session) && caller.propagator.warnedOfSession.compareAndSet(false, true)) {
            String policy = caller.propagator.policy;
            LOG.warn(policy + ": a task loads " + entity + " lazily through its caller's session. Sessions are not thread-safe, so"
                    + " concurrent tasks fail intermittently, for example with \"Illegal pop()\". Load what the tasks need before you"
                    + " call " + policy + " (docs/spring.md)");
        }
    }

    @Override
    public String toString() {
        return "transaction warning";
    }
}

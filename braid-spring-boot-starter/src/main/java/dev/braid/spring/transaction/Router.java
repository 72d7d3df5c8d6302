package dev.braid.spring.transaction;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the lookup key of a routing data source.
 *
 * <p>A router whose key varies between two lookups balances load. It is ignored from then on, because every further lookup would skew a
 * round robin.
 */
final class Router {

    private static final Method LOOKUP =
            Objects.requireNonNull(ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineCurrentLookupKey"));

    /** Bound during a lookup, so that a key function that calls Braid does not recurse. */
    private static final ScopedValue<Boolean> IN_LOOKUP = ScopedValue.newInstance();

    static {
        ReflectionUtils.makeAccessible(LOOKUP);
    }

    private final AbstractRoutingDataSource source;

    /** Whether the key has been seen to vary; written by the thread that saw it. */
    private volatile boolean isBalancing;

    Router(AbstractRoutingDataSource source) {
        this.source = source;
    }

    AbstractRoutingDataSource source() {
        return source;
    }

    boolean isBalancing() {
        return isBalancing;
    }

    /** Returns whether a task would use another data source if it lost {@code key}, which is the calling thread's key. */
    boolean canLose(@Nullable Object key) {
        if (key == null || isBalancing) {
            return false;
        }
        DataSource target = targetsByKey().get(key);
        return target == null || target != source.getResolvedDefaultDataSource();
    }

    /** Returns the data source that the router would choose for {@code key}, if it does not override how it chooses. */
    @Nullable DataSource targetOf(@Nullable Object key) {
        DataSource target = key == null ? null : targetsByKey().get(key);
        return target == null ? source.getResolvedDefaultDataSource() : target;
    }

    Stream<DataSource> targets() {
        return Stream.concat(targetsByKey().values().stream(), Stream.ofNullable(source.getResolvedDefaultDataSource()));
    }

    private Map<Object, DataSource> targetsByKey() {
        try {
            return source.getResolvedDataSources();
        } catch (IllegalStateException _) {
            return Map.of(); // a router that creates its targets on demand may never be initialized
        }
    }

    /** Like {@link #key}, but reads the key twice to find out whether the router balances load. */
    @Nullable Object steadyKey() {
        Object key = key();
        if (!isBalancing && !Objects.equals(key, key())) {
            isBalancing = true;
        }
        return key;
    }

    /**
     * Returns the calling thread's key, or null if it has none or the router is ignored. The router sees no transaction, because tasks do
     * not join their caller's transaction, and a read/write split is therefore meant to give them another key.
     */
    @Nullable Object key() {
        if (isBalancing || IN_LOOKUP.isBound()) {
            return null;
        }
        TransactionState transaction = TransactionState.current();
        if (transaction.equals(TransactionState.NONE)) {
            return lookUp();
        }
        TransactionState.NONE.apply();
        try {
            return lookUp();
        } finally {
            transaction.apply();
        }
    }

    private @Nullable Object lookUp() {
        try {
            return ScopedValue.where(IN_LOOKUP, true).<@Nullable Object, RuntimeException>call(() ->
                    ReflectionUtils.invokeMethod(LOOKUP, source));
        } catch (RuntimeException _) {
            return null; // a router may insist on a key, but the caller may not need a connection at all
        }
    }

    private record TransactionState(boolean active, boolean readOnly, @Nullable String name, @Nullable Integer isolation) {

        static final TransactionState NONE = new TransactionState(false, false, null, null);

        static TransactionState current() {
            return new TransactionState(
                    TransactionSynchronizationManager.isActualTransactionActive(),
                    TransactionSynchronizationManager.isCurrentTransactionReadOnly(),
                    TransactionSynchronizationManager.getCurrentTransactionName(),
                    TransactionSynchronizationManager.getCurrentTransactionIsolationLevel());
        }

        void apply() {
            TransactionSynchronizationManager.setActualTransactionActive(active);
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
            TransactionSynchronizationManager.setCurrentTransactionName(name);
            TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(isolation);
        }
    }
}

package dev.braid.spring.transaction;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Reads the key by which a router or Hibernate selects a tenant, and finds its <em>fallback</em>: the key that a fresh thread gets.
 *
 * <p>A key that varies between two lookups, or between fresh threads, balances load. It is ignored from then on, because every further
 * lookup would skew a round robin.
 */
final class TenantKey {

    /** The keys that {@link RoutingCheck} checks, of all applications in the JVM, because a plain policy belongs to none of them. */
    static final List<TenantKey> CHECKED = new CopyOnWriteArrayList<>();

    /** Enough to notice a balancer that gives just a few percent of the threads another key. */
    private static final int SAMPLES = 256;

    private static final boolean SPRING_TX = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager", TenantKey.class.getClassLoader());

    /** Bound during a lookup, so that a key function that calls Braid does not recurse. */
    private static final ScopedValue<Boolean> IN_LOOKUP = ScopedValue.newInstance();

    private final Supplier<@Nullable Object> lookup;

    /** Whether the key has been seen to vary; written by the thread that saw it. */
    private volatile boolean isBalancing;

    /** The latest survey; null until a caller has had a key. Any thread may replace it. */
    private volatile @Nullable Survey survey;

    /** The last fallback that {@value #SAMPLES} threads agreed on; initially an object that equals no key. Guarded by {@code this}. */
    private @Nullable Object confirmed = new Object();

    /** A thread's key, and the fallback at about the same time. If they differ, the key belongs to the thread. */
    private record Survey(@Nullable Object key, CompletableFuture<@Nullable Object> fallback) {}

    TenantKey(Supplier<@Nullable Object> lookup) {
        this.lookup = lookup;
    }

    boolean isBalancing() {
        return isBalancing;
    }

    /**
     * Returns the calling thread's key, or null if it has none or the key is ignored. The lookup sees no transaction, because tasks do not
     * join their caller's transaction, and a read/write split is therefore meant to give them another key.
     */
    @Nullable Object current() {
        if (isBalancing || IN_LOOKUP.isBound()) {
            return null;
        }
        return SPRING_TX ? TransactionState.hiddenFrom(this::lookUp) : lookUp();
    }

    /** Like {@link #current}, but reads the key twice to find out whether it balances load. */
    @Nullable Object steady() {
        Object key = current();
        if (!isBalancing && !Objects.equals(key, current())) {
            isBalancing = true;
        }
        return isBalancing ? null : key;
    }

    /**
     * Returns the fallback at the time of a call whose caller has {@code key}. A key that all threads share, as with a failover switch, is
     * its own fallback, and needs a new survey whenever it changes. One survey is enough for a key that belongs to the thread.
     *
     * <p>Does not block, because the caller may hold a lock that the lookup needs, or be an event loop.
     */
    CompletableFuture<@Nullable Object> fallbackAtCall(Object key) {
        Survey last = survey;
        if (last == null || (!key.equals(last.key) && last.fallback.isDone() && Objects.equals(last.key, last.fallback.join()))) {
            survey = last = new Survey(key, onFreshThread());
        }
        return last.fallback;
    }

    /** Returns whether every fresh thread now gets {@code key}. Blocks. */
    boolean isFallback(@Nullable Object key) {
        CompletableFuture<@Nullable Object> now = onFreshThread();
        Object fallback = now.join();
        Survey last = survey;
        if (last != null && !Objects.equals(fallback, last.fallback.join())) {
            survey = new Survey(fallback, now);
        }
        return Objects.equals(key, fallback) && confirm(fallback);
    }

    private synchronized boolean confirm(@Nullable Object fallback) {
        if (!Objects.equals(fallback, confirmed)) {
            for (int i = 0; i < SAMPLES && !isBalancing; i++) {
                if (!Objects.equals(fallback, onFreshThread().join())) {
                    isBalancing = true;
                }
            }
            confirmed = fallback;
        }
        return !isBalancing;
    }

    /** Uses a platform thread, because a task that waits for the answer may occupy the last carrier. */
    private CompletableFuture<@Nullable Object> onFreshThread() {
        return CompletableFuture.<@Nullable Object>supplyAsync(this::lookUp, action -> {
            Thread fresh = Thread.ofPlatform().name("braid-tenant-check").daemon().inheritInheritableThreadLocals(false).unstarted(action);
            fresh.setContextClassLoader(Thread.currentThread().getContextClassLoader());
            fresh.start();
        });
    }

    private @Nullable Object lookUp() {
        try {
            return ScopedValue.where(IN_LOOKUP, true).<@Nullable Object, RuntimeException>call(lookup::get);
        } catch (RuntimeException | AssertionError _) {
            return null; // a lookup may insist on a key, but the caller may not need a connection at all
        }
    }

    private record TransactionState(boolean active, boolean readOnly, @Nullable String name, @Nullable Integer isolation) {

        static final TransactionState NONE = new TransactionState(false, false, null, null);

        static @Nullable Object hiddenFrom(Supplier<@Nullable Object> lookup) {
            var transaction = new TransactionState(
                    TransactionSynchronizationManager.isActualTransactionActive(),
                    TransactionSynchronizationManager.isCurrentTransactionReadOnly(),
                    TransactionSynchronizationManager.getCurrentTransactionName(),
                    TransactionSynchronizationManager.getCurrentTransactionIsolationLevel());
            if (transaction.equals(NONE)) {
                return lookup.get();
            }
            NONE.apply();
            try {
                return lookup.get();
            } finally {
                transaction.apply();
            }
        }

        private void apply() {
            TransactionSynchronizationManager.setActualTransactionActive(active);
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
            TransactionSynchronizationManager.setCurrentTransactionName(name);
            TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(isolation);
        }
    }
}

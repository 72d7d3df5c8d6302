package dev.braid.spring.transaction;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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

    /** Bounds the memory for {@link #threadBound}. A key that is forgotten costs another lookup. */
    private static final int MAX_REMEMBERED = 10_000;

    /** The result of a lookup that has thrown. */
    private static final Object FAILED = new Object();

    private static final boolean SPRING_TX = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager", TenantKey.class.getClassLoader());

    /** Bound during a lookup, so that a key function that calls Braid does not recurse. */
    private static final ScopedValue<Boolean> IN_LOOKUP = ScopedValue.newInstance();

    private final Supplier<@Nullable Object> lookup;

    /** Whether the key has been seen to vary; written by the thread that saw it. */
    private volatile boolean isBalancing;

    /** The fallback that a fresh thread saw last; written by that thread. */
    private volatile @Nullable Object lastFallback;

    /** The keys that callers had while fresh threads got {@link #lastFallback}, and that therefore belong to a thread. */
    private final Set<Object> threadBound = ConcurrentHashMap.newKeySet();

    /** The last fallback that {@value #SAMPLES} threads agreed on; initially an object that equals no key. Guarded by {@code this}. */
    private @Nullable Object confirmed = new Object();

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
        return orNull(read());
    }

    /** Like {@link #current}, but reads the key twice to find out whether it balances load. */
    @Nullable Object steady() {
        Object first = read();
        Object second = read();
        noteVariation(first, second);
        return isBalancing ? null : orNull(first == FAILED ? second : first);
    }

    /**
     * Returns the fallback at the time of a call whose caller has {@code key}. The two are equal if the caller has selected nothing, and
     * the key may then change for all threads, as with a failover switch.
     *
     * <p>Does not block, because the caller may hold a lock that the lookup needs, or be an event loop.
     */
    CompletableFuture<@Nullable Object> fallbackAtCall(Object key) {
        if (threadBound.contains(key)) {
            return CompletableFuture.<@Nullable Object>completedFuture(lastFallback);
        }
        return onFreshThread(Thread.ofVirtual(), () -> {
            Object fallback = readFallback();
            if (!key.equals(fallback)) {
                threadBound.add(key);
            }
            return fallback;
        });
    }

    /** Returns whether every fresh thread now gets {@code key}. Waits for platform threads, because the caller may pin the last carrier. */
    boolean isFallback(@Nullable Object key) {
        return Objects.equals(key, onFreshThread(Thread.ofPlatform().daemon(), this::readFallback).join()) && confirm(key);
    }

    private synchronized boolean confirm(@Nullable Object fallback) {
        if (!Objects.equals(fallback, confirmed)) {
            for (int i = 0; i < SAMPLES && !isBalancing; i++) {
                noteVariation(fallback, onFreshThread(Thread.ofPlatform().daemon(), this::lookUp).join());
            }
            confirmed = fallback;
        }
        return !isBalancing;
    }

    /** A lookup that has failed is no evidence, or one failure would turn the check off for good. */
    private void noteVariation(@Nullable Object one, @Nullable Object other) {
        if (one != FAILED && other != FAILED && !Objects.equals(one, other)) {
            isBalancing = true;
        }
    }

    private @Nullable Object readFallback() {
        Object fallback = orNull(lookUp());
        if (!Objects.equals(fallback, lastFallback) || threadBound.size() >= MAX_REMEMBERED) {
            threadBound.clear();
            lastFallback = fallback;
        }
        return fallback;
    }

    private static CompletableFuture<@Nullable Object> onFreshThread(Thread.Builder threads, Supplier<@Nullable Object> reader) {
        return CompletableFuture.<@Nullable Object>supplyAsync(reader, action -> {
            Thread fresh = threads.name("braid-tenant-check").inheritInheritableThreadLocals(false).unstarted(action);
            fresh.setContextClassLoader(Thread.currentThread().getContextClassLoader());
            fresh.start();
        });
    }

    private @Nullable Object read() {
        if (isBalancing || IN_LOOKUP.isBound()) {
            return null;
        }
        return SPRING_TX ? TransactionState.hiddenFrom(this::lookUp) : lookUp();
    }

    private @Nullable Object lookUp() {
        try {
            return ScopedValue.where(IN_LOOKUP, true).<@Nullable Object, RuntimeException>call(lookup::get);
        } catch (RuntimeException | AssertionError _) {
            return FAILED; // a lookup may insist on a key, but the caller may not need a connection at all
        }
    }

    private static @Nullable Object orNull(@Nullable Object key) {
        return key == FAILED ? null : key;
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

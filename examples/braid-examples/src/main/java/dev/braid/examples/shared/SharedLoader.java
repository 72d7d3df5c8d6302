package dev.braid.examples.shared;

import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Lets concurrent callers share one load per key. Caches nothing once the load has finished.
 *
 * <p>The load runs on an executor, with its own timeout. Otherwise, cancelling the first caller would fail all the others. Each caller
 * waits until its own deadline, and the load continues even if all of them give up. Only callers of the same tenant share a load. If
 * the value also depends on the user, include the user in the key.
 */
public final class SharedLoader<K, V> {

    private record TenantKey<K>(String tenant, K key) {}

    private final FanOut loading = FanOut.unlimited().withTimeout(ofSeconds(10));
    private final Executor executor = FanOut.unlimited().withName("loads").executor();
    private final Supplier<String> tenant;
    private final ConcurrentMap<TenantKey<K>, Future<V>> inFlight = new ConcurrentHashMap<>();
    private final TaskFunction<K, V, IOException> source;

    /**
     * Creates a loader that gets its values from {@code source}.
     *
     * @param tenant returns the caller's tenant, or a constant if there is only one
     */
    public SharedLoader(Supplier<String> tenant, TaskFunction<K, V, IOException> source) {
        this.tenant = tenant;
        this.source = source;
    }

    /**
     * Starts a load unless one is in flight for {@code key}, and blocks until it finishes or the caller is cancelled.
     *
     * @throws ExecutionException if the load failed or timed out
     */
    public V get(K key) throws ExecutionException, InterruptedException {
        var tenantKey = new TenantKey<>(tenant.get(), key);
        var mine = new FutureTask<V>(() -> {
            try {
                return loading.call(() -> source.apply(key));
            } finally {
                inFlight.remove(tenantKey);
            }
        });
        Future<V> load = inFlight.putIfAbsent(tenantKey, mine);
        if (load == null) {
            load = mine;
            executor.execute(mine);
        }
        return Context.callInterruptibly(load::get);
    }
}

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

/**
 * Lets concurrent callers share one load per key. Caches nothing once the load has finished.
 *
 * <p>The load runs on an executor, with its own timeout. Otherwise, cancelling the first caller would fail all the others. Each caller
 * waits until its own deadline, and the load continues even if all of them give up. If the value depends on the user or tenant, include
 * that in the key.
 */
public final class SharedLoader<K, V> {

    private static final FanOut LOAD = FanOut.unlimited().withTimeout(ofSeconds(10));

    private final Executor executor = FanOut.unlimited().withName("loads").executor();
    private final ConcurrentMap<K, Future<V>> inFlight = new ConcurrentHashMap<>();
    private final TaskFunction<K, V, IOException> source;

    /** Creates a loader that gets its values from {@code source}. */
    public SharedLoader(TaskFunction<K, V, IOException> source) {
        this.source = source;
    }

    /**
     * Starts a load unless one is in flight for {@code key}, and blocks until it finishes or the caller is cancelled.
     *
     * @throws ExecutionException if the load failed or timed out
     */
    public V get(K key) throws ExecutionException, InterruptedException {
        var mine = new FutureTask<V>(() -> {
            try {
                return LOAD.call(() -> source.apply(key));
            } finally {
                inFlight.remove(key);
            }
        });
        Future<V> load = inFlight.putIfAbsent(key, mine);
        if (load == null) {
            load = mine;
            executor.execute(mine);
        }
        return Context.callInterruptibly(load::get);
    }
}

package dev.braid.internal.context;

import dev.braid.Propagator;
import org.jspecify.annotations.Nullable;

/** The result of {@link Propagator#of}. Instances for the same thread-local are equal, so policies that list them can be compared. */
public record ThreadLocalPropagator<V extends @Nullable Object>(ThreadLocal<V> threadLocal) implements Propagator {

    @Override
    public Snapshot capture() {
        V captured = threadLocal.get();
        return () -> {
            V before = threadLocal.get();
            put(captured);
            return () -> put(before);
        };
    }

    private void put(V value) {
        if (value == null) {
            threadLocal.remove();
        } else {
            threadLocal.set(value);
        }
    }
}

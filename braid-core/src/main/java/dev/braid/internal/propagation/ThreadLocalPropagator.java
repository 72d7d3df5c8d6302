package dev.braid.internal.propagation;

import org.jspecify.annotations.Nullable;

/** The result of {@link dev.braid.Propagator#of}. */
public record ThreadLocalPropagator<V extends @Nullable Object>(ThreadLocal<V> threadLocal) implements CopyingPropagator {

    @Override
    public Object subject() {
        return threadLocal;
    }

    @Override
    public Snapshot capture() {
        V captured = threadLocal.get();
        return () -> {
            V before = swap(captured);
            return () -> swap(before);
        };
    }

    /** Writes only if the value differs, because removing a thread-local costs several times as much as reading it. */
    private V swap(V value) {
        V before = threadLocal.get();
        if (before != value && value == null) {
            threadLocal.remove();
        } else if (before != value) {
            threadLocal.set(value);
        }
        return before;
    }
}

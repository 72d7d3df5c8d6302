package dev.braid.internal.propagation;

import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of {@link dev.braid.Propagator#of}. */
public record ThreadLocalPropagator<V extends @Nullable Object>(ThreadLocal<V> threadLocal) implements CopyingPropagator {

    @Override
    public Object subject() {
        return threadLocal;
    }

    @Override
    public Snapshot capture() {
        return new Copy<>(this, threadLocal.get());
    }

    private record Copy<V extends @Nullable Object>(ThreadLocalPropagator<V> source, V value) implements ComparableSnapshot {

        @Override
        public Restore set() {
            V before = source.swap(value);
            return () -> source.swap(before);
        }

        @Override
        public Map<String, V> values() {
            return Collections.singletonMap("value", value);
        }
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

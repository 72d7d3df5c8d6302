package dev.braid.micrometer.internal;

import dev.braid.Propagator.Restore;
import dev.braid.internal.propagation.ComparableSnapshot;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The thread-locals of one thread. Other machines receive {@link SentThreadLocals}. */
final class ThreadLocalValues implements ComparableSnapshot, Serializable {

    private static final long serialVersionUID = 1;

    private final transient ThreadLocalValue<?>[] values;

    ThreadLocalValues(List<ThreadLocalValue<?>> values) {
        this.values = values.toArray(new ThreadLocalValue<?>[0]);
    }

    @Override
    public Restore set() {
        Restore[] restores = new Restore[values.length];
        int count = 0;
        try {
            for (; count < values.length; count++) {
                restores[count] = values[count].set();
            }
        } catch (RuntimeException | Error e) {
            restore(restores, count);
            throw e;
        }
        return () -> restore(restores, restores.length);
    }

    /** Restores the first {@code count} thread-locals in reverse order, even if one of them throws. */
    private static void restore(Restore[] restores, int count) {
        int remaining = count;
        try {
            while (remaining > 0) {
                restores[--remaining].restore();
            }
        } finally {
            if (remaining > 0) {
                restore(restores, remaining);
            }
        }
    }

    @Override
    public Map<Object, @Nullable Object> values() {
        Map<Object, @Nullable Object> byKey = new HashMap<>();
        for (ThreadLocalValue<?> each : values) {
            byKey.put(each.accessor().key(), each.value());
        }
        return byKey;
    }

    private Object writeReplace() throws ObjectStreamException {
        return SentThreadLocals.of(values());
    }
}

package dev.braid.micrometer;

import dev.braid.Propagator;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ThreadLocalAccessor;
import java.io.NotSerializableException;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The thread-locals of one thread. Other machines receive {@link SentThreadLocals}. */
final class CapturedThreadLocals implements Propagator.Snapshot, Serializable {

    private static final long serialVersionUID = 1;

    /** The key of {@code ObservationThreadLocalAccessor}. An observation belongs to its machine; traces go along by themselves. */
    private static final String OBSERVATION = "micrometer.observation";

    private final transient ContextSnapshot captured;

    CapturedThreadLocals(ContextSnapshot captured) {
        this.captured = captured;
    }

    @Override
    public Propagator.Restore set() {
        return captured.setThreadLocals()::close;
    }

    private Object writeReplace() throws ObjectStreamException {
        var sent = new HashMap<Object, @Nullable Object>();
        if (captured instanceof Map<?, ?> values) { // as those of Micrometer's factories are
            for (Map.Entry<?, ?> entry : values.entrySet()) {
                Object value = entry.getValue();
                if (value != null && !(value instanceof Serializable) && !entry.getKey().equals(OBSERVATION)) {
                    throw new NotSerializableException(value.getClass().getName() + " in thread-local \"" + entry.getKey() + "\"");
                }
                if (value instanceof Serializable) {
                    sent.put(entry.getKey(), value);
                }
            }
        }
        return new SentThreadLocals(sent);
    }

    /** The values of thread-locals, by the keys of their accessors. */
    private record SentThreadLocals(HashMap<Object, @Nullable Object> values) implements Propagator.Snapshot, Serializable {

        private static final long serialVersionUID = 1;

        @Override
        public Propagator.Restore set() {
            List<Runnable> restores = new ArrayList<>();
            for (ThreadLocalAccessor<?> accessor : ContextRegistry.getInstance().getThreadLocalAccessors()) {
                restores.add(set(accessor));
            }
            return () -> restores.reversed().forEach(Runnable::run);
        }

        @SuppressWarnings("unchecked") // the value was captured by the same accessor
        private <V> Runnable set(ThreadLocalAccessor<V> accessor) {
            V before = accessor.getValue();
            put(accessor, (V) values.get(accessor.key()));
            return () -> put(accessor, before);
        }

        private static <V> void put(ThreadLocalAccessor<V> accessor, @Nullable V value) {
            if (value == null) {
                accessor.setValue();
            } else {
                accessor.setValue(value);
            }
        }
    }
}

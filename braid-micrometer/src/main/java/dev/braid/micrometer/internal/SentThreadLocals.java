package dev.braid.micrometer.internal;

import dev.braid.Propagator.Restore;
import dev.braid.internal.propagation.CopyingPropagator;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import java.io.NotSerializableException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values of thread-locals by the keys of their accessors, as they are sent to cluster members. */
public record SentThreadLocals(HashMap<Object, Object> values) implements CopyingPropagator.ReceivedCopy, Serializable {

    private static final long serialVersionUID = 1;

    /** The key of {@code ObservationThreadLocalAccessor}. An observation belongs to its machine; traces go along by themselves. */
    private static final String OBSERVATION = "micrometer.observation";

    /** Returns the form in which {@code values} are sent. Null values are omitted. */
    public static SentThreadLocals of(Map<?, ?> values) throws NotSerializableException {
        var sent = new HashMap<Object, Object>();
        for (Map.Entry<?, ?> entry : values.entrySet()) {
            Object value = entry.getValue();
            if (value instanceof Serializable) {
                sent.put(entry.getKey(), value);
            } else if (value != null && !entry.getKey().equals(OBSERVATION)) {
                throw new NotSerializableException(value.getClass().getName() + " in thread-local \"" + entry.getKey() + "\"");
            }
        }
        return new SentThreadLocals(sent);
    }

    @Override
    public Restore set() {
        List<ThreadLocalValue<?>> all = new ArrayList<>();
        for (ThreadLocalAccessor<?> accessor : ContextRegistry.getInstance().getThreadLocalAccessors()) {
            all.add(valueOf(accessor));
        }
        return new ThreadLocalValues(all).set();
    }

    @SuppressWarnings("unchecked") // the value was captured by the same accessor
    private <V> ThreadLocalValue<V> valueOf(ThreadLocalAccessor<V> accessor) {
        return new ThreadLocalValue<>(accessor, (V) values.get(accessor.key()));
    }

    @Override
    public CopyingPropagator propagator() {
        return RegistryPropagator.ALL;
    }
}

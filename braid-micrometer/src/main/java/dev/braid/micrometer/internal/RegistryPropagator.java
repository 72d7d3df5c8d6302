package dev.braid.micrometer.internal;

import dev.braid.internal.propagation.CopyingPropagator;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Propagates the thread-locals that have an accessor in Micrometer's global registry.
 *
 * @param excludedKeys the keys of the accessors to leave alone
 */
public record RegistryPropagator(Set<Object> excludedKeys) implements CopyingPropagator {

    public static final RegistryPropagator ALL = new RegistryPropagator(Set.of());

    @Override
    public Snapshot capture() {
        List<ThreadLocalValue<?>> values = new ArrayList<>();
        for (ThreadLocalAccessor<?> accessor : ContextRegistry.getInstance().getThreadLocalAccessors()) {
            if (!excludedKeys.contains(accessor.key())) {
                values.add(ThreadLocalValue.current(accessor));
            }
        }
        return new ThreadLocalValues(values);
    }

    @Override
    public String toString() {
        return "thread-locals";
    }
}

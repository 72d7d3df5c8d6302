package dev.braid.internal.plan;

import dev.braid.Propagator;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The state that a policy propagates from the caller's thread to the tasks. */
public record Propagation(List<ScopedValue<?>> scopedValues, List<Propagator> propagators) {

    public static final Propagation NONE = new Propagation(List.of(), List.of());

    Propagation with(ScopedValue<?>... more) {
        List<ScopedValue<?>> all = new ArrayList<>(scopedValues);
        for (int i = 0; i < more.length; i++) {
            all.add(Objects.requireNonNull(more[i], "scopedValues[" + i + "]"));
        }
        return new Propagation(List.copyOf(all), propagators);
    }

    Propagation with(Propagator propagator) {
        List<Propagator> all = new ArrayList<>(propagators);
        all.add(Objects.requireNonNull(propagator, "propagator"));
        return new Propagation(scopedValues, List.copyOf(all));
    }
}

package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.Propagator.Snapshot;
import dev.braid.internal.propagation.ComparableSnapshot;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a propagator captures on the calling thread, in a form that can be compared with another thread's.
 *
 * <p>A handwritten snapshot is usually a lambda, which has no {@code equals}, so its values are the variables that it has captured.
 */
public final class CapturedValues {

    private static final String ROOT = "snapshot";

    private final Map<String, Optional<Object>> values = new HashMap<>();

    /** The propagator, and the snapshots that have been added. */
    private final Set<Object> skipped = Collections.newSetFromMap(new IdentityHashMap<>());

    private CapturedValues() {}

    /** Returns the values by name; empty ones are null on this thread. There are none if the propagator throws. */
    public static Map<String, Optional<Object>> of(Propagator propagator) {
        var captured = new CapturedValues();
        try {
            captured.skipped.add(propagator);
            captured.add(ROOT, propagator.capture());
        } catch (RuntimeException _) {
            // The thread lacks what the propagator reads. If it is the stage's own thread, the stage reports that.
        }
        return captured.values;
    }

    public static Map<String, Optional<Object>> of(ScopedValue<?> value) {
        return Map.of(ROOT, value.isBound() ? Optional.<Object>ofNullable(value.get()) : Optional.empty());
    }

    /** Returns whether {@code value} is one of the propagator's own fields, such as a fixed role, rather than the thread's state. */
    public static boolean isFixedIn(Propagator propagator, Object value) {
        return fieldsOf(propagator).orElse(Map.of()).values().stream().anyMatch(field -> field.orElse(null) == value);
    }

    private void add(String name, @Nullable Object value) {
        if (value == null || value == Snapshot.NOTHING) {
            values.put(name, Optional.empty());
        } else if (value instanceof ComparableSnapshot snapshot) {
            snapshot.values().forEach((key, part) -> values.put(name + "." + key, Optional.ofNullable(part)));
        } else if (!(value instanceof Snapshot)) {
            if (!skipped.contains(value)) {
                values.put(name, Optional.of(value));
            }
        } else if (skipped.add(value)) {
            fieldsOf(value).ifPresentOrElse(
                    fields -> fields.forEach((field, part) -> add(name + "." + field, part.orElse(null))),
                    () -> values.put(name, Optional.of(value)));
        }
    }

    /** Returns the object's fields by name, unless its module keeps them private. */
    private static Optional<Map<String, Optional<Object>>> fieldsOf(Object object) {
        Map<String, Optional<Object>> fields = new HashMap<>();
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    try {
                        field.setAccessible(true);
                        fields.put(field.getName(), Optional.ofNullable(field.get(object)));
                    } catch (IllegalAccessException | InaccessibleObjectException _) {
                        return Optional.empty();
                    }
                }
            }
        }
        return Optional.of(fields);
    }
}

package dev.braid.internal.propagation;

import dev.braid.Propagator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A snapshot that reveals its values, so that they can be compared with another thread's. */
public interface ComparableSnapshot extends Propagator.Snapshot {

    /** Returns the values by name. A value that is missing counts as null. */
    Map<?, ? extends @Nullable Object> values();
}

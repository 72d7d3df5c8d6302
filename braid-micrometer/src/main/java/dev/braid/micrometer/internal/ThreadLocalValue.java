package dev.braid.micrometer.internal;

import dev.braid.Propagator.Restore;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

/** The value of one thread-local, or null if it is unset. */
record ThreadLocalValue<V>(ThreadLocalAccessor<V> accessor, @Nullable V value) implements Restore {

    static <V> ThreadLocalValue<V> current(ThreadLocalAccessor<V> accessor) {
        return new ThreadLocalValue<>(accessor, accessor.getValue());
    }

    /**
     * Sets the value on the calling thread. As Micrometer's contract requires, each {@code setValue} is undone by a {@code restore}, in
     * which an accessor may close a scope. A value that is unset on both threads is not set at all, which is the usual case.
     */
    Restore set() {
        V before = accessor.getValue();
        if (value != null) {
            accessor.setValue(value);
        } else if (before != null) {
            accessor.setValue();
        } else {
            return this;
        }
        return before == null ? accessor::restore : () -> accessor.restore(before);
    }

    /** Clears a thread-local that {@link #set} found unset, if the task has left a value in it. */
    @Override
    public void restore() {
        if (accessor.getValue() != null) {
            accessor.restore();
        }
    }
}

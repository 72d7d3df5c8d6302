package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/** An internal object that wraps a user's task or value. Observers and name functions receive the wrapped object. */
public interface Wrapper {

    @Nullable Object wrapped();

    /** Returns the user's object: {@code object} itself, or what it wraps. */
    static @Nullable Object unwrap(@Nullable Object object) {
        return object instanceof Wrapper wrapper ? wrapper.wrapped() : object;
    }
}

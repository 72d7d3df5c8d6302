package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/** An object of Braid's that stands for one of the user's as a task or a value. Observers and name functions receive the latter. */
public interface Wrapper {

    @Nullable Object wrapped();

    /** Returns the user's object: {@code object} itself, or what it wraps. */
    static @Nullable Object unwrap(@Nullable Object object) {
        return object instanceof Wrapper wrapper ? wrapper.wrapped() : object;
    }
}

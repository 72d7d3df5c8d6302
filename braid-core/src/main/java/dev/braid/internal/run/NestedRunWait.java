package dev.braid.internal.run;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain AttemptState#setWait wait} of a task whose attempts execute in a nested run. Such a task's own stack shows no user code.
 */
public interface NestedRunWait extends Supplier<@Nullable String> {

    /** Records the location of the first attempt that is still running. Called only once the task's deadline has passed. */
    Supplier<String> placeAtDeadline();
}

package dev.braid.internal.run;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@linkplain TaskWorker#setWait wait} of a task whose attempts run in a nested run, so that its own stack shows no user code. */
public interface NestedRunWait extends Supplier<@Nullable String> {

    /** Records the location of the first attempt that is still running. Called only once the task's deadline has passed. */
    Supplier<String> placeAtDeadline();
}

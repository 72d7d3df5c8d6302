package dev.braid.internal.run;

import dev.braid.TaskFunction;
import org.jspecify.annotations.Nullable;

/**
 * A task function that needs access to its worker. Callers pass the worker directly if they can, because each thread's first scoped value
 * lookup allocates a 144-byte cache.
 */
public abstract class WorkerFunction implements TaskFunction<Object, @Nullable Object, Exception> {

    /** Runs {@code task} on the calling thread, which must be {@code worker}'s thread. */
    public abstract @Nullable Object apply(TaskWorker worker, Object task) throws Exception;

    @Override
    public final @Nullable Object apply(Object task) throws Exception {
        return apply(CurrentTask.requireWorker(), task);
    }
}

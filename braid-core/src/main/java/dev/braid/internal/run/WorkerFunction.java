package dev.braid.internal.run;

import dev.braid.TaskFunction;
import org.jspecify.annotations.Nullable;

/**
 * A task function that needs its worker. A caller that has the worker passes it, because the first lookup of a scoped value allocates a
 * cache of 144 bytes in each thread.
 */
public abstract class WorkerFunction implements TaskFunction<Object, @Nullable Object, Exception> {

    /** Runs {@code task} in the calling thread, which is {@code worker}'s. */
    public abstract @Nullable Object apply(TaskWorker worker, Object task) throws Exception;

    @Override
    public final @Nullable Object apply(Object task) throws Exception {
        return apply(TaskWorker.requireCurrent(), task);
    }
}

package dev.braid.support;

import dev.braid.Rate;
import dev.braid.TaskCallable;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.Crews;
import dev.braid.internal.host.Host;
import dev.braid.internal.limit.RateLimiter;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/** Gives tests in other packages access to internals, such as running on a custom host or fixing a worker's batch size. */
public final class TestInternals {

    private TestInternals() {}

    /** Runs {@code block} in a context on {@code host}. All nested calls use that host. */
    public static <R extends @Nullable Object, X extends Exception> R call(Host host, TaskCallable<R, X> block)
            throws X, InterruptedException {
        return new ContextNode(host).<R, X>call(block);
    }

    /** Returns the limiter behind {@code rate}. */
    public static RateLimiter limiter(Rate rate) {
        return AttemptAccess.RATE.get().apply(rate).limiter();
    }

    /** Fixes the batch size of the current task's worker at {@code batchSize}, so that the size no longer depends on the real clock. */
    public static void pinBatchSize(int batchSize) {
        TaskWorker worker = CurrentTask.worker();
        if (worker != null) {
            Crews.pinBatchSize(worker, batchSize);
        }
    }
}

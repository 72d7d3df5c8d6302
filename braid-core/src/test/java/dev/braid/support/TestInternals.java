package dev.braid.support;

import dev.braid.Rate;
import dev.braid.TaskCallable;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.Crews;
import dev.braid.internal.host.Host;
import dev.braid.internal.limit.RateLimiter;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/** Gives tests in other packages access to internals: a host of their own for a run, and a pace that does not depend on the real clock. */
public final class TestInternals {

    private TestInternals() {}

    /** Runs {@code block} in a context on {@code host}, which all nested calls use. */
    public static <R extends @Nullable Object, X extends Exception> R call(Host host, TaskCallable<R, X> block)
            throws X, InterruptedException {
        return new ContextNode(host).<R, X>call(block);
    }

    /** Returns the limiter behind {@code rate}. */
    public static RateLimiter limiter(Rate rate) {
        return AttemptAccess.RATE.get().apply(rate).limiter();
    }

    /** Makes the worker of the calling task claim {@code batchSize} tasks at once from now on, without reading the real clock. */
    public static void settlePace(int batchSize) {
        TaskWorker worker = TaskWorker.current();
        if (worker != null) {
            Crews.settlePace(worker, batchSize);
        }
    }
}

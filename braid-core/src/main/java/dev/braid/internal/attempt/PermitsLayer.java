package dev.braid.internal.attempt;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.limit.PermitContext;
import dev.braid.internal.limit.PermitDemand;
import dev.braid.internal.limit.PermitRequest;
import dev.braid.internal.limit.Requester;
import dev.braid.internal.plan.AttemptOptions;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes each attempt acquire permits and hold them until its outcome is recorded. The outcome may cancel other tasks, which could otherwise
 * start with the released permits.
 */
public final class PermitsLayer extends WorkerFunction {

    private final PermitRequest permits;
    private final UnaryOperator<Object> elementOf;
    private final Requester requester;
    private final TaskFunction<Object, @Nullable Object, Exception> function;

    PermitsLayer(
            PermitRequest permits,
            UnaryOperator<Object> elementOf,
            Requester requester,
            TaskFunction<Object, @Nullable Object, Exception> function) {
        this.permits = permits;
        this.elementOf = elementOf;
        this.requester = requester;
        this.function = function;
    }

    @Override
    public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
        // This call also allocates the state in which the worker holds permits. If that state were allocated after the permits are
        // acquired, an OutOfMemoryError could leak them.
        worker.attempt().setQueued(true);
        var expected = task instanceof PermitDemand.ExpectedTask submitted ? submitted : null;
        PermitContext held = permits.acquire(worker.context(), elementOf.apply(task), requester, expected);
        worker.attempt().setQueued(false);
        ContextSupplier outer = worker.innermostContext();
        worker.attempt().enter(held);
        try {
            Object result = function instanceof WorkerFunction layer ? layer.apply(worker, task) : function.apply(task);
            held.setSucceeded();
            return result;
        } finally {
            worker.attempt().leave(outer);
            worker.attempt().releaseWhenRecorded(held);
            held.end();
        }
    }

    /** Returns whether a policy has an adaptive pool that must learn which results the policy's retry rule rejects. */
    static boolean needsVerdictOnResults(AttemptOptions options) {
        return options.retry() != null
                && AttemptAccess.RETRY.get().apply(options.retry()).testsResults()
                && options.shared().permits().stream().map(AttemptAccess.PERMITS.get()).anyMatch(request -> request.pool().isAdaptive());
    }
}

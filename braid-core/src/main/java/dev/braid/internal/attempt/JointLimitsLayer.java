package dev.braid.internal.attempt;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.limit.JointAcquisition;
import dev.braid.internal.limit.LimitSet;
import dev.braid.internal.limit.PermitDemand.ExpectedTask;
import dev.braid.internal.limit.Requester;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes each attempt wait for several permit pools, or for both pools and rate limits. Nesting a {@link PermitsLayer} for each pool around
 * a {@link RateLayer} would hold the outer permits during the inner waits. Those two layers serve as fast paths for simpler policies.
 */
public final class JointLimitsLayer extends WorkerFunction {

    private final LimitSet limits;
    private final UnaryOperator<Object> elementOf;
    private final Requester requester;
    private final TaskFunction<Object, @Nullable Object, Exception> function;

    JointLimitsLayer(
            LimitSet limits,
            UnaryOperator<Object> elementOf,
            Requester requester,
            TaskFunction<Object, @Nullable Object, Exception> function) {
        this.limits = limits;
        this.elementOf = elementOf;
        this.requester = requester;
        this.function = function;
    }

    @Override
    public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
        // This call also allocates the state in which the worker holds permits. If that state were allocated after the permits are
        // acquired, an OutOfMemoryError could leak them.
        worker.attempt().setQueued(true);
        var expected = task instanceof ExpectedTask submitted ? submitted : null;
        var acquisition = new JointAcquisition(limits, elementOf.apply(task), worker.context(), expected);
        ContextSupplier outer = worker.innermostContext();
        boolean succeeded = false;
        try {
            acquisition.acquire(requester);
            worker.attempt().setQueued(false);
            worker.attempt().setTokens(acquisition.tokens());
            worker.attempt().enter(acquisition.functionContext());
            Object result = function instanceof WorkerFunction layer ? layer.apply(worker, task) : function.apply(task);
            succeeded = true;
            return result;
        } finally {
            worker.attempt().leave(outer);
            worker.attempt().setTokens(null);
            worker.attempt().releaseWhenRecorded(acquisition.holder());
            if (succeeded) {
                acquisition.onSucceeded();
            } else {
                acquisition.onThrew();
            }
        }
    }
}

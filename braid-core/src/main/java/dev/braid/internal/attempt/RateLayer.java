package dev.braid.internal.attempt;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.limit.RateAcquisition;
import dev.braid.internal.limit.RateRequest;
import dev.braid.internal.limit.Requester;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Makes each attempt wait for tokens from all of the policy's rate limits. */
public final class RateLayer extends WorkerFunction {

    private final List<RateRequest> rates;
    private final UnaryOperator<Object> elementOf;
    private final Requester requester;
    private final TaskFunction<Object, @Nullable Object, Exception> function;

    RateLayer(
            List<RateRequest> rates,
            UnaryOperator<Object> elementOf,
            Requester requester,
            TaskFunction<Object, @Nullable Object, Exception> function) {
        this.rates = rates;
        this.elementOf = elementOf;
        this.requester = requester;
        this.function = function;
    }

    @Override
    public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
        worker.attempt().setQueued(true);
        var tokens = new RateAcquisition(rates, elementOf.apply(task), worker.context());
        ContextSupplier outer = worker.innermostContext();
        Object result;
        try {
            tokens.acquire(requester);
            worker.attempt().setQueued(false);
            worker.attempt().setTokens(tokens);
            worker.attempt().enter(tokens.functionContext());
            result = function instanceof WorkerFunction layer ? layer.apply(worker, task) : function.apply(task);
        } catch (Throwable thrown) {
            tokens.onThrew();
            throw thrown;
        } finally {
            worker.attempt().leave(outer);
            worker.attempt().setTokens(null);
        }
        tokens.onSucceeded();
        return result;
    }
}

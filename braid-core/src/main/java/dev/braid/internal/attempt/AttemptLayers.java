package dev.braid.internal.attempt;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.limit.PermitRequest;
import dev.braid.internal.limit.RateRequest;
import dev.braid.internal.plan.AttemptOptions;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.plan.SharedLimitOptions;
import dev.braid.internal.run.Wrapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Wraps a task's function in the policies for its attempts, in a fixed order; see the diagram in {@code docs/policies.md}. */
public final class AttemptLayers {

    private AttemptLayers() {}

    /**
     * Wraps the function of a run that the calling code starts. Returns the function itself if there are no policies.
     *
     * @param parent the parent of the run's context
     * @throws IllegalStateException if the run would wait for permits that the enclosing code holds
     */
    @SuppressWarnings("unchecked") // no layer looks at tasks or results
    public static <T, R extends @Nullable Object> TaskFunction<? super T, ? extends R, ?> wrap(
            TaskFunction<? super T, ? extends R, ?> function, RunPlan plan, ContextNode parent) {
        AttemptOptions options = plan.attempts();
        if (options.isEmpty()) {
            return function;
        }
        var layered = (TaskFunction<Object, @Nullable Object, Exception>) function;
        if (options.timeout() != null) {
            layered = new TimeoutLayer(options.timeout(), layered);
        }
        if (options.hedge() != null) {
            layered = HedgeLayer.startingTimer(layered);
        }
        if (options.hasSharedLimits()) {
            layered = limited(layered, plan, parent);
        }
        if (options.hedge() != null) {
            layered = new HedgeLayer(AttemptAccess.HEDGE.get().apply(options.hedge()), layered);
        }
        if (options.retry() != null) {
            layered = new RetryLayer(AttemptAccess.RETRY.get().apply(options.retry()), layered);
        }
        return (TaskFunction<? super T, ? extends R, ?>) layered;
    }

    private static TaskFunction<Object, @Nullable Object, Exception> limited(
            TaskFunction<Object, @Nullable Object, Exception> function, RunPlan plan, ContextNode parent) {
        SharedLimitOptions shared = plan.attempts().shared();
        Object policy = shared.identity().keyForCall(plan.name());
        UnaryOperator<Object> elementOf = task -> Objects.requireNonNull(Wrapper.unwrap(shared.elementOf().apply(task)));
        var layered = function;
        if (!shared.rates().isEmpty()) {
            List<RateRequest> rates = new ArrayList<>(shared.rates().size());
            shared.rates().forEach(rate -> rates.add(AttemptAccess.RATE.get().apply(rate)));
            layered = new RateLayer(rates, elementOf, policy, layered);
        }
        for (int i = shared.permits().size() - 1; i >= 0; i--) {
            PermitRequest permits = AttemptAccess.PERMITS.get().apply(shared.permits().get(i));
            permits.requireNoneHeld(parent);
            permits.requireNoneHeld(CurrentContext.node()); // may differ from the parent when the calling code reads a stream
            layered = new PermitsLayer(permits, elementOf, policy, layered);
        }
        return layered;
    }
}

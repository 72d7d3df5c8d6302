package dev.braid.internal.attempt;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.plan.AttemptOptions;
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
            TaskFunction<? super T, ? extends R, ?> function, AttemptOptions options, ContextNode parent) {
        if (options.isEmpty()) {
            return function;
        }
        var layered = (TaskFunction<Object, @Nullable Object, Exception>) function;
        if (options.timeout() != null) {
            layered = new TimeoutLayer(options.timeout(), layered);
        }
        if (options.rate() != null) {
            layered = new RateLayer(AttemptAccess.RATE.get().apply(options.rate()), layered);
        }
        if (options.permits() != null) {
            PermitRequest permits = AttemptAccess.PERMITS.get().apply(options.permits());
            permits.requireNoneHeld(parent);
            permits.requireNoneHeld(CurrentContext.node()); // may differ from the parent when the calling code reads a stream
            layered = new PermitsLayer(permits, layered);
        }
        if (options.hedge() != null) {
            layered = new HedgeLayer(AttemptAccess.HEDGE.get().apply(options.hedge()), layered);
        }
        if (options.retry() != null) {
            layered = new RetryLayer(AttemptAccess.RETRY.get().apply(options.retry()), layered);
        }
        return (TaskFunction<? super T, ? extends R, ?>) layered;
    }
}

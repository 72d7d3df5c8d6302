package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import org.jspecify.annotations.Nullable;

/**
 * A stage that handles each element individually, in one step. {@link Steps} defines the stages built on it.
 *
 * <p>{@link MapPull} and {@link FilterPull} could be steps too, but have classes of their own. Most pipelines spend their time in those two
 * stages, and the JIT inlines a function only if few other functions are called from the same call site.
 */
final class StepPull extends FusedPull {

    /** What a stage does with one element. */
    @FunctionalInterface
    interface ElementStep<T> {

        /** Returns the element or {@link Signal} to emit, or null to drop the element. */
        @Nullable Object apply(T next) throws Exception;
    }

    private final ElementStep<Object> onElement;
    private final ElementStep<Signal> onFailed;
    private final ElementFailures failures;

    StepPull(Pull upstream, ElementFailures failures, ElementStep<Object> onElement, ElementStep<Signal> onFailed) {
        super(upstream);
        this.failures = failures;
        this.onElement = onElement;
        this.onFailed = onFailed;
    }

    @Override
    public Object next() throws Exception {
        while (true) {
            Object next = upstream.next();
            Object passed = next == Signal.END ? next : step(next);
            if (passed != null) {
                return passed;
            }
        }
    }

    @Override
    public boolean isExhausted() {
        return upstream.isExhausted();
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        upstream.pushTo(next -> {
            Object passed = step(next);
            return passed == null || (passed != Signal.END && to.push(passed));
        });
    }

    private @Nullable Object step(Object next) throws Exception {
        Object passed;
        try {
            passed = next instanceof Signal failed ? onFailed.apply(failed) : onElement.apply(next);
        } catch (Throwable t) {
            return failures.toSignal(t, next);
        }
        if (passed == null) {
            countDropped();
            return null;
        }
        return forward(passed);
    }
}

package dev.braid.internal.stream;

import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.StateCapture;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.run.ContextSnapshot;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * Installs a pipeline's state while a parallel stage's threads take turns pulling from the stages upstream. If those stages read an inner
 * pipeline, the state that one pull leaves behind is carried to the next, as if one thread did all the pulling. Otherwise, a
 * {@code flatMap} that selects a tenant would keep it for only one element.
 */
final class UpstreamState implements Callable<Object> {

    private final String label;
    private final ObserverSnapshot observers;
    private final Callable<Object> upstream;
    private final BooleanSupplier readsInnerPipeline;

    /** Used by the thread whose turn it is to pull. */
    private CapturedState state;

    UpstreamState(String label, ContextSnapshot snapshot, Callable<Object> upstream, BooleanSupplier readsInnerPipeline) {
        this.label = label;
        this.observers = snapshot.observerSnapshot();
        this.upstream = upstream;
        this.readsInnerPipeline = readsInnerPipeline;
        this.state = snapshot.state();
    }

    /** If a propagator fails after the pull, the element is not discarded here, because the stage already holds it. */
    @Override
    public Object call() throws Exception {
        return state.<Object>callTask(this::pull, null);
    }

    private Object pull() throws Exception {
        Object element = observers.<Object>call(upstream::call);
        if (readsInnerPipeline.getAsBoolean()) {
            state = StateCapture.ATTACHED.recapture(label, state);
        }
        return element;
    }
}

package dev.braid.internal.stream;

import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.StateCapture;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.run.ContextSnapshot;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * Installs a pipeline's state while the threads of a parallel stage or of {@code balance} take turns pulling from the stages upstream. If a
 * pull calls a function such as {@code flatMap}'s, the state that it leaves behind is carried to the next pull, as if one thread did all
 * the pulling. Otherwise, a function that selects a tenant would keep it for only one element.
 */
public final class UpstreamState implements Callable<Object> {

    private final String label;
    private final CapturedState initial;
    private final ObserverSnapshot observers;
    private final Callable<Object> upstream;
    private final BooleanSupplier changedState;

    /** Used by the thread whose turn it is to pull. */
    private CapturedState state;

    private UpstreamState(String label, ContextSnapshot snapshot, Callable<Object> upstream, BooleanSupplier changedState) {
        this.label = label;
        this.initial = snapshot.state();
        this.observers = snapshot.observerSnapshot();
        this.upstream = upstream;
        this.changedState = changedState;
        this.state = initial;
    }

    /**
     * Returns a callable that pulls from {@code upstream} with {@code snapshot} installed.
     *
     * @param changedState returns whether the latest pull may have changed the state
     */
    public static Callable<Object> wrap(String label, ContextSnapshot snapshot, Callable<Object> upstream, BooleanSupplier changedState) {
        return snapshot.isEmpty() ? upstream : new UpstreamState(label, snapshot, upstream, changedState);
    }

    /** If a propagator fails after the pull, the element is not discarded here, because the stage already holds it. */
    @Override
    public Object call() throws Exception {
        return state.<Object>callTask(this::pull, null);
    }

    private Object pull() throws Exception {
        Object element = observers.<Object>call(upstream::call);
        if (changedState.getAsBoolean()) {
            state = initial.with(StateCapture.forChanges(label, initial));
        }
        return element;
    }
}

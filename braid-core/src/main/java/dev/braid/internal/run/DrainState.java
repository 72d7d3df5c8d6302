package dev.braid.internal.run;

import dev.braid.CancelledException;
import dev.braid.Context;
import org.jspecify.annotations.Nullable;

/** What a run's tasks need to know about its drain. */
public interface DrainState {

    boolean isDraining();

    /** Returns why the run is draining, or null. */
    @Nullable Throwable cause();

    /** Returns whether the task with this index must not start its first attempt. */
    boolean stops(long index);

    /** Returns the exception for work that does not start. The run must be draining. */
    CancelledException exception();

    /** Runs a quick action when the drain starts, or at once if it has started. Returns null, and does nothing, if the run cannot drain. */
    Context.@Nullable Registration onDrain(Runnable action);
}

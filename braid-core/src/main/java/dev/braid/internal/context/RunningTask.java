package dev.braid.internal.context;

import dev.braid.Context;
import org.jspecify.annotations.Nullable;

/** The task that the calling code belongs to. */
public interface RunningTask extends Shieldable {

    ContextNode runContext();

    /** Yields to other virtual threads if the task has occupied its carrier for too long. Called only by the task's own thread. */
    void yieldIfDue();

    /** Returns whether Braid's interrupt was pending when this thread's task, or the task source, last threw an exception. */
    boolean threwWithInterruptPending();

    /**
     * Called when a shielded block has thrown. The exception cannot have been caused by an interrupt, even if an interrupt is pending
     * afterward.
     */
    void onShieldThrew();

    /** Throws if the task is waiting to start an attempt that its run's drain has ruled out. */
    void throwIfDrained();

    /** Runs {@code action} when a drain starts. Returns null, and does nothing, unless {@link #throwIfDrained} may throw. */
    Context.@Nullable Registration onDrain(Runnable action);
}

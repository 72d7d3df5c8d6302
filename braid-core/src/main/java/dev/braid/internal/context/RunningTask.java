package dev.braid.internal.context;

/** The task that the calling code belongs to. */
public interface RunningTask extends Shieldable {

    /** Yields to other virtual threads if the task has occupied its carrier for too long. Called only by the task's own thread. */
    void yieldIfDue();

    /** Returns whether Braid's interrupt was pending when this thread's task, or the task source, last threw an exception. */
    boolean threwWithInterruptPending();

    /**
     * Called when a shielded block has thrown. The exception cannot have been caused by an interrupt, even if an interrupt is pending
     * afterward.
     */
    void onShieldThrew();
}

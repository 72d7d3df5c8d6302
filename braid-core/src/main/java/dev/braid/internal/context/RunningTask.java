package dev.braid.internal.context;

/** The task that the calling code belongs to. */
public interface RunningTask extends Shieldable {

    /** Lets other virtual threads run if the task has kept its carrier for long. Called by the task's own thread only. */
    void yieldIfDue();

    /** Returns whether Braid's interrupt was pending when this thread's task, or its source, last threw an exception. */
    boolean threwWithInterruptPending();

    /** Called when a shielded block has thrown. An interrupt cannot have caused that, even if one is pending afterward. */
    void onShieldThrew();
}

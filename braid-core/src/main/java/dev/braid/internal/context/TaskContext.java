package dev.braid.internal.context;

/**
 * One task's view of the context that it shares with the other tasks of its run. The view is cancelled exactly if the run is, even after
 * the task has finished, but its {@code onCancel} actions end with the task. It is created only if the task asks for its context.
 */
public final class TaskContext extends ContextNode {

    /** Whether the task has finished without being cancelled; written by the task's thread before it removes the actions. */
    private volatile boolean hasEnded;

    public TaskContext(ContextNode run) {
        super(run);
    }

    @Override
    boolean isView() {
        return true;
    }

    @Override
    boolean hasDroppedActions() {
        return hasEnded;
    }

    /** Drops the task's actions, unless they are due. */
    public void onTaskEnded() {
        if (!isCancelledHereOrAbove()) {
            hasEnded = true;
            removeActions();
        }
    }
}

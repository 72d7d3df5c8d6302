package dev.braid.internal.crew;

/** The part of a {@link Source} that tracks tasks after they have been claimed. */
public interface TaskEndListener {

    /** For sources that do not track their tasks. */
    TaskEndListener NONE = _ -> false;

    /** Returns the listener of {@code source}, or {@link #NONE}. */
    static TaskEndListener of(Source source) {
        return source instanceof TaskEndListener listener ? listener : NONE;
    }

    /**
     * Signals that a claimed task has finished, or was claimed too late to run. The task's thread calls this method once, as the last step
     * in handling the task.
     *
     * @return whether this made another task claimable, in which case the caller must start threads
     */
    boolean onEnded(Object task);

    /** Signals that a task claimed by a wrapping source will never run. Called instead of {@link #onEnded}. */
    default void onDropped(Object task) {}

    /**
     * Signals that a wrapping source has queued a claimed task. A queued task does not occupy a thread. Called under that source's lock.
     */
    default void onQueued() {}

    /** Signals that a wrapping source has dequeued a task in order to run or drop it. Called under that source's lock. */
    default void onDequeued() {}

    /** Returns whether a queued task may run in addition to the running tasks, rather than in place of a finished task. */
    default boolean canDequeue() {
        return true;
    }

    /** Called by the last thread to leave the crew, when no claimed task is running. */
    default void onIdle() {}
}

package dev.braid.internal.crew;

/** The part of a {@link Source} that tracks what becomes of the tasks that it has handed out. */
public interface TaskEndListener {

    /** For sources that do not track their tasks. */
    TaskEndListener NONE = _ -> false;

    /** Returns the listener of {@code source}, or {@link #NONE}. */
    static TaskEndListener of(Source source) {
        return source instanceof TaskEndListener listener ? listener : NONE;
    }

    /**
     * Signals that a claimed task has finished, or was claimed too late to run. Called once for each task, by its thread, after everything
     * else.
     *
     * @return whether this made another task claimable, so that the caller must start threads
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

    /** Returns whether a queued task may run in addition to the running ones, rather than in place of one that has finished. */
    default boolean canDequeue() {
        return true;
    }

    /** Called by the last thread to leave, when no claimed task is running. */
    default void onIdle() {}
}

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
     * A claimed task has ended, or was claimed too late to run. Called once for each task, by its thread, after everything else.
     *
     * @return whether this made another task claimable, so that the caller must start threads
     */
    boolean onEnded(Object task);

    /** A task that a wrapping source has claimed will never run. Called instead of {@link #onEnded}. */
    default void onDropped(Object task) {}

    /** No claimed task is running at the moment. Called by the last thread that left. */
    default void onIdle() {}
}

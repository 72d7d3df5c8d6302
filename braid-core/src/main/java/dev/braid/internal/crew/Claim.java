package dev.braid.internal.crew;

/** The result of a worker's attempt to claim a task. */
public enum Claim {

    /** The worker has a task. */
    TASK,

    /**
     * No task is available right now, because another thread is using the source or a window is full. The thread that makes a task
     * available calls {@link Crew#ensureWorkers()}.
     */
    NOT_NOW,

    /** No more tasks will ever be available. */
    NONE
}

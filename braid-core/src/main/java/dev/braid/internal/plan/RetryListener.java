package dev.braid.internal.plan;

/** A listener for the outcomes of task attempts in a run with a retry policy. Called on the task's thread. */
public interface RetryListener {

    RetryListener NONE = new RetryListener() {};

    /** Called when an attempt has failed and the task is about to back off before retrying. */
    default void onRetry(long index) {}

    /**
     * Returns whether the task should keep waiting after its backoff. If so, the task calls this method again after a short delay, or when
     * {@code wakeUp} is run.
     */
    default boolean prolongsBackoff(long index, Runnable wakeUp) {
        return false;
    }

    /** Called when the task has produced a result that the retry policy accepts. */
    default void onSucceeded(long index) {}

    /** Called when the task will make no more attempts. This call may be skipped after {@link #onSucceeded}. */
    default void onFinished(long index) {}
}

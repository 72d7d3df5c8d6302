package dev.braid.internal.plan;

/** Is told how the attempts of a run's tasks end, if the run has a retry policy. Called on the task's thread. */
public interface RetryListener {

    RetryListener NONE = new RetryListener() {};

    /** The attempt has failed, and the task is about to wait for its next one. */
    default void onRetry(long index) {}

    /** Returns whether the task should keep waiting after its backoff, and ask again shortly or when {@code wakeUp} is called. */
    default boolean prolongsBackoff(long index, Runnable wakeUp) {
        return false;
    }

    /** The task has a result that the retry policy accepts. */
    default void onSucceeded(long index) {}

    /** The task makes no more attempts. May be omitted after {@link #onSucceeded}. */
    default void onFinished(long index) {}
}

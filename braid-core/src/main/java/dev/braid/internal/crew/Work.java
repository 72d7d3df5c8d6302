package dev.braid.internal.crew;

/** The callbacks through which a crew runs the tasks that it has claimed. None of these methods may throw. */
public interface Work extends CrewListener {

    /** Closes the source if a cancellation is about to close it, so that no more elements are taken in the meantime. */
    default void closeSourceIfStopping() {}

    /** Called when a claim has thrown, before {@link #onNoTask}, by the thread that has read the source. */
    default void onSourceThrew(Worker worker, Throwable thrown) {
        onThreadFailed(thrown);
    }

    /** Called when a claim has found no task. */
    default void onNoTask() {}

    /** Runs the claimed task and {@linkplain Worker#end() marks it finished}. */
    void perform(Worker worker);

    /** Returns the thread name to use between tasks. */
    default String name() {
        return "";
    }

    /** Returns the thread name to use while running the task with the given index. */
    default String taskName(long index) {
        return "";
    }

    /** Returns how long the code running on the worker may spend on cleanup after consuming an interrupt. May be called by any thread. */
    long cleanupNanos(Worker worker);

    /** Like {@link #cleanupNanos}, for code whose interrupt has not been repeated yet. */
    default long firstCleanupNanos(Worker worker) {
        return cleanupNanos(worker);
    }

    /** Creates a worker for one more thread. */
    Worker newWorker();

    /** Prepares the calling thread to run {@code loop}, and returns the scoped values to bind while the loop runs. */
    ScopedValue.Carrier attach(WorkerLoop loop);

    /** Called when a thread could not be started, or when a thread or the stall watchdog failed outside a task. */
    void onThreadFailed(Throwable thrown);

    /**
     * Called when the cancelled task with the given epoch has outlasted the grace period. The task
     * {@linkplain Worker#isRunningCancelled was still running} a moment ago.
     */
    void onStuck(Worker worker, long epoch, Thread thread, long lateNanos);
}

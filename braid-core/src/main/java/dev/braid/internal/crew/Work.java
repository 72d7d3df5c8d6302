package dev.braid.internal.crew;

/** The work of a crew. None of its methods may throw. */
public interface Work extends CrewListener {

    /**
     * Gives the worker the next task, or several, at most {@code maxTasks}, if the source can, and handles exceptions of the source. Does
     * not block if {@code maxTasks} is above 1: the tasks are reserved meanwhile, and other threads wait for them.
     */
    Claim claim(Worker worker, int maxTasks);

    /** Runs the claimed task and {@linkplain Worker#end() ends} it. */
    void perform(Worker worker);

    /** Returns the name of a thread between two tasks. */
    default String name() {
        return "";
    }

    /** Returns the name of a thread that runs the task with this index. */
    default String taskName(long index) {
        return "";
    }

    /** Returns how long the code that {@code worker} runs now is left alone after it has taken an interrupt; any thread may ask. */
    default long cleanupNanos(Worker worker, CrewSettings settings) {
        return settings.cleanUpNanos();
    }

    /** Creates a worker for one more thread. */
    Worker newWorker();

    /** Runs {@code loop} in the calling thread, with the scoped values of its tasks bound. */
    void bind(WorkerLoop loop);

    /** A thread could not be started. */
    void onThreadFailed(Throwable thrown);

    /**
     * The cancelled task with {@code epoch} has outlasted the grace period and {@linkplain Worker#isRunningCancelled still ran} just now.
     */
    void onStuck(Worker worker, long epoch, Thread thread, long lateNanos);
}

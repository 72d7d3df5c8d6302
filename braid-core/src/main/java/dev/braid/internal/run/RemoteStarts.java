package dev.braid.internal.run;

/**
 * Tracks whether the current task of a remote run has started. On the caller, the run's function only sends the task, so calling that
 * function starts nothing. The task has started once a member may have called the user's function, in any attempt.
 */
public final class RemoteStarts {

    private RemoteStarts() {}

    /** Records that task {@code index} has started. {@code attempt} is the calling thread's worker, which may belong to a hedge. */
    public static void record(TaskWorker attempt, long index) {
        attempt.taskWorker().attempt().startedRemotely = index;
    }

    /** Returns whether the task that has just finished on {@code worker} belongs to a remote run and has not started. */
    static boolean isMissing(TaskWorker worker, long index) {
        return worker.plan().attempts().isRemote() && worker.attempt().startedRemotely != index;
    }
}

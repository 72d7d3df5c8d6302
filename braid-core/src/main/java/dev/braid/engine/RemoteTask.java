package dev.braid.engine;

import dev.braid.internal.member.MemberTask;
import java.util.Optional;

/**
 * Describes a task that is running on a cluster member.
 *
 * @param run the name of the task's run
 * @param index the task's index within the run
 * @param attempt 1 for the first execution, and higher if the task is being rerun, for example because a member was lost or returned an
 *     unreadable result. An earlier execution may have completed all of the work, so a task with side effects should then check whether
 *     those effects have already been applied. Each {@linkplain dev.braid.Retry retry} is a new submission by the caller and starts again
 *     at 1
 */
public record RemoteTask(String run, long index, int attempt) {

    /**
     * Returns the current remote task, or an empty optional if the calling code is not running in one. The result is also empty in the
     * tasks of a local run that a remote task has started.
     */
    public static Optional<RemoteTask> current() {
        return MemberTask.CURRENT.isBound()
                ? Optional.of(MemberTask.CURRENT.get()).map(task -> new RemoteTask(task.label(), task.index(), task.attempt()))
                : Optional.empty();
    }
}

package dev.braid.engine;

import dev.braid.internal.member.MemberTask;
import java.util.Optional;

/**
 * A task as the member sees it that runs it.
 *
 * @param run the name of its run
 * @param index its index among the tasks of that run
 * @param attempt 1, or more if other members were lost while they had this task, or their result was unreadable. Such a member may have
 *     done all of the task's work, so a task that changes something can look here whether it was done before. A {@linkplain dev.braid.Retry
 *     retry} is another attempt at the caller, and begins at 1 again
 */
public record RemoteTask(String run, long index, int attempt) {

    /**
     * Returns the task that the calling code belongs to. Empty if that is none, or was not sent by another machine, such as a task of a run
     * that this one has started at its member.
     */
    public static Optional<RemoteTask> current() {
        return MemberTask.CURRENT.isBound()
                ? Optional.of(MemberTask.CURRENT.get()).map(task -> new RemoteTask(task.label(), task.index(), task.attempt()))
                : Optional.empty();
    }
}

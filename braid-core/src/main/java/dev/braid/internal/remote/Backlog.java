package dev.braid.internal.remote;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A queue of tasks that are waiting for a member. All the tasks belong to one run and have the same constraints. If the first task cannot
 * be placed, neither can the others, so the cost of finding a member does not grow with the number of waiting tasks. Used under the lock of
 * the {@link Cluster}.
 */
final class Backlog implements SentReservation.Claimant {

    /**
     * All the properties that determine where a task may run.
     *
     * @param target the owner of the task's key, if the task waits for that member only
     * @param type the class of the task's element, if the class affects placement
     * @param sibling the member that is running the other attempt of a hedged task
     * @param losses null unless the task is {@linkplain PoisonTaskDetector suspected} of crashing members
     */
    record Constraints(
            RemoteRun run,
            @Nullable String owner,
            @Nullable MemberLink target,
            @Nullable Class<?> type,
            @Nullable MemberLink sibling,
            Set<String> avoided,
            int retriesLeft,
            Set<MemberLink> refusing,
            PoisonTaskDetector.@Nullable Losses losses) {

        static Constraints of(SentTask task, @Nullable MemberLink target) {
            Class<?> type = task.run.hasDoubts() && task.heedsDoubts() ? task.type : null;
            Set<MemberLink> refusing = Set.copyOf(task.refusals.keySet());
            PoisonTaskDetector.Losses losses = task.isSuspect() ? task.losses : null;
            return new Constraints(
                    task.run, task.owner, target, type, task.siblingLink(), task.avoided, task.retry.retriesLeft(), refusing, losses);
        }
    }

    final Constraints constraints;
    final SequencedSet<SentTask> tasks = new LinkedHashSet<>();

    /** The best fit that any member offered for these tasks when the members were last compared. */
    Fit fit = Fit.NONE;

    /** Manages the resource reservations for these tasks; null until the tasks have to wait for resources. */
    @Nullable ResourceSearch search;

    private final PoisonTaskDetector suspects;

    Backlog(Constraints constraints, PoisonTaskDetector suspects) {
        this.constraints = constraints;
        this.suspects = suspects;
    }

    /** Returns whether the member is among the best fits for the first task and has capacity for that task. */
    boolean accepts(MemberLink link) {
        SentTask first = tasks.getFirst();
        return fit.isAvailableAt(link, first) && suspects.admits(link, first);
    }
}

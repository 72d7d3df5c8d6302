package dev.braid.internal.remote;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tasks of one run that wait for a member and have the same constraints. If the first cannot be placed, none can, so the cost of looking
 * for a member does not grow with the number of waiting tasks. Used under the lock of the {@link Cluster}.
 */
final class Backlog implements SentReservation.Claimant {

    /**
     * Everything about a task that decides where it may run.
     *
     * @param target the owner of its key, if the task waits for that member only
     * @param type the class of its element, if that matters
     * @param sibling the member with the other attempt of a hedged task
     * @param losses null unless the task is a suspect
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
            Suspects.@Nullable Losses losses) {

        static Constraints of(SentTask task, @Nullable MemberLink target) {
            Class<?> type = task.run.hasDoubts() && task.heedsDoubts() ? task.type : null;
            Set<MemberLink> refusing = Set.copyOf(task.refusals.keySet());
            Suspects.Losses losses = task.isSuspect() ? task.losses : null;
            return new Constraints(
                    task.run, task.owner, target, type, task.siblingLink(), task.avoided, task.retry.retriesLeft(), refusing, losses);
        }
    }

    final Constraints constraints;
    final SequencedSet<SentTask> tasks = new LinkedHashSet<>();

    /** The best fit of any member when they were last compared. */
    Fit fit = Fit.NONE;

    /** The reservations, once tasks wait for resources. */
    @Nullable ResourceSearch search;

    private final Suspects suspects;

    Backlog(Constraints constraints, Suspects suspects) {
        this.constraints = constraints;
        this.suspects = suspects;
    }

    /** Returns whether the member fits best, and has room for the first task. */
    boolean accepts(MemberLink link) {
        SentTask first = tasks.getFirst();
        return fit.isAvailableAt(link, first) && suspects.admits(link, first);
    }
}

package dev.braid.internal.remote;

import dev.braid.internal.remote.SentTask.Result;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies <em>poison tasks</em>, which crash every member that runs them. Such tasks must be distinguished from the innocent tasks that
 * are lost in the same crashes. Shared by all runs of a {@link Cluster}, and used under the cluster's lock.
 *
 * <p>A task becomes a suspect the second time that a member is lost while running the task. At first a member runs one suspect at a time.
 * That limit increases by one for each suspect that has finished anywhere, so the cluster returns to full speed exponentially. Losing a
 * member that was running several suspects proves nothing, so the ramp-up starts over for those tasks.
 *
 * <p>A task is abandoned only if it was the lost member's only suspect, and only if that is unlikely to be a coincidence: either few
 * suspects are left, or the task was also the only suspect in its previous loss. If the same member was lost each time, that member is the
 * likelier cause, so the task gets a chance elsewhere.
 *
 * <p>Each further chance may cost a member. A task therefore gets no further chance after {@link #MAX_LOSSES} losses. Nor does a task get a
 * further chance in a cluster that does not replace lost members, because a few poison tasks could crash every member. In such a cluster,
 * suspects run one at a time, unless only one member is left anyway.
 */
final class PoisonTaskDetector {

    private static final int SUSPECT_LOSSES = 2;
    private static final int MAX_LOSSES = 6;

    /** With this many suspects or fewer, running them one at a time is cheap, and each of them may well be a poison task. */
    private static final int FEW = 4;

    /** How long a suspect waits for a different member, if the same member was lost each time the task ran. */
    private static final long AVOID_NANOS = 1_000_000_000;

    /**
     * The members that were lost while running a particular task.
     *
     * @param wasAlone whether the task was the only suspect in the last loss
     * @param generation the {@linkplain Membership#generation generation} of the members at the first loss
     * @param finished how many suspects had finished before the last loss
     * @param time when the last loss happened
     */
    record Losses(List<String> members, boolean wasAlone, long generation, long finished, long time) {

        static final Losses NONE = new Losses(List.of(), false, 0, 0, 0);

        boolean makeSuspect() {
            return members.size() >= SUSPECT_LOSSES;
        }

        /**
         * Returns whether enough members were lost to suggest a poison task. This can be true even for a task that was never abandoned, if
         * the last member was lost before the task could be singled out.
         */
        boolean suggestPoison() {
            return members.size() > SUSPECT_LOSSES;
        }

        private boolean areAtOneMember() {
            return Collections.frequency(members, members.getFirst()) == members.size();
        }
    }

    private final Membership members;
    private final AwakeClock clock;
    private final Set<SentTask> unfinished = new HashSet<>();
    private long finished;

    PoisonTaskDetector(Membership members, AwakeClock clock) {
        this.members = members;
        this.clock = clock;
    }

    /** Returns whether a task may run alongside the suspected poison tasks that are already on the member. */
    boolean admits(MemberLink link, SentTask task) {
        if (!task.isSuspect()) {
            return true;
        }
        List<SentTask> others = link.suspects();
        return others.isEmpty()
                || (others.size() <= finished - task.losses.finished && !runsAlone(task) && others.stream().noneMatch(this::runsAlone));
    }

    /**
     * Returns the member that a task should avoid for now, provided that other members exist. Returns null if there is no member to avoid.
     */
    @Nullable String avoidedBy(SentTask task) {
        Losses losses = task.losses;
        boolean avoids = task.isSuspect() && (losses.wasAlone || (losses.areAtOneMember() && clock.now() - losses.time < AVOID_NANOS));
        return avoids ? losses.members.getLast() : null;
    }

    /** Records the loss of a member that may have started {@code tasks}. Returns the task to abandon, if any. */
    @Nullable SentTask onLost(MemberLink link, List<SentTask> tasks) {
        List<SentTask> suspects = tasks.stream().filter(SentTask::isSuspect).toList();
        SentTask alone = suspects.size() == 1 ? suspects.getFirst() : null;
        boolean isPoison = alone != null && isPoison(alone, link);
        long now = clock.now();
        for (SentTask task : tasks) {
            List<String> lost = Stream.concat(task.losses.members.stream(), Stream.of(link.member)).toList();
            task.losses = new Losses(lost, task == alone, lost.size() == 1 ? members.generation() : task.losses.generation, finished, now);
            if (task.isSuspect()) {
                unfinished.add(task);
            }
        }
        return isPoison ? alone : null;
    }

    /** Records that a task has completed. Returns whether other suspects may start now. */
    boolean onCompleted(SentTask task, Result result) {
        if (!task.isSuspect()) {
            return false;
        }
        unfinished.remove(task);
        finished += result instanceof Result.Ended && !task.cancelled ? 1 : 0;
        return true;
    }

    private boolean runsAlone(SentTask task) {
        long suspectsAtLoss = unfinished.size() + finished - task.losses.finished;
        return isOnLastChance(task) || suspectsAtLoss <= FEW || (isShrinking(task) && task.run.memberCount() > 1);
    }

    private boolean isPoison(SentTask task, MemberLink lost) {
        boolean isMemberToBlame = task.run.memberCount() > 0 && task.losses.members.stream().allMatch(lost.member::equals);
        return isOnLastChance(task) || (unfinished.size() <= FEW && !isMemberToBlame) || isShrinking(task);
    }

    private static boolean isOnLastChance(SentTask task) {
        return task.losses.wasAlone || task.losses.members.size() >= MAX_LOSSES - 1;
    }

    private boolean isShrinking(SentTask task) {
        return !members.hasGainedMemberSince(task.losses.generation);
    }
}

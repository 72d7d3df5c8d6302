package dev.braid.internal.remote;

/**
 * How well a member suits a task, from best to worst. A task waits for a slot on one of the best-fitting members instead of running on a
 * member with a worse fit.
 */
enum Fit {

    /** The member owns the task's data. */
    OWNER,
    GOOD,

    /** The member is running the other attempt of a hedged task. */
    RUNS_SIBLING,

    /**
     * The task has failed on the member, or the member was lost while running the task; see {@link RetryPlacement} and
     * {@link PoisonTaskDetector}.
     */
    TRIED,

    /** The member is not responding, and may be lost. */
    SILENT,

    /**
     * The member could not deserialize an element of the same class, or the caller could not deserialize the result for such an element.
     */
    DOUBTFUL,

    /** Far more tasks fail on this member than on the others; see {@link OutlierDetector}. */
    RESTING,
    NONE;

    static Fit of(MemberLink link, SentTask task) {
        if (!link.serves(task.run) || task.refusals.containsKey(link)) {
            return NONE;
        }
        boolean isOwner = link.member.equals(task.owner);
        if (!isOwner && task.run.outliers.isResting(link, task)) {
            return RESTING;
        }
        if (task.heedsDoubts() && task.run.doubts(link, task)) {
            return DOUBTFUL;
        }
        if (link.connection.isMissingResponse()) {
            return SILENT;
        }
        if (!isOwner && task.avoided.contains(link.member)) {
            return TRIED;
        }
        if (task.siblingLink() == link) {
            return RUNS_SIBLING;
        }
        return isOwner ? OWNER : GOOD;
    }

    boolean isBetterThan(Fit other) {
        return compareTo(other) < 0;
    }

    /** Returns whether the member has capacity for the task and offers this fit or a better one. */
    boolean isAvailableAt(MemberLink link, SentTask task) {
        return this != NONE && link.hasRoomFor(task) && !isBetterThan(of(link, task));
    }
}

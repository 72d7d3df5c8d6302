package dev.braid.internal.remote;

import dev.braid.internal.attempt.RetryLayer;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.TriedMembers;
import java.util.Set;

/**
 * Decides how long a retry waits for a member on which the task has not yet run.
 *
 * <p>The retry waits indefinitely if the task needs all its remaining attempts to run once on each untried member. Otherwise it waits
 * only as long as another failed attempt and its backoff would take, so that retries do not all queue for a small or slow member. Not
 * waiting at all would waste the spare attempts, because the member on which the task has just failed is usually the only one with a free
 * slot.
 *
 * @param tried the members on which earlier attempts failed
 * @param retriesLeft how many attempts may follow this one; -1 if this attempt is not a retry
 * @param since when this attempt started, on the host's clock
 */
record RetryPlacement(Set<String> tried, int retriesLeft, long since, long backoffNanos) {

    static final RetryPlacement FIRST_ATTEMPT = new RetryPlacement(Set.of(), -1, 0, 0);

    /** The minimum wait, which is long enough for a busy member to report its free slots. */
    private static final long MIN_WAIT_NANOS = 20_000_000;

    /** The wait that applies until a task duration has been measured. */
    private static final long DEFAULT_WAIT_NANOS = 1_000_000_000;

    /** Returns the placement for a task's current attempt. The task must have a retry policy. */
    static RetryPlacement of(TaskWorker retried) {
        TriedMembers tried = retried.attempt().triedMembers();
        if (tried.names().isEmpty()) {
            return FIRST_ATTEMPT;
        }
        long now = CurrentContext.host().nanoTime();
        return new RetryPlacement(tried.names(), RetryLayer.retriesLeft(retried), now, now - tried.failedAt());
    }

    boolean isRetry() {
        return !tried.isEmpty();
    }

    /** Returns the members that the attempt should avoid for now if other members exist. Called under the lock of the {@link Cluster}. */
    Set<String> avoided(RemoteRun run, Membership members, AwakeClock clock) {
        if (!isRetry()) {
            return tried;
        }
        long patience = Math.max(MIN_WAIT_NANOS, run.capacity.typicalNanosOr(DEFAULT_WAIT_NANOS)) + backoffNanos;
        if (clock.hostTime() - since < patience) {
            return tried;
        }
        long present = tried.stream().map(members::get).filter(link -> link != null && link.serves(run)).count();
        return retriesLeft < run.memberCount() + members.newcomers().size() - present ? tried : Set.of();
    }
}

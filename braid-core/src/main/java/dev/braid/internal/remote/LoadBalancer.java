package dev.braid.internal.remote;

import dev.braid.internal.host.Host;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a member for a task using the "power of two choices" technique (Mitzenmacher, 2001). Used under the lock of the {@link Cluster}.
 *
 * <p>The first candidate is the member with the least load from this caller. The caller knows its own load exactly, so a lone caller
 * spreads its tasks evenly and finds the last free slot. The second candidate is random, and wins if it is less busy once the reported load
 * from other callers is included. Always taking the lowest reported load would be worse: reports lag, so all callers would rush to one
 * member.
 *
 * <p>The scans stop at the first good member, which is normally the first in the group.
 */
final class LoadBalancer {

    /**
     * A less loaded member is passed over if its failure rate exceeds the other candidate's by more than this margin. This is needed
     * because a member that fails fast looks idle to every caller.
     */
    private static final double FAILURE_MARGIN = 0.1;

    /**
     * How many members without a free slot are considered when a task is sent in advance. The remaining members are considered when they
     * next respond.
     */
    private static final int MAX_FULL_CANDIDATES = 16;

    /** The maximum batch size. It limits the load imbalance if the tasks in a batch turn out to be slow. */
    private static final int MAX_BATCH = 8;

    private final Host host;

    LoadBalancer(Host host) {
        this.host = host;
    }

    /** Returns the best fit that any member offers for the task. Used for tasks that are not bound to the owner of their key. */
    static Fit bestFit(SentTask task) {
        Fit best = Fit.NONE;
        for (MemberLink link : task.run.group.byLoad()) {
            Fit fit = Fit.of(link, task);
            if (fit == Fit.GOOD) {
                return fit;
            }
            best = fit.isBetterThan(best) ? fit : best;
        }
        return best;
    }

    /** Returns one of the best-fitting members that has capacity for the task; null if there is none. */
    @Nullable MemberLink chooseBestFit(SentTask task) {
        Fit best = bestFit(task);
        return choose(task.run, link -> best.isAvailableAt(link, task));
    }

    /** Returns an eligible member, preferably one on which the run has a free slot; null if none is eligible. */
    @Nullable MemberLink choose(RemoteRun run, Predicate<MemberLink> isEligible) {
        MemberLink last = run.lastLink;
        if (last != null && isWorthBatching(last, run) && run.group.slotsOf(last) > 0 && isEligible.test(last)) {
            return last;
        }
        MemberLink first = leastLoaded(run, isEligible);
        if (first == null || first.connection.otherTasks() == 0) {
            return first;
        }
        MemberLink second = run.group.draw(host.random());
        boolean failsMore = run.outliers.failureRate(second) > run.outliers.failureRate(first) + FAILURE_MARGIN;
        if (second.totalLoad() >= first.totalLoad() || failsMore || second.isFull(run) || !isEligible.test(second)) {
            return first;
        }
        run.group.endTurn(first);
        return second;
    }

    /** Returns a random {@linkplain MemberGroup#at position} in a group. */
    int randomPosition() {
        return host.random().nextInt();
    }

    /**
     * Returns whether a task is so short that it should join the request that is about to be sent to {@code link}. In a large cluster, each
     * task would otherwise need its own request.
     */
    private static boolean isWorthBatching(MemberLink link, RemoteRun run) {
        int unsent = link.connection.unsent();
        return run.capacity.areTasksTrivial() && !run.needsResources() && unsent > 0 && unsent < MAX_BATCH;
    }

    /**
     * Returns the least loaded eligible member, preferring members on which the run has a free slot. Slots are counted per run, so a busier
     * member may be the one with a free slot.
     */
    private static @Nullable MemberLink leastLoaded(RemoteRun run, Predicate<MemberLink> isEligible) {
        int withFreeSlot = run.group.size() - run.full.size(); // counts only the members that the scan has not visited yet
        int candidates = 0;
        MemberLink fallback = null;
        for (MemberLink link : run.group.byLoad()) {
            if (!link.isFull(run)) {
                if (isEligible.test(link)) {
                    return link;
                }
                withFreeSlot--;
            } else if (fallback == null && isEligible.test(link)) {
                fallback = link;
            }
            if (withFreeSlot <= 0 && (fallback != null || ++candidates > MAX_FULL_CANDIDATES)) {
                break;
            }
        }
        return fallback;
    }
}

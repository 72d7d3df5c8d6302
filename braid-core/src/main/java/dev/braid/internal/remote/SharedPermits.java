package dev.braid.internal.remote;

import dev.braid.internal.wire.Need;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Manages permits for concurrency limits that several callers share. Each limit is enforced by one member, its <em>keeper</em>, which is
 * chosen by hashing the limit's name. Before being placed on a member, a task reserves a permit on the keeper. The permit is held until the
 * task finishes. Guarded by the {@link Cluster}.
 *
 * <p>When members join or leave, a limit may move to a new keeper. Running tasks then report their permits to the new keeper, and new tasks
 * wait for {@link #HANDOVER_NANOS}, so that other callers can report their permits too. A running task also retains its permit on the
 * previous keeper, which would otherwise grant that permit to a caller that has not noticed the change yet.
 */
final class SharedPermits {

    private static final long HANDOVER_NANOS = 1_000_000_000;

    private final Membership members;
    private final AwakeClock clock;
    private final Map<SentTask, SentReservation> permits = new LinkedHashMap<>();
    private final Map<SentTask, SentReservation> previousPermits = new HashMap<>();
    private List<MemberLink> keepers = List.of(); // the members eligible to enforce a limit, as of the last update
    private long keepersVersion; // the membership version at the last update
    private final Map<Need, Optional<MemberLink>> keeperByLimit = new WeakHashMap<>(); // cached, because finding a keeper scans all members
    private final Deque<FormerKeepers> former = new ArrayDeque<>();

    /** The members that were eligible to enforce limits before a membership change, and the time at which the handover period ends. */
    private record FormerKeepers(List<MemberLink> links, long until) {}

    SharedPermits(Membership members, AwakeClock clock) {
        this.members = members;
        this.clock = clock;
    }

    /** Returns true if the task holds its permit or needs none. Otherwise requests the permit if possible, and returns false. */
    boolean acquire(SentTask task, ClusterSideEffects changes) {
        Need limit = task.run.options.sharedLimit();
        if (limit == null) {
            return true;
        }
        updateKeepers();
        MemberLink keeper = keeperByLimit.computeIfAbsent(limit, _ -> Optional.ofNullable(keeperOf(limit, keepers))).orElse(null);
        if (keeper == null || !keeper.isUsable()) {
            return false;
        }
        SentReservation permit = permits.get(task);
        if (permit != null && permit.link == keeper && permit.isLive()) {
            return permit.isGranted;
        }
        if (permit != null && task.link != null) {
            release(previousPermits.put(task, permit), changes);
        } else {
            release(task, changes);
        }
        if (task.link != null || former.stream().allMatch(earlier -> keeperOf(limit, earlier.links) == keeper)) {
            permits.put(task, keeper.reservePermit(limit, task));
            changes.markRequestDue(keeper);
        }
        return false;
    }

    private static @Nullable MemberLink keeperOf(Need limit, List<MemberLink> candidates) {
        return Rendezvous.choose(limit.name(), candidates, link -> link.member).orElse(null);
    }

    /**
     * Updates the list of members that are eligible to enforce limits. A member that has not responded to this caller yet is included,
     * because other callers are already using that member.
     */
    private void updateKeepers() {
        long now = clock.now();
        former.removeIf(earlier -> earlier.until <= now);
        if (keepersVersion == members.version()) {
            return;
        }
        keepersVersion = members.version();
        keeperByLimit.clear();
        List<MemberLink> current =
                members.links().stream().filter(link -> link.isUsable() || (link.isUnknown() && !link.hasFailed)).toList();
        if (!keepers.isEmpty() && !keepers.equals(current)) {
            former.add(new FormerKeepers(keepers, now + HANDOVER_NANOS));
        }
        keepers = current;
    }

    /** Moves the permits of running tasks to the members that now enforce their limits. */
    void migratePermits(ClusterSideEffects changes) {
        permits.keySet().stream().filter(task -> task.link != null).toList().forEach(task -> acquire(task, changes));
    }

    void release(SentTask task, ClusterSideEffects changes) {
        if (!permits.isEmpty()) {
            release(permits.remove(task), changes);
            release(previousPermits.remove(task), changes);
        }
    }

    private static void release(@Nullable SentReservation permit, ClusterSideEffects changes) {
        if (permit != null) {
            permit.release(changes);
        }
    }
}

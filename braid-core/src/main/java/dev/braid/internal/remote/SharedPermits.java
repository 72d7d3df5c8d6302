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
 * The permits of limits that several callers share. One member keeps each limit, found by its name, and a task has a reservation there from
 * before it is placed until it has ended. Guarded by the {@link Cluster}.
 *
 * <p>When members come or go, a limit may get another keeper. Running tasks then report their permits to it, and new tasks wait for {@link
 * #HANDOVER_NANOS}, so that other callers can report theirs too. A running task also keeps its permit at the previous keeper, which
 * would otherwise grant it to a caller that has not noticed the change yet.
 */
final class SharedPermits {

    private static final long HANDOVER_NANOS = 1_000_000_000;

    private final Membership members;
    private final AwakeClock clock;
    private final Map<SentTask, SentReservation> permits = new LinkedHashMap<>();
    private final Map<SentTask, SentReservation> previousPermits = new HashMap<>();
    private List<MemberLink> keepers = List.of(); // the members that may keep a limit, when last looked at
    private long keepersVersion; // the version of the membership at that time
    private final Map<Need, Optional<MemberLink>> keeperByLimit = new WeakHashMap<>(); // a cache: finding a keeper scans all members
    private final Deque<FormerKeepers> former = new ArrayDeque<>();

    /** The members that could keep a limit until a change, and the end of the handover from them. */
    private record FormerKeepers(List<MemberLink> links, long until) {}

    SharedPermits(Membership members, AwakeClock clock) {
        this.members = members;
        this.clock = clock;
    }

    /** Returns whether a task has its permit, or needs none; asks for it otherwise. */
    boolean acquire(SentTask task, Changes changes) {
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
            changes.touch(keeper);
        }
        return false;
    }

    private static @Nullable MemberLink keeperOf(Need limit, List<MemberLink> candidates) {
        return Rendezvous.choose(limit.name(), candidates, link -> link.member).orElse(null);
    }

    /** A member that has not answered yet counts, because other callers use it. */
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

    /** Moves the permits of running tasks to the keepers of now. */
    void follow(Changes changes) {
        permits.keySet().stream().filter(task -> task.link != null).toList().forEach(task -> acquire(task, changes));
    }

    void release(SentTask task, Changes changes) {
        if (!permits.isEmpty()) {
            release(permits.remove(task), changes);
            release(previousPermits.remove(task), changes);
        }
    }

    private static void release(@Nullable SentReservation permit, Changes changes) {
        if (permit != null) {
            permit.release(changes);
        }
    }
}

package dev.braid.internal.remote;

import dev.braid.internal.wire.Need;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The permits of limits that several callers share. One member keeps each limit, found by its name, and a task has a reservation there from
 * before it is placed until it has ended. Guarded by the {@link Cluster}.
 *
 * <p>When members come or go, a limit may get another keeper. Running tasks then report their permits to it, and new tasks wait for {@link
 * #HANDOVER_NANOS}, so that those of other callers have done so too.
 */
final class SharedPermits {

    private static final long HANDOVER_NANOS = 1_000_000_000;

    private final Collection<MemberLink> links;
    private final AwakeClock clock;
    private final Map<SentTask, Reservation> permits = new LinkedHashMap<>();
    private List<MemberLink> keepers = List.of(); // the members that may keep a limit, when last looked at
    private long handedOverAt;

    SharedPermits(Collection<MemberLink> links, AwakeClock clock) {
        this.links = links;
        this.clock = clock;
    }

    /** Returns whether a task has its permit, or needs none; asks for it otherwise. */
    boolean acquire(SentTask task, Changes changes) {
        Need limit = task.run.options.sharedLimit();
        if (limit == null) {
            return true;
        }
        MemberLink keeper = Rendezvous.choose(limit.name(), keepers(), link -> link.member).orElse(null);
        if (keeper == null || !keeper.isUsable()) {
            return false;
        }
        Reservation permit = permits.get(task);
        if (permit != null && keeper.has(permit)) {
            return permit.isGranted;
        }
        release(task, changes);
        if (task.link != null || clock.now() >= handedOverAt) {
            permits.put(task, keeper.reservePermit(limit, task));
            changes.touch(keeper);
        }
        return false;
    }

    /** A member that has not answered yet counts, because other callers use it. */
    private List<MemberLink> keepers() {
        List<MemberLink> now = links.stream().filter(link -> link.isUsable() || (link.isUnknown() && !link.hasFailed)).toList();
        if (!keepers.isEmpty() && !keepers.equals(now)) {
            handedOverAt = clock.now() + HANDOVER_NANOS;
        }
        keepers = now;
        return now;
    }

    /** Moves the permits of running tasks to the keepers of now. */
    void follow(Changes changes) {
        permits.keySet().stream().filter(task -> task.link != null).toList().forEach(task -> acquire(task, changes));
    }

    void release(SentTask task, Changes changes) {
        Reservation permit = permits.isEmpty() ? null : permits.remove(task);
        if (permit != null && permit.link.release(permit)) {
            changes.touch(permit.link);
        }
    }
}

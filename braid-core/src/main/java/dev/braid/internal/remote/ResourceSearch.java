package dev.braid.internal.remote;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * Finds resources for the tasks of a {@link Backlog} by placing reservations on members. Used under the lock of the {@link Cluster}.
 *
 * <p>A <em>queued</em> reservation is guaranteed to be granted, but it blocks smaller reservations in the meantime and so leaves resources
 * idle. Each waiting task therefore gets only one queued reservation. <em>Standby</em> reservations block nothing, and pick up resources
 * that become free sooner on other members. A backlog has at most one reservation on each member, so runs take turns.
 *
 * <p>A queued reservation may be stuck behind a very long task. If nothing is granted for {@link #PATIENCE_NANOS}, an extra reservation is
 * queued. The extra reservation moves to another member each time the total wait doubles.
 */
final class ResourceSearch {

    private static final int MAX_STANDBY = 15;

    /** How many standby reservations move to other members on each tick, if there are too many members to ask all at once. */
    private static final int ROTATION = 4;

    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final Backlog backlog;
    private final RemoteRun run;
    private final LoadBalancer balancer;
    private final AwakeClock clock;
    private final SequencedMap<MemberLink, SentReservation> queued = new LinkedHashMap<>();
    private final SequencedMap<MemberLink, SentReservation> standby = new LinkedHashMap<>();
    private int cursor; // the index in the member group at which the scan for standby reservations resumes
    private int unsuitable; // how many members were found unsuitable since the last prune(); avoids repeating the scan
    private long lastGrant;
    private long patienceNanos = PATIENCE_NANOS;

    ResourceSearch(Backlog backlog, LoadBalancer balancer, AwakeClock clock) {
        this.backlog = backlog;
        this.run = backlog.constraints.run();
        this.balancer = balancer;
        this.clock = clock;
        this.cursor = balancer.randomPosition();
        this.lastGrant = clock.now();
    }

    /** Adds or releases reservations to match the number of waiting tasks. */
    void adjust(ClusterSideEffects changes) {
        MemberLink target = backlog.constraints.target();
        if (target != null) {
            if (canQueueAt(target)) {
                queueAt(target, changes);
            }
            return;
        }
        int wanted = backlog.tasks.size() + (patienceNanos > PATIENCE_NANOS ? 1 : 0);
        while (queued.size() > wanted) {
            queued.pollLastEntry().getValue().release(changes);
        }
        while (queued.size() < Math.min(wanted, candidates())) {
            MemberLink link = balancer.choose(run, this::canQueueAt);
            if (link == null) {
                unsuitable += candidates() - queued.size();
                return;
            }
            queueAt(link, changes);
        }
        // The scan is bounded, because nearly all members may have a reservation already. The next call resumes the scan.
        for (int left = Math.min(run.group.size(), 2 * MAX_STANDBY); left > 0 && standby.size() < MAX_STANDBY && unasked() > 0; left--) {
            MemberLink link = run.group.at(cursor++);
            if (canQueueAt(link) && !standby.containsKey(link)) {
                standby.put(link, link.reserveStandby(backlog));
                changes.markRequestDue(link);
            }
        }
    }

    /** Hands a granted reservation over to the caller of this method. */
    void take(SentReservation granted) {
        queued.remove(granted.link);
        standby.remove(granted.link);
        lastGrant = clock.now();
        patienceNanos = PATIENCE_NANOS;
    }

    /** Drops the reservations that have expired, or whose member no longer suits the tasks. */
    void prune(ClusterSideEffects changes) {
        unsuitable = 0;
        releaseIf(reservation -> !reservation.isLive() || !backlog.accepts(reservation.link), changes);
    }

    /** Releases the reservations that should move to other members; {@link #adjust} replaces them. */
    void rotate(ClusterSideEffects changes) {
        for (int left = Math.min(ROTATION, standby.size() == MAX_STANDBY ? unasked() : 0); left > 0; left--) {
            standby.pollFirstEntry().getValue().release(changes);
        }
        if (clock.now() - lastGrant >= patienceNanos) {
            patienceNanos *= 2;
            if (queued.size() > backlog.tasks.size()) {
                queued.pollLastEntry().getValue().release(changes);
            }
        }
    }

    void close(ClusterSideEffects changes) {
        releaseIf(_ -> true, changes);
    }

    private boolean canQueueAt(MemberLink link) {
        return !queued.containsKey(link) && backlog.accepts(link);
    }

    private void queueAt(MemberLink link, ClusterSideEffects changes) {
        SentReservation replaced = standby.remove(link);
        if (replaced != null) {
            replaced.release(changes);
        }
        queued.put(link, link.reserveResources(backlog));
        changes.markRequestDue(link);
    }

    private int candidates() {
        return run.group.size() - run.full.size() - unsuitable;
    }

    private int unasked() {
        return Math.max(0, candidates() - queued.size() - standby.size());
    }

    private void releaseIf(Predicate<SentReservation> isUnwanted, ClusterSideEffects changes) {
        for (Map<MemberLink, SentReservation> reservations : List.of(queued, standby)) {
            for (SentReservation unwanted : reservations.values().stream().filter(isUnwanted).toList()) {
                reservations.remove(unwanted.link);
                unwanted.release(changes);
            }
        }
    }
}

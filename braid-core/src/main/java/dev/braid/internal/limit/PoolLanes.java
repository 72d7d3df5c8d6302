package dev.braid.internal.limit;

import dev.braid.internal.host.IntrusiveHeap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prevents attempts that are delayed by another limit from blocking a pool's other users. Guarded by its pool.
 *
 * <p>An attempt <em>yields</em> its permits while it waits for another limit. The permits are then available to all attempts except those
 * that would end up waiting for the same limit. Such attempts wait in a side queue called a <em>lane</em>, and other attempts overtake
 * them. A lane queues or rejects attempts as if the yielded permits were still held. Without lanes, a whole backlog would move to the other
 * limit's queue, and would escape the pool's queue bound.
 *
 * <p>Yielded permits are counted in two lanes: one for all attempts that need the awaited limit, and one for attempts with exactly the same
 * set of limits. A lane therefore holds back only attempts that could not start anyway, and cannot cause a deadlock. A waiter passes
 * through its lanes in order and never moves back, so it cannot starve between two lanes.
 */
final class PoolLanes {

    private final WaitLine main;

    /** A lane exists while it has yielded permits or waiters. */
    private final Map<Object, PoolLane> lanes = new HashMap<>(0);

    private final IntrusiveHeap<PoolLane> withWaiters = new IntrusiveHeap<>(PoolLane::precedes);

    private static final class PoolLane extends IntrusiveHeap.HeapNode {

        private final WaitLine line = new WaitLine();
        private long yielded;
        private long lastPosition;
        private @Nullable Long leaseEnd;

        /** Whether too few permits were available for the first waiter at the last check, and the lane has not changed since. */
        private boolean full;

        boolean precedes(PoolLane other) {
            return full == other.full ? WaitLine.firstOf(head(), other.head()) == head() : other.full;
        }

        QueueEntry head() {
            return Objects.requireNonNull(line.first());
        }

        boolean fits(QueueEntry entry, long permits) {
            return yielded == 0 || yielded + entry.cost <= permits;
        }
    }

    PoolLanes(WaitLine main) {
        this.main = main;
    }

    /**
     * Returns the keys of the lanes in {@code pool} that apply to an attempt with these limits. There is one lane for each later
     * limit. The attempt's first pool also has a lane for the whole set of limits.
     */
    static List<Object> keysAt(PermitPool pool, List<Object> limits) {
        List<Object> keys = new ArrayList<>(limits.subList(limits.indexOf(pool) + 1, limits.size()));
        if (limits.getFirst() == pool) {
            keys.add(limits);
        }
        return keys;
    }

    boolean isEmpty() {
        return lanes.isEmpty();
    }

    /**
     * Returns how many free permits are unavailable to a new attempt with these lanes. If any of the lanes has waiters, all permits are
     * unavailable.
     */
    long unavailableTo(List<Object> keys) {
        long maxYielded = 0;
        for (Object key : keys) {
            PoolLane lane = lanes.get(key);
            maxYielded = Math.max(maxYielded, lane == null ? 0 : lane.line.first() == null ? lane.yielded : Integer.MAX_VALUE);
        }
        return maxYielded;
    }

    /** Moves yielded permits between lanes. Allocates nothing if {@code to} is empty. */
    void moveYielded(long weight, List<Object> from, List<Object> to) {
        for (int i = 0; i < to.size(); i++) { // allocate first, so that the counts are unchanged if memory runs out
            withWaiters.reserve(lanes.size() + 1);
            lanes.computeIfAbsent(to.get(i), _ -> new PoolLane());
        }
        for (int i = 0; i < to.size(); i++) {
            update(to.get(i), weight);
        }
        for (int i = 0; i < from.size(); i++) {
            update(from.get(i), -weight);
        }
    }

    /** Extends the lease on yielded permits. Waiting attempts with these limits inherit the lease; see {@link JointAcquisition}. */
    void extendLease(List<Object> limits, long now, long nanos) {
        PoolLane lane = lanes.get(limits);
        if (lane != null) {
            lane.leaseEnd = now + Math.max(nanos, lane.leaseEnd == null ? 0 : lane.leaseEnd - now);
        }
    }

    void onResized() {
        List.copyOf(lanes.keySet()).forEach(key -> update(key, 0));
    }

    /** Must be called when {@code entry} has left its line, or has moved within the line. */
    void onMoved(QueueEntry entry) {
        if (entry.lane >= 0) {
            update(entry.laneKeys.get(entry.lane), 0);
        }
    }

    /** Returns the entry to serve next; null if all waiters are held back by yielded permits. Allocates nothing. */
    @Nullable QueueEntry first(int total, int held, long reserved) {
        QueueEntry inMain = main.first();
        while (inMain != null && tryMoveToNextLane(inMain, 0)) {
            inMain = main.first();
        }
        while (isOpen(0)) {
            PoolLane lane = withWaiters.get(0);
            QueueEntry head = lane.head();
            // While an attempt holds a lease and competitors are waiting, count only the free, unreserved permits. A second attempt that
            // queued behind the leaseholder would get no lease, so its batch would still lose the permits to a competitor.
            if (!lane.fits(head, inMain != null && reserved > 0 ? total - held - reserved : total)) {
                withWaiters.remove(lane);
                lane.full = true;
                withWaiters.add(lane);
            } else if (!tryMoveToNextLane(head, total)) {
                head.leaseEnd = lane.leaseEnd;
                // Held permits count against the lane only if no attempts outside the lane are competing for the pool. Competitors take
                // every free permit, so the lane would otherwise look full, and would lose its share of the other limit.
                return inMain != null || isOpen(1) || isOpen(2) || lane.fits(head, total - held) ? WaitLine.firstOf(head, inMain) : null;
            }
        }
        return inMain;
    }

    /** Returns a matching entry from the back of a line; null if there is none. */
    @Nullable QueueEntry last(Predicate<QueueEntry> condition) {
        QueueEntry found = main.last(condition);
        for (int i = withWaiters.size() - 1; i >= 0 && found == null; i--) {
            found = withWaiters.get(i).line.last(condition);
        }
        return found;
    }

    private boolean isOpen(int indexInHeap) {
        return indexInHeap < withWaiters.size() && !withWaiters.get(indexInHeap).full;
    }

    /**
     * Moves {@code entry} to the next lane in which it must wait, and returns false if there is none. The entry must wait in a lane if the
     * lane has waiters, or if the entry's cost plus the lane's yielded permits would exceed {@code permits}. The second rule applies to an
     * intermediate lane only if that lane has more yielded permits than the entry's final lane, so that the backlog of a single batch stays
     * together.
     */
    private boolean tryMoveToNextLane(QueueEntry entry, int permits) {
        for (int i = entry.lane + 1; i < entry.laneKeys.size(); i++) {
            PoolLane next = lanes.get(entry.laneKeys.get(i));
            PoolLane last = lanes.get(entry.laneKeys.getLast());
            boolean matters = next != null && (next == last || last == null || next.yielded > last.yielded);
            if (next != null && (next.line.first() != null || (matters && !next.fits(entry, permits)))) {
                withWaiters.remove(next);
                next.lastPosition = Math.max(next.lastPosition, entry.position);
                // An entry from another lane goes to the back, because inserting it in arrival order would require a linear search.
                entry.position = entry.lane < 0 ? entry.position : next.lastPosition;
                next.line.place(entry);
                onMoved(entry);
                entry.lane = i;
                onMoved(entry);
                return true;
            }
        }
        return false;
    }

    private void update(Object key, long change) {
        PoolLane lane = lanes.get(key);
        if (lane != null) {
            withWaiters.remove(lane);
            lane.yielded += change;
            lane.full = false;
            if (lane.line.first() != null) {
                withWaiters.add(lane);
            } else if (lane.yielded == 0) {
                lanes.remove(key);
            }
        }
    }
}

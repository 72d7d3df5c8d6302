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
 * Keeps the attempts that are delayed by another limit out of the way of a pool's other users. Guarded by its pool.
 *
 * <p>An attempt <em>yields</em> its permits while it waits for another limit. They are then free for everyone except the attempts that
 * would only follow it there. Those wait in a <em>lane</em>, where they queue and are rejected as if the permits were still held, and other
 * attempts pass them. Without lanes, a whole backlog would move to the other limit's queue, and would escape a bound on the pool's.
 *
 * <p>Yielded permits count in two lanes: one for all attempts that need the awaited limit, and one for those with exactly the same limits.
 * So a lane holds back only attempts that could not start anyway, and cannot cause a deadlock. A waiter goes through its lanes in order
 * and never back, so it cannot starve between two of them.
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

        /** Whether the first waiter was found not to fit, and the lane has not changed since. */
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

    /** Returns the lanes that an attempt with these limits goes through: one per later limit and, at its first pool, one for them all. */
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

    /** Returns how many free permits a new attempt with these lanes must leave alone: all of them, if one of its lanes has waiters. */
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
        for (int i = 0; i < to.size(); i++) { // first, so that nothing has been counted if memory runs out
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

    /** Passes a lease on to the waiting attempts with these limits. */
    void extendLease(List<Object> limits, long now, long nanos) {
        PoolLane lane = lanes.get(limits);
        if (lane != null) {
            lane.leaseEnd = now + Math.max(nanos, lane.leaseEnd == null ? 0 : lane.leaseEnd - now);
        }
    }

    void onResized() {
        List.copyOf(lanes.keySet()).forEach(key -> update(key, 0));
    }

    /** Must be called when {@code entry} has left its line, or has changed its place in it. */
    void onMoved(QueueEntry entry) {
        if (entry.lane >= 0) {
            update(entry.laneKeys.get(entry.lane), 0);
        }
    }

    /** Returns the entry to serve next; null if all that wait are held back by yielded permits. Allocates nothing. */
    @Nullable QueueEntry first(int total, int held, long reserved) {
        QueueEntry inMain = main.first();
        while (inMain != null && tryMoveToNextLane(inMain, 0)) {
            inMain = main.first();
        }
        while (isOpen(0)) {
            PoolLane lane = withWaiters.get(0);
            QueueEntry head = lane.head();
            // Behind an attempt with a lease, a second one would get none, and its batch would lose the permits to a competitor after all.
            if (!lane.fits(head, inMain != null && reserved > 0 ? total - held - reserved : total)) {
                withWaiters.remove(lane);
                lane.full = true;
                withWaiters.add(lane);
            } else if (!tryMoveToNextLane(head, total)) {
                head.leaseEnd = lane.leaseEnd;
                // Competitors take every free permit. If their permits counted too, the lane would lose its share of the other limit.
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
     * Moves {@code entry} to its next lane that has waiters, or in which it does not fit within {@code permits}. It skips a lane that is no
     * fuller than its last one, so that the backlog of a single batch stays together.
     */
    private boolean tryMoveToNextLane(QueueEntry entry, int permits) {
        for (int i = entry.lane + 1; i < entry.laneKeys.size(); i++) {
            PoolLane next = lanes.get(entry.laneKeys.get(i));
            PoolLane last = lanes.get(entry.laneKeys.getLast());
            boolean matters = next != null && (next == last || last == null || next.yielded > last.yielded);
            if (next != null && (next.line.first() != null || (matters && !next.fits(entry, permits)))) {
                withWaiters.remove(next);
                next.lastPosition = Math.max(next.lastPosition, entry.position);
                entry.position = entry.lane < 0 ? entry.position : next.lastPosition; // its place by age would take a linear search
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

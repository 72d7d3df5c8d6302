package dev.braid.internal.limit;

import dev.braid.internal.host.IntrusiveList;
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
 * need that limit too, and would only follow it there. Those wait in the <em>lane</em> for that limit, and other attempts pass them. So
 * they queue and are rejected as if the permits were still held. Without lanes, a whole backlog would move between two queues whenever the
 * bottleneck changed, and would escape a bound on the pool's queue.
 */
final class PoolLanes {

    private final WaitLine main;

    /** The keys come from {@link LimitSet#laneKeysAt}. A lane exists while it has yielded permits or waiters. */
    private final Map<Object, PoolLane> lanes = new HashMap<>(0);

    private final IntrusiveList<PoolLane> withWaiters = new IntrusiveList<>();

    private static final class PoolLane extends IntrusiveList.Node<PoolLane> {

        private final Object key;
        private final WaitLine line = new WaitLine();
        private long yielded;

        /** Whether the waiters differ in their other limits, so that the first may be held back by a lane that the next can ignore. */
        private boolean mixed;

        PoolLane(Object key) {
            this.key = key;
        }
    }

    PoolLanes(WaitLine main) {
        this.main = main;
    }

    boolean isEmpty() {
        return lanes.isEmpty();
    }

    /** Returns the permits that are yielded in these lanes. */
    long yielded(List<Object> keys) {
        long sum = 0;
        for (int i = 0; i < keys.size(); i++) {
            PoolLane lane = lanes.get(keys.get(i));
            sum += lane == null ? 0 : lane.yielded;
        }
        return sum;
    }

    boolean hasWaiters(List<Object> keys) {
        return keys.stream().map(lanes::get).anyMatch(lane -> lane != null && lane.line.first() != null);
    }

    void addYielded(Object key, long weight) {
        lanes.computeIfAbsent(key, PoolLane::new).yielded += weight;
    }

    void removeYielded(Object key, long weight) {
        PoolLane lane = Objects.requireNonNull(lanes.get(key));
        lane.yielded -= weight;
        removeIfUnused(lane);
    }

    /** Returns the entry to serve next; null if all that wait are held back by yielded permits. Allocates nothing. */
    @Nullable QueueEntry first(int free, int total) {
        if (lanes.isEmpty()) {
            return main.first();
        }
        moveToLanes(main);
        for (PoolLane lane = withWaiters.first(); lane != null; ) {
            if (lane.mixed) {
                moveToLanes(lane.line);
            }
            PoolLane next = withWaiters.next(lane);
            removeIfUnused(lane);
            lane = next;
        }
        // Competing users take every free permit. A lane would then get one attempt into the other limit's queue, and lose its share there.
        return firstWithin(free) == null ? null : firstWithin(total);
    }

    /** Returns a matching entry from the back of a line; null if there is none. */
    @Nullable QueueEntry last(Predicate<QueueEntry> condition) {
        QueueEntry found = main.last(condition);
        for (PoolLane lane = withWaiters.first(); lane != null && found == null; lane = withWaiters.next(lane)) {
            found = lane.line.last(condition);
        }
        return found;
    }

    /** Moves entries from the front of a line until the first one is where it belongs. */
    private void moveToLanes(WaitLine from) {
        for (QueueEntry entry = from.first(); entry != null; entry = from.first()) {
            PoolLane lane = busiestLane(entry.laneKeys);
            if (lane == null || lane.line == from) {
                return;
            }
            QueueEntry other = lane.line.first();
            if (other == null) {
                withWaiters.remove(lane);
                withWaiters.add(lane);
            }
            lane.mixed = other != null && (lane.mixed || !other.laneKeys.equals(entry.laneKeys));
            lane.line.place(entry);
        }
    }

    private @Nullable PoolLane busiestLane(List<Object> keys) {
        PoolLane busiest = null;
        for (int i = 0; i < keys.size(); i++) {
            PoolLane lane = lanes.get(keys.get(i));
            if (lane != null && (busiest == null || lane.yielded > busiest.yielded)) {
                busiest = lane;
            }
        }
        return busiest;
    }

    private @Nullable QueueEntry firstWithin(int permits) {
        QueueEntry first = main.first();
        for (PoolLane lane = withWaiters.first(); lane != null; lane = withWaiters.next(lane)) {
            QueueEntry head = Objects.requireNonNull(lane.line.first());
            if (fits(lane.yielded, head.cost, permits) && fits(yielded(head.laneKeys), head.cost, permits)) {
                first = WaitLine.firstOf(head, first);
            }
        }
        return first;
    }

    private static boolean fits(long yielded, long cost, int permits) {
        return yielded == 0 || yielded + cost <= permits;
    }

    private void removeIfUnused(PoolLane lane) {
        if (lane.line.first() == null) {
            withWaiters.remove(lane);
            if (lane.yielded == 0) {
                lanes.remove(lane.key);
            }
        }
    }
}

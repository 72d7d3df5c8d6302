package dev.braid.internal.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.context.ContextNode;
import dev.braid.test.internal.VirtualTimeHost;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolLanesTest {

    private final ContextNode context = new ContextNode(new VirtualTimeHost(0));
    private int lookups;

    /** Stands in for one host's rate limit, and counts how often the pool looks up that host's lane. */
    private final class HostKey {

        @Override
        public int hashCode() {
            lookups++;
            return System.identityHashCode(this);
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }
    }

    @Test
    void a_permit_operation_does_not_visit_the_lanes_of_other_keys() {
        assertThat(lookupsPerCall(10_000)).isPositive().isEqualTo(lookupsPerCall(10));
    }

    /**
     * Queues a waiter for each host. Returns the number of lane lookups needed to grant a permit to an unrelated user, and then to the last
     * host's waiter.
     */
    private int lookupsPerCall(int hosts) {
        var pool = new PermitPool(1);
        List<QueueEntry> backlog = new ArrayList<>();
        for (int i = 0; i < hosts; i++) {
            var entry = new QueueEntry(context, () -> "policy", 1);
            entry.laneKeys = List.of(new HostKey());
            pool.yieldPermits(1, List.of(), entry.laneKeys, 0);
            assertThat(pool.tryEnqueue(entry, Integer.MAX_VALUE)).isTrue();
            backlog.add(entry);
        }
        lookups = 0;

        assertThat(pool.tryTake(1, List.of())).isTrue();
        pool.yieldPermits(1, backlog.getLast().laneKeys, List.of(), 0);
        pool.release(1, AdaptiveLimit.CANCELLED);

        assertThat(backlog).filteredOn(entry -> entry.granted).containsExactly(backlog.getLast());
        return lookups;
    }
}

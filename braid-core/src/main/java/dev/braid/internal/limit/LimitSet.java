package dev.braid.internal.limit;

import java.util.ArrayList;
import java.util.List;

/** The pools and rates that an attempt needs, in the order in which it queues for them. */
public record LimitSet(List<PermitRequest> permits, List<RateRequest> rates) {

    /**
     * Creates a set from limits that are in creation order. A backlog builds up at the first pool, so pools that are used in several
     * combinations move to the end: a tenant's batch then waits at its own pool, not in front of other tenants at the shared one. If a
     * queue is bounded, the order also decides who is rejected, so it is kept.
     */
    public static LimitSet of(List<PermitRequest> permits, List<RateRequest> rates) {
        if (permits.size() < 2) {
            return new LimitSet(permits, rates);
        }
        long combination = 0;
        boolean bounded = false;
        for (PermitRequest request : permits) {
            combination = 1_000_003 * combination + request.pool().id();
            bounded |= request.isBounded();
        }
        List<PermitRequest> ordered = new ArrayList<>(permits.size());
        int exclusive = 0;
        for (PermitRequest request : permits) {
            ordered.add(request.pool().recordCombination(combination) && !bounded ? exclusive++ : ordered.size(), request);
        }
        return new LimitSet(ordered, rates);
    }

    /**
     * Returns the keys of the {@link PoolLanes} that may hold back an attempt at {@code pool}: the limits that it needs next, and the
     * {@link PermitPool#returnKey} of its pools. An attempt that has passed another pool may hold back others there. So of the next pools,
     * only newer ones count for it, which rules out a cycle.
     */
    List<Object> laneKeysAt(PermitPool pool) {
        boolean isFirst = permits.getFirst().pool() == pool;
        List<Object> keys = new ArrayList<>();
        for (int i = permits.size() - 1; permits.get(i).pool() != pool; i--) {
            if (isFirst || permits.get(i).pool().id() > pool.id()) {
                keys.add(permits.get(i).pool());
            }
        }
        rates.forEach(rate -> keys.add(rate.limiter()));
        for (PermitRequest other : permits) {
            if (other.pool() != pool) {
                keys.add(other.pool().returnKey());
            }
        }
        return keys;
    }
}

package dev.braid.internal.limit;

import java.util.ArrayList;
import java.util.List;

/** The pools and rates that an attempt needs, each in creation order. */
public record LimitSet(List<PermitRequest> permits, List<RateRequest> rates) {

    /**
     * Returns the pools in the order in which the next attempt queues for them. A backlog builds up at the first one, so pools that are
     * used in several combinations move to the end: a tenant's batch then waits at its own pool, not in front of other tenants at the
     * shared one. If a queue is bounded, the order also decides who is rejected, so it is kept.
     */
    List<PermitRequest> inQueueOrder() {
        if (permits.size() < 2) {
            return permits;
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
        return ordered;
    }
}

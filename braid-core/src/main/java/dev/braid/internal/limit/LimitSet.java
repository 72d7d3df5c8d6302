package dev.braid.internal.limit;

import java.util.ArrayList;
import java.util.List;

/** The pools and rates that an attempt needs, each in creation order. */
public record LimitSet(List<PermitRequest> permits, List<RateRequest> rates) {

    /** Returns a set whose cost functions are {@linkplain Cost#forAttempts adapted to a policy's attempts}. */
    public LimitSet forAttempts() {
        if (!hasCostFunction()) {
            return this;
        }
        List<PermitRequest> pools = new ArrayList<>(permits);
        pools.replaceAll(request -> request.withCost(request.cost().forAttempts()));
        List<RateRequest> limiters = new ArrayList<>(rates);
        limiters.replaceAll(request -> new RateRequest(request.limiter(), request.cost().forAttempts()));
        return new LimitSet(pools, limiters);
    }

    private boolean hasCostFunction() {
        boolean found = false;
        for (int i = 0; i < permits.size(); i++) {
            found |= permits.get(i).cost() instanceof Cost.Computed;
        }
        for (int i = 0; i < rates.size(); i++) {
            found |= rates.get(i).cost() instanceof Cost.Computed;
        }
        return found;
    }

    /**
     * Returns the pools in the order in which the next attempt should queue. A backlog builds up at the first pool, so a pool is moved
     * to the end if different policies combine it with different pools. A tenant's batch then waits at the tenant's own pool, rather than
     * ahead of other tenants at the shared pool. If any queue is bounded, the order is left unchanged, because the order also determines
     * which attempts are rejected.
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

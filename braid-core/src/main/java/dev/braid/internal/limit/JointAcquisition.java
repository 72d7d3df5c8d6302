package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Acquires an attempt's permits from several pools, or both its permits and its rate limit tokens. Used by the attempt's thread.
 *
 * <p>The attempt acquires from the pools in order, and is charged its tokens last, when it starts. Whenever it has to wait for a limit, it
 * {@linkplain PoolLanes yields} the permits that it holds, so that it neither blocks other attempts nor deadlocks. After the wait, the
 * attempt takes the permits back. If the permits have been taken in the meantime, the attempt <em>returns</em> to the front of that pool's
 * queue, because the pool has already admitted the attempt once.
 *
 * <p>Yielded permits are <em>reserved</em>, so that no other attempt can take them, in two cases:
 * <ul>
 * <li>From the moment the awaited pool grants its permits until the attempt wakes up. A finishing attempt thus hands its permits in both
 *     pools to the same successor.
 * <li>Under a <em>lease</em>, when the attempt returns to the front of a queue. The attempt could otherwise starve between two busy limits.
 *     The lease lasts twice as long as the attempt spent waiting after its earlier returns to a queue. The lease covers only pools that
 *     were created before the awaited pool, so that leases block neither each other nor nested calls.
 * </ul>
 *
 * <p>A batch that waits briefly for each token could still lose its permits to a long task every time. The batch's waiting attempts
 * therefore inherit the lease, and each attempt may use the remaining lease time while next in line for a token.
 */
public final class JointAcquisition {

    private final ContextNode context;
    private final PermitContext[] pools;
    private final @Nullable RateAcquisition rates;

    /** The index of the limit that the attempt must wait for. The index after the last pool represents the rate limits, if any. */
    private int blocked;

    private long nanosReturning;
    private @Nullable Timer lease;

    /** Computes the costs of an attempt that runs in {@code context}. {@code limits} must include at least one pool. */
    public JointAcquisition(LimitSet limits, Object element, ContextNode context, PermitDemand.@Nullable ExpectedTask task) {
        this.context = context;
        List<PermitRequest> requests = limits.inQueueOrder();
        this.pools = new PermitContext[requests.size()];
        for (int i = 0; i < pools.length; i++) {
            PermitRequest request = requests.get(i);
            pools[i] = new PermitContext(context, request, request.sourceFor(task), element, i == 0 ? null : pools[i - 1]);
        }
        this.rates = limits.rates().isEmpty() ? null : new RateAcquisition(limits.rates(), element, holder());
    }

    /** Returns the context in which the task's function must run. */
    public ContextNode functionContext() {
        return rates == null ? holder() : rates.functionContext();
    }

    public @Nullable RateAcquisition tokens() {
        return rates;
    }

    /** Returns the context through which all of the attempt's permits are released. */
    public PermitContext holder() {
        return pools[pools.length - 1];
    }

    /**
     * Waits until the attempt may start. Throws, without consuming any tokens, if a queue is full or the {@linkplain Waiter#await() wait}
     * is interrupted or cancelled. Whether or not this method throws, the caller must call {@link #onSucceeded} or {@link #onThrew}, and
     * then release the {@link #holder()}.
     */
    public void acquire(Requester requester) throws InterruptedException {
        while (!tryTakeAll()) {
            try {
                if (blocked < pools.length) {
                    awaitPool(pools[blocked], requester);
                } else {
                    awaitTokens(Objects.requireNonNull(rates), requester);
                }
            } finally {
                if (lease != null) {
                    lease.cancel();
                }
            }
        }
        for (PermitContext pool : pools) {
            pool.begin();
        }
        if (rates != null) {
            rates.onStarted(requester);
        }
    }

    /** Adds the permits to those that late commands hold in each pool, or subtracts them if {@code sign} is -1. */
    public void countAsLate(int sign) {
        for (PermitContext pool : pools) {
            pool.pool().addHeldByLate(sign * pool.weight());
        }
    }

    public void onSucceeded() {
        if (rates != null) {
            rates.onSucceeded();
        }
        holder().setSucceeded();
        holder().end();
    }

    public void onThrew() {
        if (rates != null) {
            rates.onThrew();
        }
        holder().end();
    }

    private boolean tryTakeAll() throws InterruptedException {
        blocked = 0;
        while (blocked < pools.length && tryTake(pools[blocked])) {
            blocked++;
        }
        // Check after acquiring, because the event that freed the permits may also have cancelled this attempt.
        Waiter.throwIfCancelled(context);
        return blocked == pools.length && (rates == null || rates.tryCharge());
    }

    private boolean tryTake(PermitContext next) {
        return next.tryTake(next.weight() > 0 && next.pool().isQueued() ? PoolLanes.keysAt(next.pool(), limits()) : List.of())
                || next.tryBorrow(); // yielding the other pools first could pass them back and forth between two borrowers forever
    }

    private void awaitPool(PermitContext awaited, Requester requester) throws InterruptedException {
        List<Object> limits = limits();
        List<Object> keys = PoolLanes.keysAt(awaited.pool(), limits);
        boolean returning = awaited.hasYielded();
        // If a lane may hold this attempt back, do not record the attempt as waiting for this pool. Otherwise the attempt's yielded permits
        // would block other attempts even while this pool has free permits.
        boolean usesLanes = !returning && (awaited.pool() == limits.getFirst() || awaited.pool().hasLane(keys));
        List<Object> lanes = usesLanes ? List.of(limits) : List.of(awaited.pool(), limits);
        yieldAll(requester.isLate() ? List.of() : lanes, returning ? 2 * nanosReturning : 0); // a late command holds nobody back
        if (rates != null) {
            rates.startShortLeases();
        }
        var entry = new QueueEntry(context, requester, awaited.weight());
        entry.laneKeys = usesLanes ? keys : List.of();
        entry.listener = this::reserveOtherPools;
        long start = context.host().nanoTime();
        awaited.await(entry);
        long now = context.host().nanoTime();
        if (entry.leaseEnd != null) {
            nanosReturning = Math.max(nanosReturning, (entry.leaseEnd - now) / 2);
        } else if (returning) {
            nanosReturning += 1 + now - start;
            pools[0].pool().extendLease(limits, now, 2 * (now - start));
        }
    }

    private void awaitTokens(RateAcquisition tokens, Requester requester) throws InterruptedException {
        long start = context.host().nanoTime();
        boolean returning = nanosReturning > 0 && tokens.isNext();
        RateClaim awaited = tokens.bottleneck();
        yieldAll(List.of(awaited.laneKey(), limits()), returning && awaited.expectedWait() < 2 * nanosReturning ? 2 * nanosReturning : 0);
        tokens.awaitBottleneck(requester, () -> List.of(pools).forEach(PermitContext::leaveLanes));
        nanosReturning += returning ? context.host().nanoTime() - start : 0;
    }

    private void yieldAll(List<Object> lanes, long leaseNanos) {
        for (int i = 0; i < pools.length; i++) {
            boolean isOlder = blocked == pools.length || pools[i].pool().id() < pools[blocked].pool().id();
            if (leaseNanos > 0 && isOlder && !pools[i].hasLostPermits() && !pools[i].isNeededByLenders()) {
                pools[i].reserve();
            } else {
                pools[i].cancelReservation();
            }
            pools[i].yieldIn(lanes);
            if (i != blocked && !isOlder) {
                pools[i].repayLoan();
            }
        }
        if (leaseNanos > 0) {
            lease = context.host().schedule(leaseNanos, () -> List.of(pools).forEach(PermitContext::cancelReservation));
        }
    }

    /** Must not allocate or lock another pool, because this method runs under the awaited pool's lock. */
    private void reserveOtherPools() {
        for (int i = 0; i < pools.length; i++) {
            if (i != blocked) {
                pools[i].reserve();
            }
        }
    }

    /** Returns the pools and rates that the attempt may have to wait for, in order. */
    private List<Object> limits() {
        List<Object> limits = new ArrayList<>();
        for (PermitContext pool : pools) {
            if (pool.weight() > 0) {
                limits.add(pool.pool());
            }
        }
        claims().forEach(claim -> limits.add(claim.laneKey()));
        return limits;
    }

    private List<RateClaim> claims() {
        return rates == null ? List.of() : List.of(rates.claims());
    }
}

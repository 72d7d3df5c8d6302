package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Timer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes what one attempt needs from several pools, or from pools and rates. Used by the attempt's thread.
 *
 * <p>The attempt takes the pools in order, and is charged its tokens last, when it starts. If a limit makes it wait, it
 * {@linkplain PoolLanes yields} the permits that it has, so that it blocks nobody and cannot deadlock. Afterward it takes them back, ahead
 * of the pools' queues, because it has had its turn there.
 *
 * <p>In two cases it keeps its permits for a while, under a <em>lease</em>:
 * <ul>
 * <li>Between two busy limits, it could miss its turn forever. So when it returns to the front of a queue, it gets a lease for twice the
 *     time that it has spent returning so far.
 * <li>Yielding for a few milliseconds can lose the permits to a task that runs for seconds. So if the wait is short and the pool is
 *     exhausted, it gets a lease for the time that taking them back has recently needed.
 * </ul>
 *
 * <p>Only pools that are older than the awaited one are leased. Otherwise, attempts would block each other until their leases expired, or
 * block nested calls that take the pools in creation order.
 */
public final class JointAcquisition {

    private final ContextNode context;
    private final PermitContext[] pools;
    private final @Nullable RateAcquisition rates;

    /** Null unless permits are reserved. While it is set, its timer may yield them, under this object's lock. */
    @GuardedBy("this")
    private @Nullable Object lease;

    /** Computes the costs of an attempt that runs in {@code context}. The set must include a pool. */
    public JointAcquisition(LimitSet limits, Object element, ContextNode context, PermitDemand.@Nullable ExpectedTask task) {
        this.context = context;
        this.pools = new PermitContext[limits.permits().size()];
        ContextNode parent = context;
        for (int i = 0; i < pools.length; i++) {
            PermitRequest request = limits.permits().get(i);
            pools[i] = new PermitContext(parent, request, request.sourceFor(task), element, limits);
            parent = pools[i];
            if (i > 0) {
                pools[i - 1].adopt(pools[i]);
            }
        }
        this.rates = limits.rates().isEmpty() ? null : new RateAcquisition(limits.rates(), element, parent);
    }

    /** Returns the context that the function must run in. */
    public ContextNode functionContext() {
        ContextNode settlement = rates == null ? null : rates.settlementContext();
        return settlement != null ? settlement : pools[pools.length - 1];
    }

    public @Nullable RateAcquisition tokens() {
        return rates;
    }

    /** Returns the context that releases all permits. */
    public PermitContext holder() {
        return pools[0];
    }

    /**
     * Waits until the attempt may start. Throws as {@link Waiter#await()} does, or if a queue is full; then it has used no tokens. Either
     * way, the caller must call {@link #onSucceeded} or {@link #onThrew}, and then release the {@link #holder()}.
     */
    public void acquire(Requester requester) throws InterruptedException {
        int taken = tryTakeAll();
        if (taken <= pools.length) {
            awaitAll(taken, requester);
        }
        for (PermitContext pool : pools) {
            pool.begin();
        }
    }

    public void onSucceeded() {
        if (rates != null) {
            rates.onSucceeded();
        }
        for (int i = pools.length - 1; i >= 0; i--) {
            pools[i].setSucceeded();
            pools[i].end();
        }
    }

    public void onThrew() {
        if (rates != null) {
            rates.onThrew();
        }
        for (int i = pools.length - 1; i >= 0; i--) {
            pools[i].end();
        }
    }

    /** Returns how many limits were taken before one was unavailable. The rates count as the last limit, even if there are none. */
    private int tryTakeAll() throws InterruptedException {
        int taken = 0;
        while (taken < pools.length && pools[taken].tryTake()) {
            taken++;
        }
        Waiter.throwIfCancelled(context); // checked after taking: what made the permits free may have cancelled this thread
        return taken == pools.length && (rates == null || rates.tryCharge()) ? taken + 1 : taken;
    }

    private void awaitAll(int firstBlocked, Requester requester) throws InterruptedException {
        long nanosReturning = 0;
        for (int blocked = firstBlocked; blocked <= pools.length; blocked = tryTakeAll()) {
            boolean returning = isReturningTo(blocked);
            long leaseNanos = Math.max(nanosWorthKeeping(blocked), returning ? 1 + 2 * nanosReturning : 0);
            Object lane = laneKey(blocked);
            for (int i = 0; i < pools.length; i++) {
                if (i != blocked && (leaseNanos == 0 || !mayReserve(i, blocked))) {
                    pools[i].yieldFor(lane);
                }
                if (i > blocked) {
                    pools[i].repayLoan();
                }
            }
            long start = context.host().nanoTime();
            if (leaseNanos == 0) {
                await(blocked, requester);
            } else {
                awaitWithLease(blocked, lane, requester, leaseNanos);
            }
            nanosReturning += returning ? context.host().nanoTime() - start : 0;
        }
    }

    private boolean isReturningTo(int limit) {
        return limit < pools.length ? pools[limit].hasYielded() : Objects.requireNonNull(rates).isReturningToFront();
    }

    /** Returns the time that yielding would probably cost, or 0 if the wait for {@code limit} looks longer. */
    private long nanosWorthKeeping(int limit) {
        long nanos = 0;
        for (int i = 0; i < pools.length; i++) {
            if (mayReserve(i, limit) && pools[i].pool().free() < pools[i].weight()) {
                nanos = Math.max(nanos, pools[i].pool().expectedTakeBackNanos());
            }
        }
        boolean isSoon = limit == pools.length
                ? Objects.requireNonNull(rates).expectsTokensWithin(nanos)
                : pools[limit].pool().waiting() < pools[limit].pool().total();
        return isSoon ? nanos : 0;
    }

    private boolean mayReserve(int pool, int blocked) {
        return !pools[pool].hasYielded() && (blocked == pools.length || pools[pool].pool().id() < pools[blocked].pool().id());
    }

    private Object laneKey(int limit) {
        if (limit == pools.length) {
            return Objects.requireNonNull(rates).bottleneck();
        }
        return pools[limit].hasYielded() ? pools[limit].pool().returnKey() : pools[limit].pool();
    }

    private void awaitWithLease(int blocked, Object lane, Requester requester, long nanos) throws InterruptedException {
        Object current = new Object();
        setLease(current);
        Timer timer = context.host().schedule(nanos, () -> expire(current, blocked, lane));
        try {
            await(blocked, requester);
        } finally {
            setLease(null);
            timer.cancel();
        }
    }

    private synchronized void setLease(@Nullable Object current) {
        lease = current;
    }

    private synchronized void expire(Object expired, int blocked, Object lane) {
        for (int i = 0; i < pools.length && lease == expired; i++) {
            if (i != blocked) {
                pools[i].yieldFor(lane);
            }
        }
    }

    private void await(int limit, Requester requester) throws InterruptedException {
        if (limit == pools.length) {
            Objects.requireNonNull(rates).awaitBottleneck(requester);
            return;
        }
        if (rates != null) {
            rates.onBlockedByPool();
        }
        pools[limit].await(context, requester);
    }
}

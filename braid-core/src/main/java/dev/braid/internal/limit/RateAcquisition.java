package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Takes the tokens for one attempt from all of its rates. Used by the attempt's thread.
 *
 * <p>All rates are checked and charged in one step, under all their locks, when the attempt starts. If they were charged one after another,
 * attempts would pile up behind the second rate, and then exceed the first by starting together.
 *
 * <p>An attempt that cannot start queues at the rate with the longest expected wait, gets a reservation there, and tries again. It may
 * then have to queue at another rate. Three rules make that safe:
 * <ul>
 * <li>The attempt keeps its ticket, so it queues ahead of later arrivals.
 * <li>The oldest attempt ignores all other reservations, so attempts that reserve in opposite orders cannot deadlock.
 * <li>A reservation is a lease, at first for the time in which its rate refills, and is given up at once if the other wait will be longer.
 *     So a wait for tomorrow's quota does not block the other users of a per-second rate. Each further lease is twice as long, so that the
 *     attempt cannot starve between two busy rates.
 * </ul>
 */
public final class RateAcquisition {

    /** A thread that takes longer than this between being charged and returning was descheduled, and its attempt starts only then. */
    private static final long DESCHEDULED_NANOS = 10_000;

    /** The ticket of an attempt that has not had to wait: later than all others. */
    private static final long NO_TICKET = Long.MAX_VALUE;

    /** Numbers waiting attempts in arrival order, across all rates. */
    private static final AtomicLong TICKETS = new AtomicLong();

    private final ContextNode context;
    private final RateClaim[] claims;

    /** Null unless a rate has a cost function. */
    private final @Nullable RateContext settlement;

    private long ticket = NO_TICKET;

    /**
     * Computes the costs of an attempt that runs in {@code context}.
     *
     * @param rates sorted by {@link RateLimiter#id()}
     */
    public RateAcquisition(List<RateRequest> rates, Object element, ContextNode context) {
        this.context = context;
        this.claims = new RateClaim[rates.size()];
        boolean weighted = false;
        for (int i = 0; i < claims.length; i++) {
            RateRequest rate = rates.get(i);
            claims[i] = new RateClaim(rate.limiter(), rate.cost().of(element), context.host());
            weighted |= rate.cost() instanceof Cost.Computed;
        }
        this.settlement = weighted ? new RateContext(context, claims) : null;
    }

    /** Returns the context that the function must run in so that it can settle its cost; null if it needs none. */
    public @Nullable ContextNode settlementContext() {
        return settlement;
    }

    /**
     * Waits until the attempt may start, and charges it. Throws as {@link Waiter#await()} does; then it has used no tokens. Either way,
     * the caller must finish with {@link #onSucceeded} or {@link #onThrew}.
     *
     * @param policy see {@link QueueEntry#policy}
     */
    public void acquire(Object policy) throws InterruptedException {
        Waiter.throwIfCancelled(context);
        for (RateClaim bottleneck = lockAndCharge(0); bottleneck != null; bottleneck = lockAndCharge(0)) {
            for (RateClaim claim : claims) {
                if (claim != bottleneck) {
                    claim.startLease(bottleneck);
                }
            }
            var entry = new QueueEntry(context, policy, bottleneck.cost());
            entry.needsOtherRates = claims.length > 1;
            bottleneck.await(entry, ticket);
            Waiter.throwIfCancelled(context); // it may have been cancelled at the moment of the signal
        }
        long threshold = context.host().nanoTime() - DESCHEDULED_NANOS;
        for (RateClaim claim : claims) {
            claim.postponeIfBefore(threshold);
        }
    }

    /** Called when the function has returned. */
    public void onSucceeded() {
        completeContext();
        for (RateClaim claim : claims) {
            claim.onSucceeded();
        }
    }

    /** Called when {@link #acquire} or the function has thrown. */
    public void onThrew() {
        for (RateClaim claim : claims) {
            claim.withdraw();
        }
        completeContext();
        for (RateClaim claim : claims) {
            claim.onThrew();
        }
    }

    private @Nullable RateClaim lockAndCharge(int locked) {
        synchronized (claims[locked].limiter) {
            return locked + 1 < claims.length ? lockAndCharge(locked + 1) : chargeOrFindBottleneck();
        }
    }

    /** Charges all rates and returns null, or charges none and returns the claim with the longest wait. */
    private @Nullable RateClaim chargeOrFindBottleneck() {
        RateClaim bottleneck = null;
        long longest = 0;
        for (RateClaim claim : claims) {
            long wait = claim.check(ticket);
            if (wait > longest) {
                longest = wait;
                bottleneck = claim;
            }
        }
        if (bottleneck == null) {
            for (RateClaim claim : claims) {
                claim.charge();
            }
        } else if (ticket == NO_TICKET) {
            ticket = TICKETS.incrementAndGet();
        }
        return bottleneck;
    }

    private void completeContext() {
        if (settlement != null) {
            settlement.complete();
        }
    }
}

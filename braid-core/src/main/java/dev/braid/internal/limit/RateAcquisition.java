package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.AttemptTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Takes the tokens for one attempt from all of its rates. Used by the attempt's thread.
 *
 * <p>All rates are checked and charged in one step, under all their locks, when the attempt starts. If the rates were charged one after
 * another, attempts would pile up behind the second rate, and then exceed the first rate by starting together.
 *
 * <p>An attempt that cannot start queues at the rate with the longest expected wait, gets a reservation there, and tries again. The attempt
 * may then have to queue at another rate. Three rules make that safe:
 * <ul>
 * <li>The attempt keeps its ticket, so it queues ahead of later arrivals.
 * <li>The oldest attempt ignores all other reservations, so attempts that reserve in opposite orders cannot deadlock.
 * <li>A reservation is a lease that initially lasts for its rate's refill time. The reservation is released immediately if the wait for the
 *     other rate will be longer. Waiting for tomorrow's quota therefore does not block the other users of a per-second rate. Each further
 *     lease is twice as long as the previous lease, so that the attempt cannot starve between two busy rates.
 * </ul>
 */
public final class RateAcquisition implements AttemptTokens {

    /**
     * If more than this time passes between charging an attempt and starting it, the attempt's thread is assumed to have been descheduled.
     * The charge is then moved to the actual start time.
     */
    private static final long DESCHEDULED_NANOS = 10_000;

    /** The ticket of an attempt that has not had to wait. It sorts after all other tickets. */
    private static final long NO_TICKET = Long.MAX_VALUE;

    /** Numbers waiting attempts in arrival order, across all rates. */
    private static final AtomicLong TICKETS = new AtomicLong();

    private final ContextNode context;
    private final RateClaim[] claims;

    private final RateContext rateContext;

    /** Null unless the attempt belongs to a part. */
    private final @Nullable PartTokens part;

    /** Whether this is the attempt's first acquisition, which also passes {@link RateCopies#last} of each rate that has copies. */
    private final boolean isFirst;

    /** The claim on that copy for each of the {@link #claims}; null until one of them has a copy. */
    private @Nullable RateClaim @Nullable [] onCopies;

    /** The {@link #claims}, followed by the claims on copies. */
    private RateClaim[] all;

    private long ticket = NO_TICKET;
    private @Nullable RateClaim bottleneck;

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
            rate.limiter().usage().onAttempt(context);
        }
        this.rateContext = new RateContext(context, claims, weighted);
        this.part = element instanceof PermitLoans.Borrower borrower ? new PartTokens(rateContext, claims, borrower.function()) : null;
        this.isFirst = true;
        this.all = claims;
    }

    /** Creates an acquisition that ranks ahead of all others, for an attempt that was already granted its tokens once. */
    RateAcquisition(RateClaim[] claims, ContextNode context) {
        this(claims, context, Long.MIN_VALUE / 2 + TICKETS.incrementAndGet());
    }

    /** Creates a further acquisition for an attempt that has started. */
    RateAcquisition(RateClaim[] claims, ContextNode context, long ticket) {
        this.context = context;
        this.claims = claims;
        this.rateContext = new RateContext(context, claims, false);
        this.part = null;
        this.isFirst = false;
        this.all = claims;
        this.ticket = ticket;
    }

    @Override
    public long nanosSinceCharge() {
        return claims[0].nanosSinceCharge();
    }

    RateClaim[] claims() {
        return claims;
    }

    public RateContext rateContext() {
        return rateContext;
    }

    /** Returns the context in which the task's function must run. */
    public ContextNode functionContext() {
        return part != null ? part : rateContext;
    }

    /**
     * Waits until the attempt may start, and then charges the attempt its tokens. Throws, without consuming any tokens, if the
     * {@linkplain Waiter#await() wait} is interrupted or cancelled. Whether or not this method throws, the caller must finish with
     * {@link #onSucceeded} or {@link #onThrew}.
     */
    public void acquire(Requester requester) throws InterruptedException {
        Waiter.throwIfCancelled(context);
        while (!tryCharge()) {
            awaitBottleneck(requester, () -> {});
            Waiter.throwIfCancelled(context); // the attempt may have been cancelled just as it was signaled
        }
        onStarted(requester);
    }

    /** Called once the attempt has been charged, before its function runs. */
    void onStarted(Requester requester) {
        if (part != null) {
            part.onStarted(requester, ticket == NO_TICKET ? TICKETS.incrementAndGet() : ticket);
        }
    }

    /** Charges all rates if the attempt may start now; otherwise charges no rate. */
    boolean tryCharge() {
        bottleneck = lockAndCharge(0);
        if (bottleneck != null) {
            return false;
        }
        long threshold = context.host().nanoTime() - DESCHEDULED_NANOS;
        for (RateClaim claim : all) {
            claim.postponeIfBefore(threshold);
        }
        return true;
    }

    /** Waits for a reservation at the rate that made {@link #tryCharge} fail. */
    void awaitBottleneck(Requester requester, Runnable onUnreachable) throws InterruptedException {
        RateClaim awaited = bottleneck();
        for (RateClaim claim : all) {
            if (claim != awaited) {
                claim.startLease(awaited);
            }
        }
        var entry = new QueueEntry(context, requester, awaited.cost());
        entry.needsOtherRates = claims.length > 1;
        entry.listener = onUnreachable;
        awaited.await(entry, ticket);
    }

    /** Limits how long the attempt keeps its reservations while it waits for permits. */
    void startShortLeases() {
        for (RateClaim claim : all) {
            claim.startShortLease();
        }
    }

    /** Returns the claim that made {@link #tryCharge} fail. */
    RateClaim bottleneck() {
        return Objects.requireNonNull(bottleneck);
    }

    /** Returns whether the attempt will be the next to get tokens from the bottleneck. */
    boolean isNext() {
        return bottleneck().limiter.wouldServeNext(ticket);
    }

    /** Called when the function has returned. */
    public void onSucceeded() {
        if (part != null) {
            part.onSucceeded();
        }
        completeContext();
        for (RateClaim claim : all) {
            claim.onSucceeded();
        }
    }

    /** Called when {@link #acquire} or the function has thrown. */
    public void onThrew() {
        for (RateClaim claim : all) {
            claim.withdraw();
        }
        if (part != null) {
            part.onThrew();
        }
        completeContext();
        for (RateClaim claim : all) {
            claim.onThrew();
        }
    }

    private @Nullable RateClaim lockAndCharge(int locked) {
        synchronized (all[locked].limiter) {
            if (isFirst && locked + 1 == claims.length) {
                updateClaimsOnCopies();
            }
            return locked + 1 < all.length ? lockAndCharge(locked + 1) : chargeOrFindBottleneck();
        }
    }

    /** Runs before each check, because a rate can get its copies, or a part be expected to wait, while the attempt is queued. */
    private void updateClaimsOnCopies() {
        boolean mayBeLast = part == null || !part.isExpectedToWait();
        for (int i = 0; i < claims.length; i++) {
            RateCopies copies = mayBeLast ? claims[i].limiter.copies() : null;
            RateClaim known = onCopies == null ? null : onCopies[i];
            if ((copies == null) != (known == null)) {
                if (known != null) {
                    known.withdraw();
                    known.onThrew();
                }
                onCopies = onCopies == null ? new RateClaim[claims.length] : onCopies;
                onCopies[i] = copies == null ? null : claims[i].newClaimOn(copies.last);
                all = withCopies(claims, onCopies);
            }
        }
    }

    private static RateClaim[] withCopies(RateClaim[] claims, @Nullable RateClaim[] onCopies) {
        List<RateClaim> both = new ArrayList<>(List.of(claims));
        for (RateClaim claim : onCopies) {
            if (claim != null) {
                both.add(claim);
            }
        }
        return both.toArray(RateClaim[]::new);
    }

    /** Charges all rates and returns null, or charges none and returns the claim with the longest wait. */
    private @Nullable RateClaim chargeOrFindBottleneck() {
        RateClaim slowest = null;
        long longest = 0;
        for (RateClaim claim : all) {
            long wait = claim.check(ticket);
            if (wait > longest) {
                longest = wait;
                slowest = claim;
            }
        }
        if (slowest == null) {
            for (RateClaim claim : all) {
                claim.charge();
            }
            for (int i = 0; i < claims.length; i++) {
                if (rateContext.hasEstimate) {
                    claims[i].expectSettlement();
                }
                if (onCopies != null) {
                    claims[i].addCopies(null, onCopies[i]);
                }
            }
        } else if (ticket == NO_TICKET) {
            ticket = TICKETS.incrementAndGet();
        }
        return slowest;
    }

    private void completeContext() {
        if (rateContext.hasEstimate) {
            for (RateClaim claim : claims) {
                claim.markSettled();
            }
        }
        rateContext.complete();
    }
}

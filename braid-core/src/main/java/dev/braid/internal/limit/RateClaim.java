package dev.braid.internal.limit;

import dev.braid.internal.host.Host;
import dev.braid.internal.limit.RateAlgorithm.Charge;
import dev.braid.internal.run.CurrentTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One attempt's claim on the tokens of one rate limit. Confined to the attempt's thread until the attempt starts. After that, any thread
 * may use the claim.
 */
final class RateClaim {

    final RateLimiter limiter;

    private final Host host;

    // Once the attempt has started, these three fields are guarded by the limiter's lock. The charge is null if the cost was zero.
    private long cost;
    private @Nullable Charge charge;
    private long mark;

    /** Null until the attempt starts. */
    private ReportedQuota.@Nullable Position position;

    /** The number of tokens that the attempt may still refund; 0 once the attempt has settled its cost or finished. */
    private long unsettled;

    /** The limiter's pause at the time of the charge; null if the limiter was neither paused nor recovering from a pause. */
    private @Nullable RatePause countedBy;

    /** Whether the attempt has paused the rate limit, which indicates that the service rejected the attempt. */
    private boolean rejected;

    /** The most recent queue entry; null if the attempt has not had to wait. */
    private @Nullable QueueEntry entry;

    // The time and the result of the last check.
    private long checkedAt;
    private long expectedWait;

    /** The length of the most recent lease, as a multiple of the limiter's refill time. */
    private double leaseRefills;

    /** The limiter of the user's rate, which differs from {@link #limiter} if that is one of its {@link RateCopies}. */
    private final RateLimiter original;

    // The attempt's charged claims on the limiter's copies, which are settled with this claim. Guarded by the limiter's lock.
    private @Nullable RateClaim lastCopy;
    private List<RateClaim> readCopies = List.of();

    RateClaim(RateLimiter limiter, long cost, Host host) {
        this(limiter, limiter, cost, host);
    }

    private RateClaim(RateLimiter original, RateLimiter limiter, long cost, Host host) {
        this.original = original;
        this.limiter = limiter;
        this.cost = cost;
        this.host = host;
    }

    long cost() {
        return cost;
    }

    long expectedWait() {
        return expectedWait;
    }

    /**
     * Returns a key that identifies what the attempt may have to wait for. A zero-cost attempt has a separate key, because it waits only
     * for a pause and never queues behind attempts that need tokens.
     */
    Object laneKey() {
        return cost > 0 ? original : original.algorithm();
    }

    /** Returns 0 if this rate limit lets the attempt start now. Otherwise, returns the estimated wait time. */
    long check(long ticket) {
        checkedAt = limiter.now(host);
        expectedWait = limiter.expectedWait(checkedAt, cost, ticket, entry);
        return expectedWait;
    }

    /** Takes the tokens. The limiter must have stayed locked since {@link #check}. */
    void charge() {
        position = limiter.onStarted(cost);
        chargeAt(checkedAt);
        withdraw();
    }

    private void chargeAt(long now) {
        if (cost > 0) {
            charge = limiter.charge(now, cost);
            mark = limiter.algorithm().mark(now);
            countedBy = limiter.currentPause();
        }
    }

    /** Marks the cost as refundable. Called after {@link #charge}, under the same lock, if the function can settle its actual cost. */
    void expectSettlement() {
        unsettled = cost;
        limiter.addUnsettled(cost);
    }

    void markRejected() {
        synchronized (limiter) {
            rejected = true;
        }
    }

    /** If the charge was made before {@code threshold}, moves the charge to the current time. */
    void postponeIfBefore(long threshold) {
        if (cost > 0 && checkedAt - threshold < 0) {
            limiter.postpone(host, checkedAt, cost);
        }
    }

    /** Waits for a reservation. Throws the same exceptions as {@code Waiter.await()}. */
    void await(QueueEntry next, long ticket) throws InterruptedException {
        try {
            CurrentTask.beginWait(() -> limiter.describeWait(next));
            if (cost == 0) {
                next.waiter.awaitNanos(expectedWait); // only a pause delays a zero-cost attempt
                return;
            }
            next.call = entry == null ? null : entry.call; // an attempt counts once, however often it queues
            limiter.enqueue(next, ticket);
            withdraw(); // withdraw the old entry only after queueing the new entry, so that a later attempt cannot overtake
            entry = next;
            next.waiter.await();
        } finally {
            CurrentTask.endWait();
        }
    }

    /** Limits how long the attempt may keep an existing reservation while waiting for {@code bottleneck}. */
    void startLease(RateClaim bottleneck) {
        QueueEntry reservation = entry;
        if (reservation == null || reservation.rateLease != null) {
            return;
        }
        double refills = Math.max(1, 2 * leaseRefills);
        leaseRefills = refills;
        if (bottleneck.expectedWait > limiter.nanosForRefills(refills)) {
            limiter.withdraw(reservation);
        } else {
            limiter.lease(reservation, () -> limiter.nanosForRefills(refills));
        }
    }

    /**
     * Like {@link #startLease}, but used while the attempt waits for permits. Other users of the rate limit lose at most one token to this
     * lease.
     */
    void startShortLease() {
        if (entry != null && entry.rateLease == null) {
            limiter.lease(entry, () -> limiter.nanosFor(1));
        }
    }

    /** Leaves the queue or releases the reservation, if any. */
    void withdraw() {
        if (entry != null) {
            limiter.withdraw(entry);
            if (entry.rateLease != null) {
                entry.rateLease.cancel(); // only now can a resize no longer replace the lease's timer
            }
        }
    }

    /** Refunds or debits the difference between the cost so far and {@code actual}. */
    void settle(long actual) {
        synchronized (limiter) {
            limiter.onSettled(position(), actual - cost);
            if (actual > cost) {
                Charge debit = limiter.charge(limiter.now(host), actual - cost);
                charge = Objects.requireNonNullElse(charge, debit);
            } else if (charge != null) {
                RatePause pause = limiter.currentPause();
                if (pause != null && pause != countedBy && !rejected && actual > 0) {
                    pause.credit(limiter.now(host), cost - actual);
                }
                limiter.refund(host, charge, cost - actual, unsettled);
            }
            cost = actual;
            if (lastCopy != null) {
                lastCopy.settle(actual);
            }
            readCopies.forEach(copy -> copy.settle(actual));
            markSettled();
        }
    }

    /** Passes on the service's report that {@code tokens} are left after this attempt, until its quota resets in {@code nanos}. */
    void report(long tokens, long nanos) {
        synchronized (limiter) {
            limiter.report(host, position(), tokens, nanos);
        }
    }

    boolean startedAfter(RateClaim other) {
        synchronized (limiter) {
            return position().isAfter(other.position());
        }
    }

    private ReportedQuota.Position position() {
        return Objects.requireNonNull(position);
    }

    /** Records that the attempt is no longer expected to refund any tokens. */
    void markSettled() {
        synchronized (limiter) {
            limiter.removeUnsettled(unsettled);
            unsettled = 0;
        }
    }

    void onSucceeded() {
        if (entry != null) {
            limiter.overload().onSucceeded(entry);
        }
    }

    void onThrew() {
        if (entry != null) {
            limiter.overload().onThrew(entry);
        }
    }

    // Claims on the limiter's copies; see PartTokens

    /** Returns a claim with the current cost. The caller must hold the limiter's lock. */
    RateClaim newClaimOn(RateLimiter copy) {
        return new RateClaim(limiter, copy, cost, host);
    }

    /** Returns the charged claim on {@link RateCopies#last}, or null if there is none. */
    @Nullable RateClaim lastCopy() {
        synchronized (limiter) {
            return lastCopy;
        }
    }

    void addCopies(@Nullable RateClaim afterRead, @Nullable RateClaim last) {
        synchronized (limiter) {
            lastCopy = last;
            if (afterRead != null) {
                readCopies = readCopies.isEmpty() ? new ArrayList<>() : readCopies;
                readCopies.add(afterRead);
            }
        }
    }

    /** Refunds the tokens of {@link RateCopies#last} that have not been replenished yet. */
    void refundLastCopy() {
        synchronized (limiter) {
            if (lastCopy != null) {
                lastCopy.refundOutstanding();
                lastCopy = null;
            }
        }
    }

    private void refundOutstanding() {
        synchronized (limiter) {
            long outstanding = limiter.algorithm().outstanding(limiter.now(host), mark, cost);
            if (charge != null && outstanding > 0) {
                limiter.refund(host, charge, outstanding, 0);
            }
        }
    }

    // Methods called by RemoteTokens

    long nanosSinceCharge() {
        return host.nanoTime() - checkedAt;
    }

    /** Returns whether all of the attempt's tokens are still waiting to be replenished. */
    boolean isOutstanding() {
        synchronized (limiter) {
            return isOutstandingAt(limiter.now(host));
        }
    }

    /** Refunds the tokens that have not been replenished yet, because the attempt did not start after all. */
    void release() {
        synchronized (limiter) {
            cancelCharge(limiter.now(host));
            limiter.serve();
        }
    }

    /** Moves the charge to the current time. Tokens that have already been replenished are charged again, as a debt if necessary. */
    void moveToNow() {
        synchronized (limiter) {
            moveTo(limiter.now(host));
        }
    }

    /** Moves the charge to the current time, unless any of its tokens has been replenished. */
    void postponeIfOutstanding() {
        synchronized (limiter) {
            long now = limiter.now(host);
            if (isOutstandingAt(now)) {
                moveTo(now);
            }
        }
    }

    /** Makes the charge final, so that it is neither released nor moved. */
    void spend() {
        synchronized (limiter) {
            charge = null;
        }
    }

    /** Takes over the charge of {@code renewal}, so that a later settlement adjusts the new charge. */
    void adopt(RateClaim renewal) {
        synchronized (limiter) {
            charge = renewal.charge;
            mark = renewal.mark;
            countedBy = renewal.countedBy;
            position = renewal.position;
        }
    }

    private boolean isOutstandingAt(long now) {
        return charge != null && limiter.algorithm().outstanding(now, mark, cost) == cost;
    }

    private void moveTo(long now) {
        if (charge == null || !limiter.algorithm().isQueued(now, mark, cost)) {
            cancelCharge(now);
            chargeAt(now);
        }
    }

    private void cancelCharge(long now) {
        long outstanding = limiter.algorithm().outstanding(now, mark, cost);
        if (charge != null && outstanding > 0) {
            charge.refund(now, outstanding);
        }
        charge = null;
    }
}

package dev.braid.internal.limit;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import dev.braid.internal.limit.RateAlgorithm.Charge;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.text.Durations;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one attempt needs from one rate. Used by the attempt's thread, until it has started; then by any thread. */
final class RateClaim {

    final RateLimiter limiter;

    private final Host host;

    // Once the attempt has started, these three are used only under the limiter's lock. The charge is null if the attempt was free.
    private long cost;
    private @Nullable Charge charge;
    private long mark;

    /** The tokens that the attempt may still refund; 0 once it has settled or finished. */
    private long unsettled;

    /** The pause that has counted the charge; null if none has. */
    private @Nullable RatePause countedBy;

    /** Whether the attempt has paused the rate, which means that the service has rejected it. */
    private boolean rejected;

    /** The last wait; null if there was none. */
    private @Nullable QueueEntry entry;

    // The time and the result of the last check.
    private long checkedAt;
    private long expectedWait;

    /** Cancels the reservation if the attempt waits too long for another rate. */
    private @Nullable Timer lease;

    private long leaseNanos;

    RateClaim(RateLimiter limiter, long cost, Host host) {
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

    /** Identifies what the attempt may have to wait for. A free attempt waits only for a pause, and not behind those that need tokens. */
    Object laneKey() {
        return cost > 0 ? limiter : limiter.algorithm();
    }

    /** Returns 0 if this rate lets the attempt start now, and otherwise an estimate of the wait. */
    long check(long ticket) {
        checkedAt = limiter.now(host);
        expectedWait = limiter.expectedWait(checkedAt, cost, ticket, entry);
        return expectedWait;
    }

    /** Takes the tokens. The limiter must have stayed locked since {@link #check}. */
    void charge() {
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

    /** Called after {@link #charge}, under the same lock, if the function is able to settle. */
    void expectSettlement() {
        unsettled = cost;
        limiter.addUnsettled(cost);
    }

    void markRejected() {
        synchronized (limiter) {
            rejected = true;
        }
    }

    /** Moves the charge to the current time if it was made before {@code threshold}. */
    void postponeIfBefore(long threshold) {
        if (cost > 0 && checkedAt - threshold < 0) {
            limiter.postpone(host, checkedAt, cost);
        }
    }

    /** Waits for a reservation. Throws as {@code Waiter.await()} does. */
    void await(QueueEntry next, long ticket) throws InterruptedException {
        try {
            TaskWorker.beginWaitOfCaller(() -> limiter.describeWait(next));
            if (cost == 0) {
                next.waiter.awaitNanos(expectedWait); // only a pause delays a free attempt
                return;
            }
            next.call = entry == null ? null : entry.call; // an attempt counts once, however often it queues
            limiter.enqueue(next, ticket);
            withdraw(); // only now, or a later attempt could take the place of this one
            entry = next;
            next.waiter.await();
        } finally {
            TaskWorker.endWaitOfCaller();
        }
    }

    /** Limits how long the attempt keeps its reservation, if it has one, while it waits for {@code bottleneck}. */
    void startLease(RateClaim bottleneck) {
        QueueEntry reservation = entry;
        if (reservation == null || lease != null) {
            return;
        }
        leaseNanos = Math.clamp(2 * leaseNanos, limiter.refillNanos(), Durations.MAX_NANOS);
        if (bottleneck.expectedWait > leaseNanos) {
            limiter.withdraw(reservation);
        } else {
            reserveFor(leaseNanos, reservation);
        }
    }

    /** Like {@link #startLease}, for a wait for permits. This lease costs the other users one token at most. */
    void startShortLease() {
        if (entry != null && lease == null) {
            reserveFor(limiter.nanosFor(1), entry);
        }
    }

    private void reserveFor(long nanos, QueueEntry reservation) {
        lease = host.schedule(nanos, () -> limiter.withdraw(reservation));
        limiter.onBlockedElsewhere(reservation);
    }

    /** Gives up the place in the queue or the reservation, if any. */
    void withdraw() {
        if (lease != null) {
            lease.cancel();
            lease = null;
        }
        if (entry != null) {
            limiter.withdraw(entry);
        }
    }

    /** Refunds or debits the difference between the cost so far and {@code actual}. */
    void settle(long actual) {
        synchronized (limiter) {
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
            markSettled();
        }
    }

    /** Records that no refund is to be expected anymore. */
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

    // For RemoteTokens

    long nanosSinceCharge() {
        return host.nanoTime() - checkedAt;
    }

    /** Returns whether none of the attempt's tokens has come back yet. */
    boolean isOutstanding() {
        synchronized (limiter) {
            return isOutstandingAt(limiter.now(host));
        }
    }

    /** Returns the tokens that have not come back yet, because the attempt has not started after all. */
    void release() {
        synchronized (limiter) {
            cancelCharge(limiter.now(host));
            limiter.serve();
        }
    }

    /** Moves the charge to the current time. Tokens that have already come back are charged again, as a debt if necessary. */
    void moveToNow() {
        synchronized (limiter) {
            moveTo(limiter.now(host));
        }
    }

    /** Moves the charge to the current time, unless any of its tokens has come back. */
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

    /** Takes over the charge of {@code renewal}, so that settling corrects that one. */
    void adopt(RateClaim renewal) {
        synchronized (limiter) {
            charge = renewal.charge;
            mark = renewal.mark;
            countedBy = renewal.countedBy;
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

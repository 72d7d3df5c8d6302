package dev.braid.internal.limit;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.host.Timer;
import dev.braid.internal.limit.RateAlgorithm.Charge;
import dev.braid.internal.text.Durations;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the tokens of one {@link dev.braid.Rate}, in {@link WaitQueue} order. Thread-safe.
 *
 * <p>A single timer serves the first waiting thread. If each thread computed its own wait on arrival, a cancelled thread would leave
 * its tokens unused. Serving a thread grants it a reservation. The tokens are not charged until the thread wakes up and starts its attempt;
 * see {@link RateAcquisition}.
 */
public final class RateLimiter {

    /** A sentinel for a wait time that cannot be computed until an attempt with a reservation has started. */
    private static final long UNKNOWN = Long.MAX_VALUE;

    private static final AtomicLong IDS = new AtomicLong();

    private final long id = IDS.incrementAndGet();
    private final OverloadControl overload = new OverloadControl(DurationEstimate.Pricing.PER_CALL);
    private final RateUsage usage = new RateUsage();

    /** The algorithm's mutable state is guarded by this object's lock. */
    private final RateAlgorithm algorithm;

    @GuardedBy("this")
    private final WaitQueue waiting = new WaitQueue(overload);

    /**
     * The waiting entries that cannot get enough tokens before their deadlines. Accumulating tokens for these entries would only block the
     * others.
     */
    @GuardedBy("this")
    private final WaitLine unreachable = new WaitLine();

    /**
     * The number of tokens that running attempts may still refund. The limiter does not anticipate refunds until it has received its first
     * refund.
     */
    @GuardedBy("this")
    private long unsettled;

    @GuardedBy("this")
    private boolean getsRefunds;

    /** The granted entries whose attempts have not started, oldest first. */
    @GuardedBy("this")
    private final IntrusiveList<QueueEntry> reservations = new IntrusiveList<>();

    @GuardedBy("this")
    private long reservedTokens;

    /**
     * A granted entry that has yet to check its other rate limits. Later attempts wait for that check, so that they cannot overtake the
     * entry at those limits.
     */
    @GuardedBy("this")
    private @Nullable QueueEntry checking;

    @GuardedBy("this")
    private @Nullable RatePause pause;

    @GuardedBy("this")
    private final ReportedQuota reported = new ReportedQuota();

    @GuardedBy("this")
    private @Nullable Host host;

    @GuardedBy("this")
    private @Nullable Timer timer;

    /** Null until a part uses this limiter. */
    @GuardedBy("this")
    private @Nullable RateCopies copies;

    public RateLimiter(RateAlgorithm algorithm) {
        this.algorithm = algorithm;
    }

    /** Returns a new limiter with the same rate and the given burst size. */
    public RateLimiter withBurst(int tokens) {
        return new RateLimiter(algorithm.withBurst(tokens));
    }

    /** Returns the limiter's ID. IDs increase in creation order, and define the lock order for multiple limiters. */
    public long id() {
        return id;
    }

    /** Returns the number of waiting threads. */
    public synchronized int waiting() {
        return waiting.size();
    }

    /** Prevents attempts from starting for {@code nanos}. Never shortens a pause that is in progress. */
    public synchronized void pause(Host clock, long nanos) {
        long now = now(clock);
        if (nanos > pauseNanosLeft(now)) {
            pause = new RatePause(now + nanos, algorithm);
            serve();
        }
    }

    /** Returns the number of tokens per period. */
    public int permits() {
        return algorithm.permits();
    }

    /** Changes the number of tokens per period, and serves the waiters accordingly. Attempts check their reservations when they start. */
    public synchronized void resize(int permits) {
        if (permits == algorithm.permits()) {
            return;
        }
        long now = host == null ? 0 : host.nanoTime(); // not the caller's clock: switching to it would make all tokens available
        forgetPauseIfRecovered(now);
        algorithm.resize(now, permits);
        if (copies != null) {
            copies.forEach(copy -> copy.resize(permits));
        }
        if (pause != null) {
            pause.follow(now, algorithm);
        }
        for (QueueEntry entry = reservations.first(); entry != null; entry = reservations.next(entry)) {
            if (entry.rateLease != null) {
                entry.rateLease.shorten();
            }
        }
        requeueUnreachable();
        serve();
    }

    public RateUsage usage() {
        return usage;
    }

    /** Returns the algorithm, whose state may be used only under this object's lock. */
    RateAlgorithm algorithm() {
        return algorithm;
    }

    OverloadControl overload() {
        return overload;
    }

    /** Returns how long it takes to replenish all tokens. */
    long refillNanos() {
        return nanosForRefills(1);
    }

    long nanosForRefills(double refills) {
        return nanosFor(refills * algorithm.capacity());
    }

    /**
     * Returns the current time on {@code clock}. If the host has changed since the last call, this method also makes all tokens available.
     */
    synchronized long now(Host clock) {
        long now = clock.nanoTime();
        if (host != clock) {
            host = clock;
            algorithm.reset(now);
            copies = null;
            pause = null;
            reported.forget();
        }
        return now;
    }

    // Copies for parts

    synchronized @Nullable RateCopies copies() {
        return copies;
    }

    /** Returns the copies, and creates them if necessary. */
    @CanIgnoreReturnValue
    synchronized RateCopies requireCopies(Host clock) {
        now(clock);
        if (copies == null) {
            copies = new RateCopies(this);
        }
        return copies;
    }

    // Starting an attempt

    /**
     * Returns 0 if an attempt may start now. Otherwise, returns the estimated wait time. {@code last} is the attempt's previous entry in
     * this limiter's queue, if any.
     */
    synchronized long expectedWait(long now, long cost, long ticket, @Nullable QueueEntry last) {
        if (cost == 0) {
            return pauseNanosLeft(now);
        }
        QueueEntry first = waiting.main().first();
        long rank = last == null ? ticket : last.position;
        boolean outranked = isCheckingBefore(rank) || (first != null && first.rank() < rank);
        if (last != null && last.granted && !(outranked && last.needsOtherRates)) {
            return nanosUntil(now, cost, 0); // a pause, a debit or an older attempt may have intervened since the grant
        }
        long wait = nanosUntil(now, cost, reservedBefore(rank));
        long backlog = first == null || first.position > rank ? 0 : nanosFor((double) cost * waiting.size());
        return (wait == UNKNOWN ? refillNanos() : wait) + backlog;
    }

    synchronized Charge charge(long now, long tokens) {
        Charge charge = algorithm.charge(now, tokens);
        return pause == null ? charge : pause.charge(now, tokens, charge);
    }

    /** Counts a starting attempt against the quota that the service has reported. */
    synchronized ReportedQuota.Position onStarted(long cost) {
        return reported.onStarted(cost);
    }

    /** Corrects that count. If {@code extra} is negative, the caller must go on to {@link #refund}, which serves the waiters. */
    synchronized void onSettled(ReportedQuota.Position attempt, long extra) {
        reported.onSettled(attempt, extra);
    }

    /** Records that the service allows {@code tokens} more after {@code attempt}, until its quota resets in {@code nanos}. */
    synchronized void report(Host clock, ReportedQuota.Position attempt, long tokens, long nanos) {
        if (reported.report(attempt, tokens, now(clock) + nanos)) {
            requeueUnreachable();
            serve();
        }
    }

    /** Refunds tokens. {@code announced} is the amount that the attempt had {@linkplain #addUnsettled announced} as refundable. */
    synchronized void refund(Host clock, Charge charge, long tokens, long announced) {
        charge.refund(now(clock), tokens);
        if (!getsRefunds || tokens > announced) { // reconsider the unreachable entries, unless isUnreachable anticipated this refund
            requeueUnreachable();
        }
        getsRefunds = true;
        serve();
    }

    synchronized void addUnsettled(long tokens) {
        unsettled += tokens;
    }

    synchronized void removeUnsettled(long tokens) {
        unsettled -= tokens;
        if (tokens > 0 && getsRefunds) {
            serve(); // the first waiter may have depended on a refund of these tokens
        }
    }

    /** Returns the current pause, or null if the rate limit is neither paused nor recovering from a pause. */
    synchronized @Nullable RatePause currentPause() {
        return pause;
    }

    synchronized void postpone(Host clock, long supposed, long tokens) {
        // The timer needs no update: if it fires too early, it serves no waiter and is rescheduled.
        algorithm.postpone(supposed, now(clock), tokens);
    }

    // Waiting

    /** Queues {@code entry}. Its waiter is signaled once the entry has been granted a reservation. */
    synchronized void enqueue(QueueEntry entry, long ticket) {
        waiting.add(entry, ticket);
        if (waiting.main().first() == entry) {
            serve();
        }
    }

    /** Removes {@code entry} from the queue, or cancels its reservation. Does nothing if the entry is neither queued nor granted. */
    synchronized void withdraw(QueueEntry entry) {
        boolean blocksOthers = entry.granted || waiting.main().first() == entry;
        waiting.remove(entry);
        if (reservations.remove(entry)) {
            reservedTokens -= entry.cost;
            entry.granted = false;
            checking = checking == entry ? null : checking;
        }
        if (blocksOthers) {
            serve();
        }
    }

    /**
     * Called when the attempt that holds {@code reservation} finds that it must wait for another rate limit or for permits. Cancels the
     * reservation after the time that {@code nanos} computes from the current limit.
     */
    synchronized void lease(QueueEntry reservation, LongSupplier nanos) {
        reservation.rateLease = new RateLease(reservation.host(), nanos, () -> withdraw(reservation));
        if (checking == reservation) {
            checking = null;
            serve();
        }
    }

    /** Returns whether an attempt with this ticket would be first in the queue. */
    synchronized boolean wouldServeNext(long ticket) {
        QueueEntry first = waiting.main().first();
        return first == null || first.rank() > ticket;
    }

    synchronized String describeWait(QueueEntry entry) {
        long now = entry.host().nanoTime();
        String paused = pauseNanosLeft(now) > 0 ? "paused, " : "";
        String usedUp = reported.nanosUntil(now, entry.cost) > 0 ? "the service's quota is used up, " : "";
        return "waiting for " + this + " (" + paused + usedUp + entry.countedIn(waiting.size()) + " waiting)";
    }

    /** Grants a reservation to each waiting thread whose tokens are available, and sets the timer for the next waiter. */
    synchronized void serve() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        for (QueueEntry next = waiting.main().first(); next != null && timer == null; next = waiting.main().first()) {
            try {
                long now = now(next.host());
                long wait = nanosUntil(now, 1, reservedBefore(next.rank()));
                if (wait == 0) {
                    if (isUnreachable(next, now)) {
                        unreachable.place(next);
                        next.listener.run();
                        continue;
                    }
                    if (!waiting.trySelect(next)) {
                        continue;
                    }
                    wait = nanosUntil(now, next.cost, reservedBefore(next.rank()));
                }
                if (wait == 0) {
                    grant(next);
                } else if (wait == UNKNOWN) {
                    return; // the timer is set when the attempt with the reservation starts
                } else {
                    timer = next.host().schedule(wait, this::serve);
                }
            } catch (Throwable thrown) { // fail the waiter, because without a timer nothing would wake it
                waiting.remove(next);
                next.waiter.fail(thrown);
            }
        }
    }

    @GuardedBy("this")
    private boolean isUnreachable(QueueEntry entry, long now) {
        long tokens = Math.min(entry.cost, algorithm.capacity()) - (getsRefunds ? unsettled : 0);
        return entry.hasDeadline() && tokens > 1 && nanosUntil(now, tokens, 0) >= entry.deadline() - now;
    }

    @GuardedBy("this")
    private void requeueUnreachable() {
        for (QueueEntry entry = unreachable.first(); entry != null; entry = unreachable.first()) {
            waiting.main().place(entry);
        }
    }

    @GuardedBy("this")
    private void grant(QueueEntry entry) {
        waiting.remove(entry);
        reservations.addSorted(entry, WaitLine.BY_POSITION);
        reservedTokens += entry.cost;
        entry.granted = true;
        checking = entry.needsOtherRates ? entry : checking;
        entry.waiter.signal();
    }

    /** Returns how many reserved tokens are unavailable to an attempt with this rank; 0 if the attempt is older than all reservations. */
    @GuardedBy("this")
    private long reservedBefore(long rank) {
        if (isCheckingBefore(rank)) {
            return algorithm.capacity();
        }
        QueueEntry oldest = reservations.first();
        return oldest == null || rank < oldest.position ? 0 : reservedTokens;
    }

    @GuardedBy("this")
    private boolean isCheckingBefore(long rank) {
        return checking != null && checking.rank() < rank;
    }

    /**
     * Returns the time until {@code cost} tokens are available in addition to the reserved tokens, or {@link #UNKNOWN}. The cost is capped
     * at the capacity, except for the reported quota.
     */
    @GuardedBy("this")
    private long nanosUntil(long now, long cost, long reserved) {
        long tokens = reserved + Math.min(cost, algorithm.capacity());
        if (tokens > algorithm.capacity()) {
            return UNKNOWN;
        }
        forgetPauseIfRecovered(now);
        long own = Math.max(algorithm.nanosUntil(now, tokens), pause == null ? 0 : pause.nanosUntil(now, tokens));
        return Math.max(own, reported.nanosUntil(now, reserved + cost));
    }

    @GuardedBy("this")
    private void forgetPauseIfRecovered(long now) {
        if (pause != null && pause.hasRecovered(now)) {
            pause = null;
        }
    }

    @GuardedBy("this")
    private long pauseNanosLeft(long now) {
        return pause == null ? 0 : pause.nanosLeft(now);
    }

    long nanosFor(double tokens) {
        return Math.clamp((long) (tokens * algorithm.nanosPerToken()), 1, Durations.MAX_NANOS);
    }

    @Override
    public String toString() {
        return "rate " + algorithm;
    }
}

package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.host.Host;
import dev.braid.internal.limit.DurationEstimate.Pricing;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a pool or a rate is overloaded, and decides which waiting attempts are not worth starting. Thread-safe.
 *
 * <p>Under sustained overload, a FIFO queue grows until every attempt reaches the head of the queue just before the deadline. The attempt
 * then uses the resource and is cancelled, so goodput falls to zero. Skipping those attempts leaves the resource to others that can finish.
 *
 * <p><b>Episodes.</b> An episode starts when an attempt that had to wait misses its deadline or is rejected. The episode ends when neither
 * event has occurred for a while. Outside an episode, nothing is estimated, stored or skipped.
 *
 * <p><b>Pressure.</b> Skipping pays off only if the capacity goes to a call that would otherwise fail. In a long but stable queue, such as
 * that of a batch, skipping just turns a likely success into a certain failure. The time that a waiter must have left therefore grows with
 * the fraction of calls that miss their deadlines.
 *
 * <p><b>Calls.</b> All attempts under one deadline succeed or fail together, whether they are the tasks of one run or the successive
 * queries of a request, with or without timeouts of their own. They are therefore admitted together: once one attempt has been selected,
 * the others are never skipped, and under full pressure they move to the front of the queue. For the same reason, durations cover whole
 * calls.
 */
final class OverloadControl {

    /** The minimum time for which an overload episode continues after the last missed deadline. Long queueing times extend it. */
    private static final long LINGER_NANOS = 5_000_000_000L;

    /**
     * A failure this close to the deadline, as a fraction of the time budget, counts as a missed deadline. A client that derives its own
     * timeout from the deadline times out slightly early.
     */
    private static final double DEADLINE_TOLERANCE = 0.02;

    /** The fraction of calls that must miss their deadlines for the pressure to reach its maximum of 1. */
    static final double FULL_PRESSURE = 0.2;

    private final Pricing pricing;

    /**
     * The host whose clock times the current overload episode; null outside an episode. Written under the lock, and read without the lock
     * as a quick check.
     */
    private volatile @Nullable Host episodeHost;

    @GuardedBy("this")
    private long episodeEnd;

    @GuardedBy("this")
    private MovingRatio deadlineMissRatio = new MovingRatio();

    /** The keys are {@link Requester#policy} values and {@link PolicyGroup}s. */
    @GuardedBy("this")
    private final Map<Object, CallHistory> histories = new WeakHashMap<>(1);

    /** The keys are {@link ContextNode#deadlineKey} values. */
    @GuardedBy("this")
    private final Map<Object, CallState> calls = new WeakHashMap<>(1);

    private enum PolicyGroup { ALL_POLICIES, NEW_POLICIES }

    OverloadControl(Pricing pricing) {
        this.pricing = pricing;
    }

    /** Returns whether an overload episode is in progress on the given host. */
    boolean isActive(Host host) {
        return episodeHost == host && !endEpisodeIfOver(host, host.nanoTime());
    }

    /** Counts a new entry, and returns whether it should overtake the calls that have not started. */
    synchronized boolean onQueued(QueueEntry entry) {
        if (!entry.hasDeadline()) {
            deadlineMissRatio.countCall();
            return false;
        }
        callOf(entry);
        return pressure() == 1 && continuesCall(entry, Integer.MAX_VALUE);
    }

    /**
     * Returns whether {@code entry} continues a started call that has at most {@code maxUnfinished} attempts waiting or running. Always
     * false for hedges and batches.
     */
    synchronized boolean continuesCall(QueueEntry entry, int maxUnfinished) {
        CallState call = entry.call != null || !entry.hasDeadline() ? entry.call : calls.get(ownerOf(entry).deadlineKey());
        return call != null && call.hasStarted() && !call.isBatch() && call.unfinishedAttempts() <= maxUnfinished && !entry.isHedge;
    }

    /**
     * Returns whether the call that {@code entry} belongs to has started; always false for a hedge. The entry must be queued and have a
     * deadline.
     */
    synchronized boolean hasStarted(QueueEntry entry) {
        return callOf(entry).hasStarted() && !entry.isHedge;
    }

    /** Returns whether {@code entry} should be skipped, because it has too little time left. */
    synchronized boolean isHopeless(QueueEntry entry) {
        return !entry.selected && entry.hasDeadline() && !callOf(entry).hasStarted() && isTooLate(entry, callOf(entry).history);
    }

    /** Marks a selected entry's call as started, unless the call has already started. */
    synchronized void startCall(QueueEntry entry) {
        CallState call = entry.hasDeadline() ? callOf(entry) : null;
        if (call != null && !call.hasStarted()) {
            call.start(entry);
            updateHistories(call, CallHistory::onStarted);
            entry.context.deadlineOwner().watchExpiry(() -> onExpired(call));
        }
    }

    /** Starts an overload episode, so that started calls can be distinguished from new calls the next time the queue is full. */
    synchronized void onQueueFull(QueueEntry entry) {
        if (entry.hasDeadline()) {
            extendEpisode(entry.host(), entry.arrivedAt, entry.budget());
        }
    }

    /** Records that the attempt of {@code entry} has returned a result. */
    void onSucceeded(QueueEntry entry) {
        if (entry.hasDeadline() && (episodeHost != null || entry.context.ownCause() != null)) {
            entry.succeeded = true;
            onFinished(entry, 0);
        }
    }

    /** Records that the attempt of {@code entry} has thrown an exception, either while queued or afterward. */
    void onThrew(QueueEntry entry) {
        // Ignore rejected attempts. They never queued, and would dilute the fraction of calls that time out.
        if (entry.hasDeadline() && entry.ticket != 0) {
            onFinished(entry, (long) (DEADLINE_TOLERANCE * entry.budget()));
        }
    }

    private void onFinished(QueueEntry entry, long tolerance) {
        long now = entry.host().nanoTime();
        boolean missed = entry.deadline() - now <= tolerance;
        if (!missed && episodeHost == null) {
            return;
        }
        synchronized (this) {
            if (missed) {
                extendEpisode(entry.host(), now, 2 * ((entry.selected ? entry.selectedAt : now) - entry.arrivedAt));
            } else if (endEpisodeIfOver(entry.host(), now)) {
                return;
            }
            if (entry.selected) {
                startCall(entry); // the entry may have been selected before the episode started
            }
            CallState call = callOf(entry);
            call.finishAttempt(entry, now);
            if (missed) {
                onMissed(call, now);
            }
            if (call.hasStarted() && call.isIdle()) {
                updateHistories(call, history -> history.add(call));
            }
        }
    }

    @GuardedBy("this")
    private void onMissed(CallState call, long now) {
        boolean first = call.markMissed();
        if (first || call.isBatch()) {
            deadlineMissRatio.countHit();
        }
        if (first && !call.hasStarted()) {
            updateHistories(call, history -> history.onTimedOutInQueue(now));
        }
    }

    /** Records a call that misses its deadline while none of its attempts is active. Such a miss would otherwise go unnoticed. */
    private synchronized void onExpired(CallState call) {
        if (call.isIdle() && call.hasFullResult()) {
            deadlineMissRatio.countHit();
            updateHistories(call, history -> history.onFailedLate(call.nanosLeftAtStart()));
        }
    }

    @GuardedBy("this")
    private boolean isTooLate(QueueEntry entry, CallHistory history) {
        long now = entry.host().nanoTime();
        long own = history.nanosNeeded(now, entry.budget(), pressure());
        // If policies had different thresholds, the policy with the lowest threshold would starve the others. The larger safety margin is
        // therefore applied only to the estimate that all policies share, so that policies with similar durations get the same threshold.
        long common = Math.min(own, historyOf(PolicyGroup.ALL_POLICIES).nanosNeeded(now, entry.budget(), pressure()));
        double threshold = Math.max(own * (1 + deadlineMissRatio.value() / 8), common * Math.min(2, 1 + 2 * deadlineMissRatio.value()));
        // Any call may spend a third of its slack in the queue. Otherwise a call with a tight deadline would be skipped however short the
        // queue is.
        return entry.deadline() - now < threshold && now - entry.arrivedAt > (entry.budget() - history.median()) / 3;
    }

    @GuardedBy("this")
    private double pressure() {
        return Math.min(1, deadlineMissRatio.value() / FULL_PRESSURE);
    }

    @GuardedBy("this")
    private void extendEpisode(Host host, long now, long nanos) {
        long end = now + Math.max(LINGER_NANOS, nanos);
        episodeEnd = endEpisodeIfOver(host, now) || end - episodeEnd > 0 ? end : episodeEnd;
        episodeHost = host;
    }

    /** Ends the overload episode if it has expired, and returns true if no episode is in progress afterward. */
    private synchronized boolean endEpisodeIfOver(Host host, long now) {
        if (episodeHost != null && (episodeHost != host || now - episodeEnd >= 0)) {
            episodeHost = null;
            histories.clear();
            calls.clear();
            deadlineMissRatio = new MovingRatio();
        }
        return episodeHost == null;
    }

    @GuardedBy("this")
    private CallState callOf(QueueEntry entry) {
        if (entry.call != null) {
            return entry.call;
        }
        Object key = ownerOf(entry).deadlineKey();
        CallState known = calls.get(key);
        CallState call = known != null ? known : new CallState(historyFor(entry.requester));
        calls.put(key, call);
        updateHistories(call, known == null ? CallHistory::onArrived : history -> history.remove(call));
        if (known == null || call.isBatch()) {
            deadlineMissRatio.countCall();
        }
        call.addAttempt();
        entry.call = call;
        return call;
    }

    /**
     * Returns the context that identifies the entry's call, normally the context of the outermost enclosing call. The outward search stops
     * short of any call that is a batch or has missed a deadline, because the parts of such a call are independent.
     */
    @GuardedBy("this")
    private ContextNode ownerOf(QueueEntry entry) {
        ContextNode owner = entry.context.deadlineOwner();
        for (ContextNode outer = owner.enclosingCall(); outer != null; outer = owner.enclosingCall()) {
            CallState call = calls.get(outer.deadlineKey());
            if (call != null && (call.isBatch() || call.hasMissed())) {
                break;
            }
            owner = outer;
        }
        return owner;
    }

    @GuardedBy("this")
    private void updateHistories(CallState call, Consumer<CallHistory> update) {
        update.accept(call.history);
        update.accept(historyOf(PolicyGroup.ALL_POLICIES));
    }

    /**
     * Returns the history for a new call. A policy whose name contains a unique ID is never used twice, so the first calls of all new
     * policies share one history.
     */
    @GuardedBy("this")
    private CallHistory historyFor(Requester requester) {
        boolean isFirst = requester.isNewPolicy() && !histories.containsKey(requester.policy());
        CallHistory own = historyOf(requester.policy());
        return isFirst ? historyOf(PolicyGroup.NEW_POLICIES) : own;
    }

    @GuardedBy("this")
    private CallHistory historyOf(Object key) {
        return histories.computeIfAbsent(key, _ -> new CallHistory(pricing));
    }
}

package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.host.Host;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a pool or a rate is overloaded, and decides which waiting attempts are not worth starting. Thread-safe.
 *
 * <p>Under sustained overload, a FIFO queue grows until every attempt reaches its head just before the deadline. The attempt then uses the
 * resource and is cancelled, so goodput falls to zero. Skipping those attempts leaves the resource to others that can finish.
 *
 * <p><b>Episodes.</b> An episode starts when an attempt that had to wait misses its deadline, and ends when none has for a while. Outside
 * an episode, nothing is estimated, stored or skipped.
 *
 * <p><b>Calls.</b> All attempts under one deadline succeed or fail together, whether they are the tasks of one run or the successive
 * queries of a request. So they are admitted together: once one has been selected, the others are never skipped, and under the strict
 * {@link AdmissionRule} they move to the front of the queue. For the same reason, a duration is measured from the start of the call. Hold
 * times alone would admit a call with enough time for its first task, but not for those that follow.
 */
final class OverloadControl {

    /** How long an episode outlasts the last missed deadline, at least. A queue that turns over more slowly needs longer. */
    private static final long LINGER_NANOS = 5_000_000_000L;

    /** A client that derives its own timeout from the deadline gives up a little earlier: within this fraction of its budget. */
    private static final double DEADLINE_TOLERANCE = 0.02;

    /** Later attempts of a call queue at the back, so that one long batch cannot monopolize the limit. */
    private static final int MAX_PROMOTIONS_PER_CALL = 128;

    /** Later attempts of a call are not sampled, so that one long batch does not replace all samples of its policy. */
    private static final int MAX_SAMPLES_PER_CALL = 64;

    /** The clock of the current episode; null if there is no episode. Written under the lock, and read without it as a quick check. */
    private volatile @Nullable Host episodeHost;

    @GuardedBy("this")
    private long episodeEnd;

    /** The keys are {@link QueueEntry#policy} values. */
    @GuardedBy("this")
    private final Map<Object, AdmissionRule> rules = new WeakHashMap<>(1);

    /** The keys are the contexts that set the deadlines. */
    @GuardedBy("this")
    private final Map<ContextNode, CallState> calls = new WeakHashMap<>(1);

    /** How an attempt ended. Only {@code FINISHED}, with a result or a failure of its own, gives a true duration. */
    private enum Ending { FINISHED, CANCELLED, MISSED_DEADLINE }

    /** The attempts that share a deadline. Used under the lock of the enclosing class. */
    static final class CallState {

        private final long arrivedAt;
        private final long deadline;

        /** The rule of the policy whose attempt started the call; until then, whose attempt was seen first. */
        private AdmissionRule rule;

        private boolean started;
        private long startedAt;
        private int unfinishedAttempts;
        private int samples;
        private int promotions;
        private boolean wasSkipped;
        private boolean missed;

        private CallState(QueueEntry first, AdmissionRule rule) {
            this.arrivedAt = first.arrivedAt;
            this.deadline = first.deadline();
            this.rule = rule;
        }

        private void onMissed() {
            if (!missed) {
                missed = true;
                rule.onMissed(arrivedAt, deadline);
                if (started) {
                    rule.onWasted();
                }
            }
        }
    }

    /** Returns whether an episode is in progress on this clock. */
    boolean isActive(Host host) {
        return episodeHost == host && !endEpisodeIfOver(host, host.nanoTime());
    }

    /** An empty queue shows that the overload was only a burst. */
    synchronized void onFoundQueueEmpty(QueueEntry entry) {
        ruleFor(entry, entry.arrivedAt).relax(entry.arrivedAt);
    }

    /** Returns whether a new entry belongs to a call that has started, and should overtake the calls that have not. */
    synchronized boolean tryPromote(QueueEntry entry) {
        CallState call = callOf(entry);
        return call.started && call.rule.isStrict(entry.arrivedAt) && call.promotions++ < MAX_PROMOTIONS_PER_CALL;
    }

    /**
     * Returns whether {@code entry} should be skipped, because it has too little time left.
     *
     * @param fractionWithDeadline how much of the queue could be skipped. If that is the smaller part, a strict rule would not shorten the
     *     queue, but only hand the capacity to the others
     */
    synchronized boolean isHopeless(QueueEntry entry, double fractionWithDeadline) {
        if (entry.selected || !entry.hasDeadline() || callOf(entry).started) {
            return false;
        }
        long now = entry.host().nanoTime();
        AdmissionRule rule = ruleFor(entry, now);
        boolean strict = rule.isStrict(now) && fractionWithDeadline > 0.5;
        boolean hopeless = entry.deadline() - now < (strict ? rule.strictNanos(entry.budget()) : rule.lenientNanos(entry.budget()));
        callOf(entry).wasSkipped |= hopeless;
        return hopeless;
    }

    /** Starts the call of a selected entry, unless it has started. Returns whether it has skipped entries that need to be restored. */
    synchronized boolean startCall(QueueEntry entry) {
        CallState call = entry.hasDeadline() ? callOf(entry) : null;
        if (call == null || call.started) {
            return false;
        }
        long now = entry.host().nanoTime();
        call.rule = ruleFor(entry, now);
        call.rule.onStarted(now);
        call.started = true;
        call.startedAt = entry.selectedAt;
        entry.context.deadlineOwner().watchExpiry(() -> onExpired(call));
        return call.wasSkipped;
    }

    /** Records that the attempt of {@code entry} has returned a result. */
    void onSucceeded(QueueEntry entry) {
        if (entry.hasDeadline() && (episodeHost != null || entry.context.ownCause() != null)) {
            long now = entry.host().nanoTime();
            record(entry, now, entry.deadline() - now <= 0 ? Ending.MISSED_DEADLINE : Ending.FINISHED);
        }
    }

    /** Records that the attempt of {@code entry} has thrown, in the queue or later. */
    void onThrew(QueueEntry entry) {
        if (entry.hasDeadline() && entry.ticket != 0) { // rejected calls never queued, and would dilute the fraction that times out
            long now = entry.host().nanoTime();
            if (entry.deadline() - now <= (long) (DEADLINE_TOLERANCE * entry.budget())) {
                record(entry, now, Ending.MISSED_DEADLINE);
            } else if (episodeHost != null) {
                record(entry, now, entry.context.isCancelledHereOrAbove() ? Ending.CANCELLED : Ending.FINISHED);
            }
        }
    }

    private synchronized void record(QueueEntry entry, long now, Ending ending) {
        boolean over = endEpisodeIfOver(entry.host(), now);
        if (ending == Ending.MISSED_DEADLINE) {
            long end = now + Math.max(LINGER_NANOS, 2 * ((entry.selected ? entry.selectedAt : now) - entry.arrivedAt));
            episodeEnd = over || end - episodeEnd > 0 ? end : episodeEnd;
            episodeHost = entry.host();
        } else if (over) {
            return;
        }
        if (entry.selected) {
            startCall(entry); // it may have been selected before the episode
        }
        CallState call = callOf(entry);
        call.unfinishedAttempts--;
        if (ending == Ending.MISSED_DEADLINE) {
            call.onMissed();
        }
        if (call.started && call.samples < MAX_SAMPLES_PER_CALL) {
            call.samples++;
            if (ending == Ending.FINISHED) {
                call.rule.durations.addFinished(now - call.startedAt);
            } else {
                call.rule.durations.addCutOff(now - call.startedAt);
            }
        }
    }

    /** Notices a call that misses its deadline outside its attempts, where nothing else would report it. */
    private synchronized void onExpired(CallState call) {
        if (call.unfinishedAttempts == 0 && !call.missed) {
            call.onMissed();
            call.rule.onFailedLate(call.deadline - call.startedAt);
        }
    }

    /** Returns true if no episode is in progress afterward. */
    private synchronized boolean endEpisodeIfOver(Host host, long now) {
        if (episodeHost != null && (episodeHost != host || now - episodeEnd >= 0)) {
            episodeHost = null;
            rules.clear();
            calls.clear();
        }
        return episodeHost == null;
    }

    @GuardedBy("this")
    private CallState callOf(QueueEntry entry) {
        if (entry.call == null) {
            entry.call = calls.computeIfAbsent(entry.context.deadlineOwner(), _ -> {
                AdmissionRule rule = ruleFor(entry, entry.host().nanoTime());
                rule.onArrived();
                return new CallState(entry, rule);
            });
            entry.call.unfinishedAttempts++;
        }
        return entry.call;
    }

    @GuardedBy("this")
    private AdmissionRule ruleFor(QueueEntry entry, long now) {
        AdmissionRule rule = rules.get(entry.policy);
        if (rule == null || rule.isStale(now, entry.budget())) {
            rule = new AdmissionRule(now);
            rules.put(entry.policy, rule);
        }
        return rule;
    }
}

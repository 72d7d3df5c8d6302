package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.host.Host;
import dev.braid.internal.limit.DurationEstimate.Ending;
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
 * queries of a request. So they are admitted together: once one has been selected, the others are never skipped. For the same reason, a
 * duration is measured from the start of the call, not of the attempt. Hold times alone would admit a call with enough time for its first
 * task, but not for those that follow it through the queue.
 */
final class OverloadControl {

    /** How long an episode outlasts the last missed deadline, at least. A queue that turns over more slowly needs longer. */
    private static final long LINGER_NANOS = 5_000_000_000L;

    /** A client whose own timeout was derived from the deadline, in whole milliseconds, gives up this much earlier. */
    private static final long DEADLINE_TOLERANCE_NANOS = 1_000_000;

    /** Later attempts of a call are not sampled, so that one long batch does not replace all samples of its policy. */
    private static final int MAX_SAMPLES_PER_CALL = 64;

    /** The clock of the current episode; null if there is no episode. Written under the lock, and read without it as a quick check. */
    private volatile @Nullable Host episodeHost;

    @GuardedBy("this")
    private long episodeEnd;

    /** The keys are {@link QueueEntry#policy} values. */
    @GuardedBy("this")
    private final Map<Object, DurationEstimate> estimates = new WeakHashMap<>(1);

    /** The keys are the contexts that set the deadlines. */
    @GuardedBy("this")
    private final Map<ContextNode, CallState> calls = new WeakHashMap<>(1);

    /** The attempts that share a deadline. Used under the lock of the enclosing class. */
    static final class CallState {

        /** The estimate that admitted the call, and gets its samples; null until the call has started. */
        private @Nullable DurationEstimate admittedBy;

        private long startedAt;
        private int samples;
        private boolean wasSkipped;
    }

    /** Returns whether an episode is in progress on this clock. */
    boolean isActive(Host host) {
        return episodeHost == host && !endEpisodeIfOver(host, host.nanoTime());
    }

    /** Returns whether {@code entry} should be skipped, because it has too little time left. */
    synchronized boolean isHopeless(QueueEntry entry) {
        if (entry.selected || !entry.hasDeadline()) {
            return false;
        }
        CallState call = callOf(entry);
        long now = entry.host().nanoTime();
        boolean hopeless = call.admittedBy == null && entry.deadline() - now < estimateFor(entry).requiredNanos(now, entry.budget());
        call.wasSkipped |= hopeless;
        return hopeless;
    }

    /** Starts the call of a selected entry, unless it has started. Returns whether it has skipped entries that need to be restored. */
    synchronized boolean startCall(QueueEntry entry) {
        CallState call = entry.hasDeadline() ? callOf(entry) : null;
        if (call == null || call.admittedBy != null) {
            return false;
        }
        call.admittedBy = estimateFor(entry);
        call.startedAt = entry.selectedAt;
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
        if (entry.hasDeadline()) {
            long now = entry.host().nanoTime();
            if (entry.deadline() - now < DEADLINE_TOLERANCE_NANOS) {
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
        if (call.admittedBy != null && call.samples < MAX_SAMPLES_PER_CALL) {
            call.samples++;
            call.admittedBy.add(now, now - call.startedAt, ending);
        }
    }

    /** Returns true if no episode is in progress afterward. */
    private synchronized boolean endEpisodeIfOver(Host host, long now) {
        if (episodeHost != null && (episodeHost != host || now - episodeEnd >= 0)) {
            episodeHost = null;
            estimates.clear();
            calls.clear();
        }
        return episodeHost == null;
    }

    @GuardedBy("this")
    private CallState callOf(QueueEntry entry) {
        if (entry.call == null) {
            entry.call = calls.computeIfAbsent(entry.context.deadlineOwner(), _ -> new CallState());
        }
        return entry.call;
    }

    @GuardedBy("this")
    private DurationEstimate estimateFor(QueueEntry entry) {
        return estimates.computeIfAbsent(entry.policy, _ -> new DurationEstimate());
    }
}

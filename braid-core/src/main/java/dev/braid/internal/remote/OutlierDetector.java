package dev.braid.internal.remote;

import dev.braid.internal.wire.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Detects members on which a function fails far more often than on the others, and <em>rests</em> those members. A resting member
 * temporarily receives almost no tasks. A member that fails fast always has a free slot, and would otherwise get most of the tasks. Used
 * under the lock of the {@link Cluster}.
 *
 * <p><b>Detection</b> is a CUSUM test (Page, 1954) against the mean failure rate of the other members. If the other members have no
 * failures, six consecutive failures are enough; the higher their failure rate, the more failures are needed. Each member has equal weight
 * in that mean; otherwise two broken members would make each other look normal through sheer volume. A member whose first tasks are still
 * running counts as healthy, because a broken member can fail a whole run before any task succeeds.
 *
 * <p><b>Confirmation.</b> The evidence can be misleading, because a stretch of bad input or a general outage reaches one member first. A
 * rest period therefore starts silently, and ends as soon as the other members fail too. A <em>probe</em> is a single task sent to the
 * resting member. A warning is logged only if probes keep failing while later tasks succeed elsewhere.
 *
 * <p>Probes back off exponentially. Each failed probe costs a task, so the maximum backoff grows with the duration of the tasks.
 */
final class OutlierDetector {

    /**
     * The log-likelihood ratio at which a member is treated as an outlier. A healthy member reaches this threshold about once in
     * e<sup>14</sup> tasks.
     */
    private static final double THRESHOLD = 14;

    /** The failure rate that is considered normal even if the other members have no failures. */
    private static final double MIN_BASELINE = 0.05;

    // The margins by which a member's failure rate must exceed the other members' mean. The first margin applies to becoming an outlier,
    // and the second to remaining an outlier.
    private static final double MARGIN_TO_START = 0.3;
    private static final double MARGIN_TO_CONTINUE = 0.15;

    // Each outcome has a weight of 1/N in the moving average, where N is one of these values. Probes are rare, so they weigh more.
    private static final int SMOOTHING = 16;
    private static final int PROBE_SMOOTHING = 2;

    /**
     * The significance level for confirming an outlier. The probability of a healthy member failing the same number of consecutive probes
     * must be below this value.
     */
    private static final double SIGNIFICANCE = 0.005;

    /** The minimum interval between warnings about one member. A member on which only some tasks fail may become an outlier repeatedly. */
    private static final long LOG_INTERVAL_NANOS = 3_600_000_000_000L;

    private static final long MIN_BACKOFF_NANOS = 1_000_000_000;
    private static final long MAX_BACKOFF_NANOS = 30_000_000_000L;

    /** Statistics about the recent outcomes on one member. */
    private static final class TrackRecord {
        long outcomes;
        double failureRate;
        double evidence;
        long nextLogAt; // on the AwakeClock
    }

    /** The state of a member that is resting, that is, receiving only probes. Tasks are identified by {@link SentTask#sequence}. */
    private static final class Rest {
        long firstTask; // the first task sent to any member after this member started resting
        long lastProbe;
        long nextProbeAt;
        long backoffNanos = MIN_BACKOFF_NANOS;
        int failedProbes; // the number of consecutive failed probes
        boolean othersSucceed;
        boolean isConfirmed;
    }

    private final AwakeClock clock;
    private final Map<MemberLink, TrackRecord> records = new HashMap<>();
    private final Map<MemberLink, Rest> resting = new HashMap<>();
    private double sumOfRates;
    private long nextTask;
    private long maxBackoffNanos = Long.MAX_VALUE / 4; // unbounded until a task has succeeded

    OutlierDetector(AwakeClock clock) {
        this.clock = clock;
    }

    /**
     * Returns whether the task should avoid the member. A retry is never used as a probe, because the retry may be the task's last chance.
     */
    boolean isResting(MemberLink link, SentTask task) {
        Rest rest = resting.get(link);
        return rest != null && (task.retry.isRetry() || clock.hostTime() - rest.nextProbeAt < 0);
    }

    /** Returns the fraction of recent tasks that failed on a member. */
    double failureRate(MemberLink link) {
        TrackRecord record = records.get(link);
        return record == null ? 0 : record.failureRate;
    }

    /** Returns whether tasks are failing on all {@code memberCount} members. */
    boolean failsEverywhere(long memberCount) {
        return sumOfRates > memberCount - 0.5;
    }

    void onSent(MemberLink link, SentTask task) {
        task.sequence = nextTask++;
        records.computeIfAbsent(link, _ -> new TrackRecord());
        Rest rest = resting.get(link);
        if (rest != null) {
            rest.lastProbe = task.sequence;
            rest.nextProbeAt = clock.hostTime() + rest.backoffNanos;
        }
    }

    /**
     * Records a task's outcome. Returns whether a resting member may now get a task.
     *
     * @param memberCount how many members could have run the task, including resting members
     */
    boolean onEnded(MemberLink link, SentTask task, Event outcome, long memberCount, ClusterSideEffects changes) {
        TrackRecord record = records.get(link);
        if (record == null) {
            return false; // the member is draining
        }
        if (outcome instanceof Event.Returned returned) {
            maxBackoffNanos = Math.max(MAX_BACKOFF_NANOS, 2 * returned.nanos());
        }
        boolean failed = outcome instanceof Event.Threw;
        Rest rest = resting.get(link);
        boolean isProbe = rest != null && task.sequence >= rest.firstTask;
        double step = ((failed ? 1 : 0) - record.failureRate) / Math.min(++record.outcomes, isProbe ? PROBE_SMOOTHING : SMOOTHING);
        record.failureRate += step;
        sumOfRates += step;

        // The alternative hypothesis is that the member succeeds half as often as the others.
        double baseline = baseline(record);
        double likelihoodRatio = failed ? (1 + baseline) / (2 * baseline) : 0.5;
        record.evidence = excess(link) <= 0 ? 0 : Math.clamp(record.evidence + Math.log(likelihoodRatio), 0, THRESHOLD);

        boolean isLastSuitable = memberCount - resting.size() <= 1;
        if (rest == null && record.evidence >= THRESHOLD && excess(link) > MARGIN_TO_START && !isLastSuitable) {
            startRest(link);
        }
        if (resting.isEmpty()) {
            return false;
        }
        boolean isLifted = resting.keySet().removeIf(member -> excess(member) < MARGIN_TO_CONTINUE);
        if (isProbe && failed) {
            onProbeFailed(link, record, task, changes);
        }
        return (!failed && onSuccess(link, task)) || isLifted;
    }

    void forget(MemberLink link) {
        TrackRecord record = records.remove(link);
        sumOfRates -= record == null ? 0 : record.failureRate;
        resting.remove(link);
    }

    private double othersRate(TrackRecord record) {
        return (sumOfRates - record.failureRate) / Math.max(1, records.size() - 1);
    }

    private double baseline(TrackRecord record) {
        return Math.max(MIN_BASELINE, othersRate(record));
    }

    private double excess(MemberLink link) {
        TrackRecord record = Objects.requireNonNull(records.get(link));
        return record.failureRate - othersRate(record);
    }

    private void startRest(MemberLink link) {
        var rest = new Rest();
        rest.firstTask = nextTask;
        rest.lastProbe = nextTask - 1;
        rest.nextProbeAt = clock.hostTime() + rest.backoffNanos;
        resting.put(link, rest);
    }

    private void onProbeFailed(MemberLink link, TrackRecord record, SentTask probe, ClusterSideEffects changes) {
        Rest rest = resting.get(link);
        if (rest == null) {
            return;
        }
        rest.backoffNanos = Math.min(2 * rest.backoffNanos, maxBackoffNanos);
        rest.failedProbes++;
        if (rest.isConfirmed || !rest.othersSucceed || Math.pow(baseline(record), rest.failedProbes) >= SIGNIFICANCE) {
            return;
        }
        rest.isConfirmed = true;
        if (clock.now() >= record.nextLogAt) {
            record.nextLogAt = clock.now() + LOG_INTERVAL_NANOS;
            changes.warn(probe.run.label() + ": the member " + link.member + " fails far more tasks than the others;"
                    + " until it recovers, it will receive only an occasional task as a probe");
        }
    }

    /**
     * Handles a successful task, and returns whether a probe became due. If the task was a probe, the next probe of that member becomes due
     * immediately. If the task succeeded elsewhere, a resting member's next probe becomes due only if that member is not yet a confirmed
     * outlier.
     */
    private boolean onSuccess(MemberLink link, SentTask task) {
        boolean isProbeDue = false;
        for (Map.Entry<MemberLink, Rest> entry : resting.entrySet()) {
            Rest rest = entry.getValue();
            if (task.sequence < rest.firstTask) {
                continue;
            }
            boolean isProbe = entry.getKey() == link;
            rest.failedProbes = isProbe ? 0 : rest.failedProbes;
            rest.othersSucceed |= !isProbe;
            if (isProbe || (!rest.isConfirmed && task.sequence > rest.lastProbe)) {
                isProbeDue |= rest.nextProbeAt - clock.hostTime() > 0;
                rest.nextProbeAt = clock.hostTime();
            }
        }
        return isProbeDue;
    }
}

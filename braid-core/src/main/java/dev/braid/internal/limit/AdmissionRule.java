package dev.braid.internal.limit;

/**
 * Decides how much time a call of one policy must have left to be worth starting. Not thread-safe.
 *
 * <p>The <b>lenient</b> threshold, a little above the median duration, only skips calls that have about an even chance or less. That is
 * right for a long but stable queue, in which every other waiter would get its turn. It is not enough when the queue keeps growing, because
 * all calls then start right at the threshold.
 *
 * <p>So once a fifth of the calls fail, the <b>strict</b> threshold applies: twice the 95th percentile. The percentile alone fails too many
 * calls that have several tasks. The strict threshold causes failures of its own, so it cannot tell whether it is still needed. It
 * therefore expires, and only calls that arrive afterward can bring it back.
 */
final class AdmissionRule {

    /** The lenient threshold applies after this many calls have started in vain. A single one may be an outlier. */
    private static final int MIN_WASTED_CALLS = 3;

    /** Fractions of calls are exponential moving averages, in which the latest call has this weight. */
    private static final double WEIGHT = 1 / 32.0;

    private static final double STRICT_FAILURE_FRACTION = 0.2;
    private static final double LATE_FAILURE_FRACTION = 0.1;

    /** How long the strict threshold lasts, in multiples of a call's time budget. Each expiry under overload fails about ten calls. */
    private static final int STRICT_BUDGETS = 20;

    final DurationEstimate durations = new DurationEstimate();

    private long lastStartAt;
    private long wastedCalls;
    private double failureFraction;

    private boolean wasStrict;
    private long strictUntil;

    // Calls that miss their deadline in the work that follows their attempts, which the durations do not include.
    private double lateFailureFraction;
    private long nanosWithLaterWork;

    AdmissionRule(long now) {
        this.lastStartAt = now;
    }

    void onArrived() {
        failureFraction *= 1 - WEIGHT;
    }

    void onStarted(long now) {
        lastStartAt = now;
        lateFailureFraction *= 1 - WEIGHT;
    }

    /** Records that a call, started or not, has missed its deadline. */
    void onMissed(long arrivedAt, long deadline) {
        if (wasStrict && arrivedAt - strictUntil < 0) {
            return;
        }
        failureFraction += WEIGHT;
        if (failureFraction > STRICT_FAILURE_FRACTION) {
            failureFraction = 0;
            wasStrict = true;
            strictUntil = deadline + STRICT_BUDGETS * (deadline - arrivedAt);
        }
    }

    /** Records that a call that missed its deadline had started. */
    void onWasted() {
        wastedCalls++;
    }

    /** Records that {@code nanos} were enough for the attempts of a call, but not for the work that followed them. */
    void onFailedLate(long nanos) {
        lateFailureFraction += WEIGHT;
        if (lateFailureFraction > LATE_FAILURE_FRACTION) {
            lateFailureFraction = 0;
            nanosWithLaterWork = Math.max(nanosWithLaterWork, 2 * nanos);
        }
    }

    /** Makes the strict threshold expire now. */
    void relax(long now) {
        if (isStrict(now)) {
            strictUntil = now;
        }
    }

    boolean isStrict(long now) {
        return wasStrict && now - strictUntil < 0;
    }

    /** Returns whether no call has started for so long that the rule must be dropped. Without samples it could never correct itself. */
    boolean isStale(long now, long budget) {
        return (now - lastStartAt) / 2 > Math.max(budget, durations.p95());
    }

    long lenientNanos(long budget) {
        return wastedCalls < MIN_WASTED_CALLS ? 0 : capped(durations.median() + durations.median() / 4, budget);
    }

    long strictNanos(long budget) {
        return capped(Math.max(2 * durations.p95(), nanosWithLaterWork), budget);
    }

    /** Lets a call spend a third of its slack in the queue. A policy with a tight deadline would otherwise be skipped in any queue. */
    private long capped(long nanos, long budget) {
        return Math.min(nanos, budget - (budget - durations.median()) / 3);
    }
}

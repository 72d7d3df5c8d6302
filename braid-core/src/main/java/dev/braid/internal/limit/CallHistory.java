package dev.braid.internal.limit;

import dev.braid.internal.limit.DurationEstimate.Pricing;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Tracks the recent calls of one policy, or of a whole pool or rate limit, and estimates how much time a new call must have left to be
 * worth starting. Not thread-safe.
 */
final class CallHistory {

    private static final int SIZE = 256;

    /** The goodput per unit of cost that a call must be expected to achieve under full pressure, relative to the optimum. */
    private static final double EFFICIENCY = 0.95;

    private final Pricing pricing;

    /** The most recently finished calls, each mapped to the value of {@link #arrivals} at the time when the call finished. */
    private final SequencedMap<CallState, Long> calls = new LinkedHashMap<>();

    private long arrivals;

    /**
     * The longest time that any call has run without fully succeeding. This value is kept after the sample is evicted. Otherwise calls that
     * are known to hang would again be mistaken for slow calls and granted extra time.
     */
    private long longestUnsuccessfulNanos;

    // These fields track calls that miss their deadline after their last attempt, during work that the sampled durations do not include.
    private MovingRatio lateFailureRatio = new MovingRatio();
    private long nanosWithLaterWork;

    /** Whether any call has timed out in the queue since a call last started. The next field is the time of the first such timeout. */
    private boolean starving;

    private long starvingSince;

    private long changes;
    private long median;
    private long needed;

    CallHistory(Pricing pricing) {
        this.pricing = pricing;
    }

    void onArrived() {
        arrivals++;
    }

    void onStarted() {
        lateFailureRatio.countCall();
        starving = false;
    }

    void onTimedOutInQueue(long now) {
        starvingSince = starving ? starvingSince : now;
        starving = true;
        changes++;
    }

    void add(CallState call) {
        calls.putLast(call, arrivals);
        longestUnsuccessfulNanos = Math.max(longestUnsuccessfulNanos, call.hasFullResult() ? 0 : call.nanos());
        if (calls.size() > SIZE) {
            calls.pollFirstEntry();
        }
        changes++;
    }

    /** Removes a call that was considered finished, but has made another attempt. */
    void remove(CallState call) {
        calls.remove(call);
    }

    /** Records that {@code nanos} was enough time for the attempts of a call, but not for the work that followed them. */
    void onFailedLate(long nanos) {
        lateFailureRatio.countHit();
        if (lateFailureRatio.value() > OverloadControl.FULL_PRESSURE / 2) {
            lateFailureRatio = new MovingRatio();
            nanosWithLaterWork = Math.max(nanosWithLaterWork, 2 * nanos);
        }
    }

    /** Returns how much time a call needs, or 0 if that is unknown. The {@code pressure} ranges from 0 to 1. */
    long nanosNeeded(long now, long budget, double pressure) {
        // Calls keep timing out without starting. Discard the estimate, because without new samples it could never be corrected.
        if (starving && now - starvingSince > budget) {
            calls.clear();
            nanosWithLaterWork = 0;
        }
        if (calls.isEmpty()) {
            return 0;
        }
        if (changes >= Math.sqrt(calls.size())) { // update only occasionally, because each estimate sorts the samples
            updateEstimate(budget, pressure);
        }
        return Math.max(needed, (long) (nanosWithLaterWork * pressure));
    }

    long median() {
        return median;
    }

    private void updateEstimate(long budget, double pressure) {
        var estimate = new DurationEstimate(calls.keySet(), pricing);
        if (longestUnsuccessfulNanos < budget / 2) {
            estimate.assumeNoneHangs();
        }
        double served = (double) calls.size() / Math.max(calls.size(), arrivals - calls.firstEntry().getValue());
        median = estimate.median();
        needed = estimate.nanosFor(EFFICIENCY * pressure, served);
        changes = 0;
    }
}

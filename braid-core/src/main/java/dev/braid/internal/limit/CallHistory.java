package dev.braid.internal.limit;

import dev.braid.internal.limit.DurationEstimate.Pricing;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The recent calls of one policy, or of a whole limit, and how much time a new one needs to be worth starting. Not thread-safe. */
final class CallHistory {

    private static final int SIZE = 256;

    /** How well a call must use the limit under full pressure. */
    private static final double EFFICIENCY = 0.95;

    private final Pricing pricing;

    /** The calls that finished last, each with the value of {@link #arrivals} at that time. */
    private final SequencedMap<CallState, Long> calls = new LinkedHashMap<>();

    private long arrivals;

    /** The longest time that was not enough for a call. It outlasts the samples, so that hanging calls do not get more time again. */
    private long longestInVain;

    // Calls that miss their deadline in the work that follows their attempts, which the durations do not include.
    private MovingShare failingLate = new MovingShare();
    private long nanosWithLaterWork;

    /** Whether a call has timed out in the queue since the last one started, and when the first did. */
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
        failingLate.countCall();
        starving = false;
    }

    void onTimedOutInQueue(long now) {
        starvingSince = starving ? starvingSince : now;
        starving = true;
        changes++;
    }

    void add(CallState call) {
        calls.putLast(call, arrivals);
        longestInVain = Math.max(longestInVain, call.hasFullResult() ? 0 : call.nanos());
        if (calls.size() > SIZE) {
            calls.pollFirstEntry();
        }
        changes++;
    }

    /** Removes a call that has turned out not to be finished. */
    void remove(CallState call) {
        calls.remove(call);
    }

    /** Records that {@code nanos} were enough for the attempts of a call, but not for the work that followed them. */
    void onFailedLate(long nanos) {
        failingLate.countHit();
        if (failingLate.value() > OverloadControl.FULL_PRESSURE / 2) {
            failingLate = new MovingShare();
            nanosWithLaterWork = Math.max(nanosWithLaterWork, 2 * nanos);
        }
    }

    /** Returns how much time a call needs, or 0 if that is unknown. The {@code pressure} ranges from 0 to 1. */
    long nanosNeeded(long now, long budget, double pressure) {
        if (starving && now - starvingSince > budget) { // without new samples, a wrong estimate would never be corrected
            calls.clear();
            nanosWithLaterWork = 0;
        }
        if (calls.isEmpty()) {
            return 0;
        }
        if (changes >= Math.sqrt(calls.size())) { // an estimate takes a sort
            updateEstimate(budget, pressure);
        }
        return Math.max(needed, (long) (nanosWithLaterWork * pressure));
    }

    long median() {
        return median;
    }

    private void updateEstimate(long budget, double pressure) {
        var estimate = new DurationEstimate(calls.keySet(), pricing);
        if (longestInVain < budget / 2) {
            estimate.assumeNoneHangs();
        }
        double served = (double) calls.size() / Math.max(calls.size(), arrivals - calls.firstEntry().getValue());
        median = estimate.median();
        needed = estimate.nanosFor(EFFICIENCY * pressure, served);
        changes = 0;
    }
}

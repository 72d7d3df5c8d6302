package dev.braid.internal.limit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Estimates how many calls are answered within a given time, and at what cost to the limit.
 *
 * <p>A call that was cut off only shows that it would have taken longer. Both ignoring such calls and taking them at face value would hide
 * the long durations, so they count as censored samples in a Kaplan-Meier estimate. By default, calls that outlast all samples are
 * assumed to hang.
 *
 * <p>A fixed percentile would be simpler, but none suits all workloads. A low one wastes tokens, and loses the slow calls of a mixed
 * workload. A high one gains nothing in a pool with exponential durations, and lets hanging calls hold their permits for longer.
 */
final class DurationEstimate {

    /** What a call costs its limit. */
    enum Pricing {

        /** A rate: the token is spent even if the call is cut off immediately. */
        PER_CALL,

        /** A pool: a call that is cut off early holds its permits only briefly. */
        BY_TIME;

        private double costOf(double nanos) {
            return this == BY_TIME ? Math.max(1, nanos) : 1;
        }
    }

    private record Sample(long nanos, boolean answered) {}

    /** If each call has {@code nanos} left when it starts, it is answered with this chance, at this average cost. */
    private record Point(long nanos, double chance, double cost) {}

    private final List<Point> curve = new ArrayList<>();
    private final double averageCost;
    private final Point beyondSamples;

    /** Creates an estimate from at least one call. */
    DurationEstimate(Collection<CallState> calls, Pricing pricing) {
        List<Sample> samples = sortedSamples(calls);
        double unanswered = 1;
        double meanNanos = 0;
        double totalCost = 0;
        long longest = 0;
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            meanNanos += unanswered * (sample.nanos - longest);
            totalCost += pricing.costOf((double) sample.nanos);
            longest = sample.nanos;
            if (sample.answered) {
                unanswered *= 1 - 1.0 / (samples.size() - i);
                curve.add(new Point(longest, 1 - unanswered, pricing.costOf(meanNanos)));
            }
        }
        if (curve.isEmpty()) {
            curve.add(new Point(longest, 1, pricing.costOf(meanNanos)));
        }
        averageCost = totalCost / samples.size();
        beyondSamples = new Point(2 * longest, 1, pricing.costOf(meanNanos + unanswered * longest));
    }

    /** Assumes that the calls that outlast all samples need twice as long, so that they get more time in each round until they finish. */
    void assumeNoneHangs() {
        if (curve.getLast().chance < 1) {
            curve.add(beyondSamples);
        }
    }

    /** Returns the median duration of the calls that do not hang. */
    long median() {
        return curve.stream().filter(point -> point.chance >= curve.getLast().chance / 2).findFirst().orElseThrow().nanos;
    }

    /**
     * Returns the time that a call needs to make good use of the limit. The yardstick is the time per call that would answer the most
     * calls with the capacity that they get now.
     *
     * @param efficiency the required goodput per cost, relative to that yardstick
     * @param served the share of the calls that get to start now
     */
    long nanosFor(double efficiency, double served) {
        int index = indexOfMaxGoodput(served * averageCost);
        double required = efficiency * curve.get(index).chance / curve.get(index).cost;
        // A call that falls just short of a point has that point's cost, but only the previous point's chance.
        while (index > 0 && curve.get(index - 1).chance / curve.get(index).cost >= required) {
            index--;
        }
        // Below the first point, the chance is interpolated, so that one or two slow calls do not set the threshold.
        return (long) (curve.get(index).nanos * (index > 0 ? 1 : Math.min(1, efficiency / curve.getFirst().chance)));
    }

    private int indexOfMaxGoodput(double capacityPerCall) {
        int best = 0;
        double maxAnswered = 0;
        for (int i = 0; i < curve.size(); i++) {
            double answered = curve.get(i).chance * Math.min(1, capacityPerCall / curve.get(i).cost);
            if (answered >= maxAnswered) {
                maxAnswered = answered;
                best = i;
            }
        }
        return best;
    }

    /** If no call was answered in full, as when each has one task that hangs, a partial result counts as a success. */
    private static List<Sample> sortedSamples(Collection<CallState> calls) {
        boolean partial = calls.stream().noneMatch(CallState::hasFullResult);
        return calls.stream()
                .map(call -> partial && call.hasResult()
                        ? new Sample(call.nanosToLastResult(), true)
                        : new Sample(call.nanos(), call.hasFullResult()))
                .sorted(Comparator.comparingLong(Sample::nanos).thenComparing(Sample::answered))
                .toList();
    }
}

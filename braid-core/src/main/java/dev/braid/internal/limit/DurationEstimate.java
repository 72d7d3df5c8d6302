package dev.braid.internal.limit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Estimates the fraction of calls that succeed within a given time, and how much of the limit's capacity they use.
 *
 * <p>A call that was cut short provides only a lower bound on its duration. Ignoring such calls, or taking them at face value, would hide
 * the long durations. These calls therefore count as censored samples in a Kaplan-Meier estimate. By default, calls that outlast all
 * samples are assumed to hang.
 *
 * <p>A fixed percentile would be simpler, but no percentile suits all workloads. A low percentile wastes tokens, and loses the slow calls
 * of a mixed workload. A high percentile gains nothing in a pool with exponentially distributed durations, and lets hanging calls hold
 * their permits for longer.
 */
final class DurationEstimate {

    /** How a call's use of the limit is measured. */
    enum Pricing {

        /** For a rate limit, where the token is spent even if the call is cancelled immediately. */
        PER_CALL,

        /** For a permit pool, where a call that is cancelled early holds its permits only briefly. */
        BY_TIME;

        private double costOf(double nanos) {
            return this == BY_TIME ? Math.max(1, nanos) : 1;
        }
    }

    private record Sample(long nanos, boolean answered) {}

    /** The probability of success and the average cost for a call that starts with {@code nanos} left. */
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

    /**
     * Assumes that no call hangs, and that any call that outlasts all samples needs twice as long as the longest sample. Each successive
     * estimate then allows such calls more time, until that time is enough for them to finish.
     */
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
     * Returns how much time a call must have left to use the limit efficiently. The reference point is the time per call that would
     * maximize the number of successful calls at the current capacity.
     *
     * @param efficiency the required goodput per unit of cost, relative to that reference point
     * @param served the fraction of arriving calls that currently get to start
     */
    long nanosFor(double efficiency, double served) {
        int index = indexOfMaxGoodput(served * averageCost);
        double required = efficiency * curve.get(index).chance / curve.get(index).cost;
        // A call with slightly less time than a point on the curve incurs that point's cost, but has only the previous point's chance of
        // success.
        while (index > 0 && curve.get(index - 1).chance / curve.get(index).cost >= required) {
            index--;
        }
        // Below the first point, the chance of success is interpolated, so that one or two slow calls do not set the threshold.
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

    /**
     * Returns one sample per call, sorted by duration. If no call fully succeeded, for example because each call has one hanging task,
     * partial results count as successes.
     */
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

package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.measure.Result;
import java.util.DoubleSummaryStatistics;

/** Formats the ratio between two candidates. */
final class Ratios {

    /** Follows a ratio that shows no clear winner. */
    static final String TIE = " (tie)";

    /** Fewer JVMs would often agree on a winner by chance. */
    private static final int MIN_AGREEING_PROCESSES = 4;

    private Ratios() {}

    /** Returns the ratio over all rounds. */
    static String overall(Result result, Plan plan, String one, String other) {
        return Numbers.ratio(result.ratio(one, other)) + (isTie(result, plan, one, other) ? TIE : "");
    }

    /** Returns the lowest and the highest ratio of any one JVM, or an empty string if they are equal. */
    static String perProcess(Result result, Plan plan, String one, String other) {
        DoubleSummaryStatistics ratios = ofProcesses(result, plan, one, other);
        String low = Numbers.ratio(ratios.getMin());
        String high = Numbers.ratio(ratios.getMax());
        return low.equals(high) ? "" : low + " … " + high;
    }

    /**
     * Returns whether the spreads overlap, unless many JVMs agree on the winner. The machine's speed drifts between JVMs, which widens both
     * spreads and would otherwise make a consistent loss look like a tie.
     */
    private static boolean isTie(Result result, Plan plan, String one, String other) {
        DoubleSummaryStatistics ratios = ofProcesses(result, plan, one, other);
        boolean allAgree = ratios.getCount() >= MIN_AGREEING_PROCESSES && (ratios.getMin() > 1 || ratios.getMax() < 1);
        return !one.equals(other) && !allAgree && Spread.of(result, one).overlaps(Spread.of(result, other));
    }

    private static DoubleSummaryStatistics ofProcesses(Result result, Plan plan, String one, String other) {
        return result.byProcess(plan).stream().mapToDouble(each -> each.ratio(one, other)).summaryStatistics();
    }
}

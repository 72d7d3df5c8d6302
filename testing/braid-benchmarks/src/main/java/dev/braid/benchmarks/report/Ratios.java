package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.measure.Result;
import java.util.DoubleSummaryStatistics;

/** Formats the ratio between two candidates. */
final class Ratios {

    /** Follows a ratio if the two candidates' spreads overlap. */
    static final String TIE = " (tie)";

    private Ratios() {}

    /** Returns the ratio over all rounds. */
    static String overall(Result result, String one, String other) {
        boolean tie = !one.equals(other) && Spread.of(result, one).overlaps(Spread.of(result, other));
        return Numbers.ratio(result.ratio(one, other)) + (tie ? TIE : "");
    }

    /** Returns the lowest and the highest ratio of any one JVM, or an empty string if they are equal. */
    static String perProcess(Result result, Plan plan, String one, String other) {
        DoubleSummaryStatistics ratios = result.byProcess(plan).stream().mapToDouble(each -> each.ratio(one, other)).summaryStatistics();
        String low = Numbers.ratio(ratios.getMin());
        String high = Numbers.ratio(ratios.getMax());
        return low.equals(high) ? "" : low + " … " + high;
    }
}

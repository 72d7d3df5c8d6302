package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Result;

/** The interval in which a candidate's samples lie. Its bounds are rounded as they are printed, so that readers can check a tie. */
record Spread(double low, double high) {

    /** The quartiles of fewer rounds would be mostly interpolation, and would hide how much the rounds differ. */
    private static final int MIN_ROUNDS_FOR_QUARTILES = 10;

    /** Returns the range of the candidate's samples if there are few rounds, or else their quartiles. */
    static Spread of(Result result, String candidate) {
        int lowest = hasFewRounds(result) ? 0 : 1;
        return new Spread(Numbers.rounded(result.quartile(candidate, lowest)), Numbers.rounded(result.quartile(candidate, 4 - lowest)));
    }

    /** Returns the heading for the spreads of a result. */
    static String name(Result result) {
        return hasFewRounds(result) ? "range" : "quartiles";
    }

    private static boolean hasFewRounds(Result result) {
        return result.rounds() < MIN_ROUNDS_FOR_QUARTILES;
    }

    boolean overlaps(Spread other) {
        return low <= other.high && other.low <= high;
    }

    /** Returns both bounds, or an empty string for a single value. */
    String text() {
        return low == high ? "" : Numbers.value(low) + " … " + Numbers.value(high);
    }
}

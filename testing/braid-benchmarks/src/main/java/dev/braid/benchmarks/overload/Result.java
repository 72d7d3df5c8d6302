package dev.braid.benchmarks.overload;

import java.util.List;

/**
 * The goodput and latency of a workload.
 *
 * @param percentAnswered the share of the counted requests that were answered
 * @param medianMillis the median latency of the answered requests, including their time in the queue; NaN if there were none
 */
record Result(double percentAnswered, double medianMillis) {

    /** The placeholder result for a workload that calls a method missing from this version of Braid. */
    static final Result UNSUPPORTED = new Result(Double.NaN, Double.NaN);

    static Result meanOf(List<Result> results) {
        return new Result(
                results.stream().mapToDouble(Result::percentAnswered).average().orElseThrow(),
                results.stream().mapToDouble(Result::medianMillis).average().orElseThrow());
    }

    /** Reads a line that {@link #toLine} has written. */
    static Result parse(String line) {
        String[] fields = line.split(" ");
        return new Result(Double.parseDouble(fields[0]), Double.parseDouble(fields[1]));
    }

    String toLine() {
        return percentAnswered + " " + medianMillis;
    }

    boolean isSupported() {
        return !Double.isNaN(percentAnswered);
    }
}

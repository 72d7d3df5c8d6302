package dev.braid.benchmarks.overload;

import java.util.List;

/**
 * The goodput and latency of a workload.
 *
 * @param percentAnswered the share of the counted requests that were answered
 * @param medianMillis the median latency of the answered requests, including their time in the queue; NaN if there were none
 */
record Result(double percentAnswered, double medianMillis) {

    static Result meanOf(List<Result> results) {
        return new Result(
                results.stream().mapToDouble(Result::percentAnswered).average().orElseThrow(),
                results.stream().mapToDouble(Result::medianMillis).average().orElseThrow());
    }
}

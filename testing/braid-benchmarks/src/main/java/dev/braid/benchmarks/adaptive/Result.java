package dev.braid.benchmarks.adaptive;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The measurements of a batch.
 *
 * @param failed the number of tasks that failed despite their retries
 * @param rejections the number of calls per task that were rejected or timed out
 * @param time the duration of the batch
 * @param latency the mean latency of the calls that the server processed, excluding the wait for a permit
 */
record Result(double failed, double rejections, double time, double latency) {

    static Result meanOf(List<Result> results) {
        return new Result(
                mean(results, Result::failed),
                mean(results, Result::rejections),
                mean(results, Result::time),
                mean(results, Result::latency));
    }

    /** Returns this result with its time and latency divided by the values in {@code ideal}. */
    Result relativeTo(Result ideal) {
        return new Result(failed, rejections, time / ideal.time, latency / ideal.latency);
    }

    private static double mean(List<Result> results, ToDoubleFunction<Result> figure) {
        return results.stream().mapToDouble(figure).average().orElseThrow();
    }
}

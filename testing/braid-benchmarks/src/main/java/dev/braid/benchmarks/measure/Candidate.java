package dev.braid.benchmarks.measure;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/**
 * A candidate in a row: one way to do its work.
 *
 * @param name the name in tables
 * @param measurement does the work, checks the result, and returns the measured value in the row's unit
 */
public record Candidate(String name, Callable<Double> measurement) {

    /** Returns the same candidate, called from a virtual thread. */
    public Candidate onVirtualThread() {
        return new Candidate(name, () -> {
            var task = new FutureTask<>(measurement);
            Thread.startVirtualThread(task);
            return task.get();
        });
    }

    double measure() throws Exception {
        return measurement.call();
    }
}

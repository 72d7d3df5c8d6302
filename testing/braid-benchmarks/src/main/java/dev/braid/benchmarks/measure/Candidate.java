package dev.braid.benchmarks.measure;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/**
 * One of the implementations that a {@link Row} compares.
 *
 * @param name the name shown in result tables
 * @param measurement does the work, checks the result, and returns the measured value in the row's unit
 */
public record Candidate(String name, Callable<Double> measurement) {

    /** Returns a copy of this candidate that runs its measurement on a virtual thread. */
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

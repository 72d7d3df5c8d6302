package dev.braid.benchmarks.overload;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs all overload {@link Workloads} against the version of Braid on the class path, and prints each workload's mean result on its own
 * line.
 */
public final class GridRunner {

    static final int SEEDS = 3;

    private GridRunner() {}

    public static void main(String[] args) throws Exception {
        for (Workload workload : Workloads.all()) {
            System.out.println(measure(workload).toLine());
        }
    }

    private static Result measure(Workload workload) throws Exception {
        List<Result> results = new ArrayList<>();
        try {
            for (int seed = 1; seed <= SEEDS; seed++) {
                results.add(workload.run(seed));
            }
        } catch (NoSuchMethodError _) { // the oldest baseline has no Permits.withMaxWaiting
            return Result.UNSUPPORTED;
        }
        return Result.meanOf(results);
    }
}

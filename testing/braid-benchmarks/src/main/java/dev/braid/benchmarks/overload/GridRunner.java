package dev.braid.benchmarks.overload;

/** Runs the grid on the version of Braid that is on the class path, and prints each workload's mean result on its own line. */
public final class GridRunner {

    static final int SEEDS = 3;

    private GridRunner() {}

    public static void main(String[] args) throws Exception {
        for (Workload workload : Workloads.all()) {
            double sum = 0;
            for (int seed = 1; seed <= SEEDS; seed++) {
                sum += workload.run(seed);
            }
            System.out.println(sum / SEEDS);
        }
    }
}

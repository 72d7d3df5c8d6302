package dev.braid.benchmarks.row;

/** The workload size. The result pages use {@link #FULL}, whereas {@link #QUICK} is only a smoke test. */
public enum Size {
    FULL(1),
    QUICK(50);

    private final int divisor;

    Size(int divisor) {
        this.divisor = divisor;
    }

    /** Scales a full-size quantity to this size. */
    int of(int full) {
        return Math.max(1, full / divisor);
    }
}

package dev.braid.benchmarks.row;

/** The amount of work: the full size, to which the targets apply, or a small one that only shows that everything works. */
public enum Size {
    FULL(1),
    QUICK(50);

    private final int divisor;

    Size(int divisor) {
        this.divisor = divisor;
    }

    /** Returns {@code full}, reduced for the small size. */
    int of(int full) {
        return Math.max(1, full / divisor);
    }
}

package dev.braid.benchmarks.pipeline;

/** Adds up numbers without boxing the intermediate sums. Not thread-safe. */
public final class Sum {

    private long total;

    public void add(long element) {
        total += element;
    }

    public long total() {
        return total;
    }
}

package dev.braid.benchmarks.pipeline;

/** Adds up numbers without boxing the intermediate sums. For one thread at a time. */
final class Sum {

    private long total;

    void add(long element) {
        total += element;
    }

    long total() {
        return total;
    }
}

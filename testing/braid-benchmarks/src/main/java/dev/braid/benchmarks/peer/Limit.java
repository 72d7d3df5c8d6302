package dev.braid.benchmarks.peer;

/** A concurrency limit: the maximum number of tasks that run at once. */
public record Limit(int value) {

    /** No limit. */
    public static final Limit NONE = new Limit(Integer.MAX_VALUE);

    boolean isNone() {
        return value == Integer.MAX_VALUE;
    }
}

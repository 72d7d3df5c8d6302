package dev.braid.benchmarks.peer;

import java.util.List;

/** Uses a parallel stream, on the common pool. */
public record ParallelStream() implements Peer {

    /** The name shown in result tables. */
    public static final String NAME = "parallel stream";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        return tasks.parallelStream().map(body::applyUnchecked).toList();
    }
}

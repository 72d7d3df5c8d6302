package dev.braid.benchmarks.peer;

import java.util.ArrayList;
import java.util.List;

/** Runs the tasks in a plain loop. This is the lower bound for work that does not benefit from more cores. */
public record Sequential() implements Peer {

    /** The name shown in result tables. */
    public static final String NAME = "sequential loop";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        List<Integer> results = new ArrayList<>(tasks.size());
        for (Integer task : tasks) {
            results.add(body.apply(task));
        }
        return results;
    }
}

package dev.braid.benchmarks.peer;

import com.pivovarit.collectors.ParallelCollectors;
import java.util.List;
import java.util.stream.Collectors;

/** Uses parallel-collectors, on the virtual threads that it starts. */
public record ParallelCollectorsPeer(Limit limit) implements Peer {

    /** The name in all tables. */
    public static final String NAME = "parallel-collectors";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        var collector = limit.isNone()
                ? ParallelCollectors.parallel(body::applyUnchecked, Collectors.<Integer>toList())
                : ParallelCollectors.parallel(body::applyUnchecked, Collectors.<Integer>toList(), limit.value());
        return tasks.stream().collect(collector).join();
    }
}

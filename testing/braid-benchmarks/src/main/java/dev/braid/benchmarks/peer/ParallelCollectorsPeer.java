package dev.braid.benchmarks.peer;

import com.pivovarit.collectors.ParallelCollectors;
import java.util.List;
import java.util.stream.Collectors;

/** Uses the parallel-collectors library, which starts its own virtual threads. */
public record ParallelCollectorsPeer(Limit limit) implements Peer {

    @Override
    public String name() {
        return "parallel-collectors";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        var collector = limit.isNone()
                ? ParallelCollectors.parallel(body::applyUnchecked, Collectors.<Integer>toList())
                : ParallelCollectors.parallel(body::applyUnchecked, Collectors.<Integer>toList(), limit.value());
        return tasks.stream().collect(collector).join();
    }
}

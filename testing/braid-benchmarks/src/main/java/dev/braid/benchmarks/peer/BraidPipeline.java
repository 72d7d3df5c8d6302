package dev.braid.benchmarks.peer;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.util.List;

/** Uses a pipeline with an order-preserving parallel stage. */
public record BraidPipeline(String name, FanOut policy) implements Peer {

    /** Creates the main Braid candidate. */
    public BraidPipeline(FanOut policy) {
        this(Braid.NAME, policy);
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        return Pipeline.from(tasks).parallel(policy, body::apply).toList();
    }
}

package dev.braid.benchmarks.peer;

import dev.braid.FanOut;
import java.util.List;

/** Uses {@link FanOut#map} under a longer name, for rows in which the candidate named "Braid" is a pipeline. */
public record BraidMap(FanOut policy) implements Peer {

    @Override
    public String name() {
        return Braid.NAME + ", FanOut.map";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        return policy.map(tasks, body::apply);
    }
}

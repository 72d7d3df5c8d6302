package dev.braid.benchmarks.peer;

import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Uses {@code CompletableFuture} on the {@linkplain FanOut#executor() executor} of a policy. */
public record BraidExecutor(ExecutorService executor) implements Peer {

    public BraidExecutor(Limit limit) {
        this(FanOut.limit(limit.value()).executor());
    }

    @Override
    public String name() {
        return Braid.NAME;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        return CompletableFutures.map(executor, tasks, body);
    }
}

package dev.braid.benchmarks.peer;

import java.util.List;

/**
 * Uses a Kotlin flow that starts each task with {@code async}, buffers the deferred results and then awaits them. This is the usual way to
 * preserve order.
 */
public record KotlinFlow(Work work, Limit limit) implements Peer {

    @Override
    public String name() {
        return "Kotlin Flow, buffered async";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        return work == Work.COMPUTING
                ? Coroutines.flowComputing(tasks, limit.value(), body::applyUnchecked)
                : Coroutines.flowOn(Work.virtualThreads(), tasks, limit.value(), body::applyUnchecked);
    }
}

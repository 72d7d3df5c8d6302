package dev.braid.benchmarks.peer;

import java.util.List;

/** Uses Kotlin's coroutines with {@code delay}, which sleeps without a thread. Ignores the body. */
public record KotlinDelay(long millis) implements Peer {

    @Override
    public String name() {
        return "Kotlin async/awaitAll, delay";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        return Coroutines.delaying(tasks, millis);
    }
}

package dev.braid.benchmarks.peer;

import java.util.List;

/** Uses Kotlin coroutines that call {@code delay}, which suspends without blocking a thread. The {@link Body} is ignored. */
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

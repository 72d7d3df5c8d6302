package dev.braid.benchmarks.peer;

import java.util.List;
import java.util.concurrent.Semaphore;

/** Uses {@code CompletableFuture} on virtual threads, each of which acquires a semaphore before running its task. */
public record SemaphoreExecutor(Semaphore semaphore) implements Peer {

    /** The name shown in result tables. */
    public static final String NAME = "virtual threads, Semaphore";

    public SemaphoreExecutor(Limit limit) {
        this(new Semaphore(limit.value()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        return CompletableFutures.map(Work.virtualThreads(), tasks, task -> {
            semaphore.acquire();
            try {
                return body.apply(task);
            } finally {
                semaphore.release();
            }
        });
    }
}

package dev.braid.benchmarks.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Starts each task with {@code CompletableFuture.supplyAsync}, and waits for all tasks with {@code allOf}. */
public record CompletableFutures(Work work) implements Peer {

    @Override
    public String name() {
        return "CompletableFuture.allOf";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        return map(work.executor(), tasks, body);
    }

    static List<Integer> map(Executor executor, List<Integer> tasks, Body body) {
        List<CompletableFuture<Integer>> futures = new ArrayList<>(tasks.size());
        for (Integer task : tasks) {
            futures.add(CompletableFuture.supplyAsync(() -> body.applyUnchecked(task), executor));
        }
        CompletableFuture.allOf(futures.toArray(new CompletableFuture<?>[0])).join();
        List<Integer> results = new ArrayList<>(futures.size());
        for (CompletableFuture<Integer> future : futures) {
            results.add(future.join());
        }
        return results;
    }
}

package dev.braid.benchmarks.preview;

import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Preview;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.StructuredTaskScope;
import java.util.concurrent.StructuredTaskScope.Joiner;
import java.util.concurrent.StructuredTaskScope.Subtask;
import org.jspecify.annotations.NullMarked;

/** Uses a {@code StructuredTaskScope} with a timeout. */
@NullMarked
public record TimedScope(Duration timeout) implements Peer {

    @Override
    public String name() {
        return Preview.TASK_SCOPE;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws InterruptedException {
        try (var scope = StructuredTaskScope.open(Joiner.<Integer>awaitAllSuccessfulOrThrow(), config -> config.withTimeout(timeout))) {
            List<Subtask<Integer>> forks = new ArrayList<>(tasks.size());
            for (Integer task : tasks) {
                forks.add(scope.fork(() -> body.apply(task)));
            }
            scope.join();
            List<Integer> results = new ArrayList<>(forks.size());
            for (Subtask<Integer> fork : forks) {
                results.add(fork.get());
            }
            return results;
        }
    }
}

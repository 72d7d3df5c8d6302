package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.CompletableFutures;
import dev.braid.benchmarks.peer.InvokeAll;
import dev.braid.benchmarks.peer.KotlinDelay;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Preview;
import dev.braid.benchmarks.peer.RawThreads;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures the elapsed time and memory use of a large number of concurrently sleeping tasks. */
final class Sleepers {

    /**
     * Two warmup runs per turn, because one is not enough. The JIT compiles the JDK's {@code sleep} before any thread has woken up. As a
     * result, the first candidate pays for a deoptimization in every waking thread, for up to four runs.
     */
    private static final Turns TURNS = new Turns(2, 1);

    private Sleepers() {}

    static Integer sleep(Integer task, long millis) throws InterruptedException {
        Thread.sleep(millis);
        return task + 1;
    }

    static Section time(Size size) {
        int tasks = size.of(100_000);
        return new Section(
                "Many sleeping tasks",
                "All tasks sleep for a second at the same time. Kotlin's coroutines use `delay`, which needs no thread.",
                List.of(new Row(
                        "sleepers",
                        "%,d tasks that each sleep 1 s, unlimited".formatted(tasks),
                        "ms",
                        size == Size.FULL ? TURNS : Turns.ONE,
                        () -> candidates(tasks))));
    }

    private static List<Candidate> candidates(int tasks) {
        var measurement = new MapMeasurement(tasks, task -> sleep(task, 1_000));
        return GoProcess.combine(
                Stream.concat(peers(), Stream.of(new KotlinDelay(1_000))).map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer)),
                GoProcess.candidate("sleep:1s", tasks, 0, 1, nanos -> nanos / 1e6));
    }

    private static Stream<Peer> peers() {
        return Stream.of(
                new Braid(FanOut.unlimited()),
                new RawThreads(),
                new InvokeAll(),
                Preview.taskScope(),
                new CompletableFutures(Work.BLOCKING));
    }

    static Section memory(Size size) {
        int tasks = size.of(100_000);
        return new Section(
                "Memory per blocked task",
                "The growth of the live heap per task while all tasks sleep, after a full collection.",
                List.of(new Row(
                        "memory",
                        "%,d tasks asleep".formatted(tasks),
                        "bytes of heap per task",
                        Turns.ONE,
                        () -> peers().map(peer -> new WaitingHeap(peer, tasks).candidate()).toList())));
    }
}

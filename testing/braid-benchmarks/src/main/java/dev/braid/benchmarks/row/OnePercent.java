package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.CompletableFutures;
import dev.braid.benchmarks.peer.InvokeAll;
import dev.braid.benchmarks.peer.KotlinAsync;
import dev.braid.benchmarks.peer.Limit;
import dev.braid.benchmarks.peer.MapConcurrent;
import dev.braid.benchmarks.peer.Mug;
import dev.braid.benchmarks.peer.ParallelCollectorsPeer;
import dev.braid.benchmarks.peer.ParallelStream;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Preview;
import dev.braid.benchmarks.peer.RawThreads;
import dev.braid.benchmarks.peer.ReactorFlatMap;
import dev.braid.benchmarks.peer.RxJavaFlatMap;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures a workload of trivial tasks in which one task in a hundred blocks, as with a cache in front of a slow service. */
final class OnePercent {

    /** Reactor's default concurrency. Without a limit, the time per task would grow with the number of tasks. */
    private static final Limit FLAT_MAP_LIMIT = new Limit(256);

    private OnePercent() {}

    static Section section(Size size) {
        int tasks = size.of(1_000_000);
        return new Section(
                "One task in a hundred blocks",
                "Every hundredth task blocks for 1 ms and the others do almost nothing, like a cache in front of a slow service."
                        + " `mapConcurrent` has a concurrency limit of 1,000, and Reactor and RxJava have 256.",
                List.of(new Row(
                        "one-percent",
                        "%,d tasks of which 1 %% block 1 ms, unlimited".formatted(tasks),
                        "ms",
                        Turns.ONE,
                        () -> candidates(tasks))));
    }

    private static List<Candidate> candidates(int tasks) {
        var measurement = new MapMeasurement(tasks, task -> task % 100 == 0 ? Sleepers.sleep(task, 1) : MapMeasurement.trivial(task));
        return GoProcess.combine(
                peers().map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer)),
                GoProcess.candidate("percent:1ms", tasks, 0, 1, nanos -> nanos / 1e6));
    }

    private static Stream<Peer> peers() {
        return Stream.of(
                new Braid(FanOut.unlimited()),
                Preview.taskScope(),
                new RawThreads(),
                new InvokeAll(),
                new CompletableFutures(Work.BLOCKING),
                new ParallelStream(),
                new MapConcurrent(1_000),
                new ParallelCollectorsPeer(Limit.NONE),
                new Mug(Limit.NONE),
                new ReactorFlatMap(Work.BLOCKING, FLAT_MAP_LIMIT),
                new RxJavaFlatMap(Work.BLOCKING, FLAT_MAP_LIMIT),
                new KotlinAsync(Work.BLOCKING));
    }
}

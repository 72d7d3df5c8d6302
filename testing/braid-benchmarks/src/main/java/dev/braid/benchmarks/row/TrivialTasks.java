package dev.braid.benchmarks.row;

import dev.braid.FanOut;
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
import dev.braid.benchmarks.peer.ReactorParallel;
import dev.braid.benchmarks.peer.RxJavaFlatMap;
import dev.braid.benchmarks.peer.Sequential;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures the cost per task when tasks do almost nothing. */
final class TrivialTasks {

    private static final int LIMIT = 64;

    private TrivialTasks() {}

    static Section section(Size size) {
        int tasks = size.of(1_000_000);
        return new Section(
                "Trivial tasks",
                "Each task adds one to a number, so this measures the fan-out itself. Braid and parallel streams run short tasks in"
                        + " batches on a few threads. Reactor's and RxJava's `flatMap` are only measured with the limit, because"
                        + " otherwise their time per task grows with the number of tasks. Reactor's `parallel` has one rail per core"
                        + " regardless of the limit. These three do not preserve order.",
                List.of(unlimited(tasks), limited(tasks)));
    }

    private static Row unlimited(int tasks) {
        Supplier<Stream<Peer>> peers = () -> Stream.of(
                new Braid(FanOut.unlimited()),
                new Sequential(),
                new RawThreads(),
                new InvokeAll(),
                Preview.taskScope(),
                new CompletableFutures(Work.COMPUTING),
                new ParallelStream(),
                new ParallelCollectorsPeer(Limit.NONE),
                new Mug(Limit.NONE),
                new KotlinAsync(Work.COMPUTING));
        return row("trivial", tasks, 0, peers);
    }

    private static Row limited(int tasks) {
        Limit limit = new Limit(LIMIT);
        Supplier<Stream<Peer>> peers = () -> Stream.of(
                new Braid(FanOut.limit(LIMIT)),
                new Sequential(),
                new MapConcurrent(LIMIT),
                new ParallelCollectorsPeer(limit),
                new Mug(limit),
                new ReactorFlatMap(Work.COMPUTING, limit),
                new ReactorParallel(),
                new RxJavaFlatMap(Work.COMPUTING, limit));
        return row("trivial-64", tasks, LIMIT, peers);
    }

    private static Row row(String id, int tasks, int limit, Supplier<Stream<Peer>> peers) {
        return new Row(
                id,
                "%,d trivial tasks, %s".formatted(tasks, limit == 0 ? "unlimited" : "limit " + limit),
                "ns per task",
                Turns.WITH_GARBAGE,
                () -> {
                    var measurement = new MapMeasurement(tasks, MapMeasurement::trivial);
                    return GoProcess.combine(
                            peers.get().map(measurement::nanosPerTask),
                            GoProcess.candidate("trivial", tasks, limit, 1, nanos -> nanos / tasks));
                });
    }
}

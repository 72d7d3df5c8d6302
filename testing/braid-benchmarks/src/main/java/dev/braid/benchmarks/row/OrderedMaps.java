package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.BraidMap;
import dev.braid.benchmarks.peer.BraidPipeline;
import dev.braid.benchmarks.peer.KotlinFlow;
import dev.braid.benchmarks.peer.Limit;
import dev.braid.benchmarks.peer.MapConcurrent;
import dev.braid.benchmarks.peer.ParallelCollectorsPeer;
import dev.braid.benchmarks.peer.ParallelStream;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.ReactorFlatMapSequential;
import dev.braid.benchmarks.peer.RxJavaConcatMapEager;
import dev.braid.benchmarks.peer.Sequential;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures order-preserving parallel stages. */
final class OrderedMaps {

    private static final int LIMIT = 64;
    private static final FanOut POLICY = FanOut.limit(LIMIT);

    private OrderedMaps() {}

    static Section trivial(Size size) {
        int tasks = size.of(100_000);
        return new Section(
                "Ordered parallel stage: trivial work",
                ("A parallel stage maps a list in order, with a concurrency limit of %d. In Go, one goroutine per element writes its"
                        + " result into a slice.")
                        .formatted(LIMIT),
                List.of(new Row(
                        "ordered-trivial",
                        "%,d elements in order, trivial work, limit %d".formatted(tasks, LIMIT),
                        "ns per element",
                        Turns.WITH_GARBAGE,
                        () -> {
                            var measurement = new OrderedMapMeasurement(tasks, MapMeasurement::trivial);
                            return GoProcess.combine(
                                    Stream.concat(peers(Work.COMPUTING), references()).map(measurement::nanosPerTask),
                                    GoProcess.candidate("ordered:trivial", tasks, LIMIT, 1, nanos -> nanos / tasks));
                        })));
    }

    static Section computing(Size size) {
        int tasks = size.of(100_000);
        return new Section(
                "Ordered parallel stage: CPU-bound work",
                "The same with work that computes for 1 µs.",
                List.of(new Row(
                        "ordered-1us",
                        "%,d elements in order, 1 µs of computing, limit %d".formatted(tasks, LIMIT),
                        "ns per element",
                        Turns.WITH_GARBAGE,
                        () -> {
                            int steps = Spin.steps(1);
                            var measurement = new OrderedMapMeasurement(tasks, task -> Spin.spin(task, steps));
                            return GoProcess.combine(
                                    Stream.concat(peers(Work.COMPUTING), references()).map(measurement::nanosPerTask),
                                    GoProcess.candidate("ordered:spin:1us", tasks, LIMIT, 1, nanos -> nanos / tasks));
                        })));
    }

    static Section blocking(Size size) {
        int tasks = size.of(10_000);
        return new Section(
                "Ordered parallel stage: blocking work",
                "The same with work that blocks for 1 ms.",
                List.of(new Row(
                        "ordered-1ms",
                        "%,d elements in order, 1 ms of blocking, limit %d".formatted(tasks, LIMIT),
                        "ms",
                        Turns.ONE,
                        () -> {
                            var measurement = new OrderedMapMeasurement(tasks, task -> Sleepers.sleep(task, 1));
                            return GoProcess.combine(
                                    peers(Work.BLOCKING).map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer)),
                                    GoProcess.candidate("ordered:sleep:1ms", tasks, LIMIT, 1, nanos -> nanos / 1e6));
                        })));
    }

    static Section slowHead(Size size) {
        int tasks = size.of(1_000_000);
        int millis = size.of(200);
        FanOut wholeList = POLICY.withWindow(tasks);
        return new Section(
                "Ordered parallel stage: a slow first element",
                ("The first element takes %d ms, and the others are trivial. Streaming candidates stall once their bounded buffers are"
                        + " full. Candidates that buffer all results keep working: Go, parallel-collectors, `FanOut.map`, and the"
                        + " variant whose window holds the whole list.")
                        .formatted(millis),
                List.of(new Row(
                        "ordered-slow-head",
                        "%,d elements in order, the first %d ms, limit %d".formatted(tasks, millis, LIMIT),
                        "ms",
                        Turns.ONE,
                        () -> {
                            var measurement = new OrderedMapMeasurement(
                                    tasks, task -> task == 0 ? Sleepers.sleep(task, millis) : MapMeasurement.trivial(task));
                            Stream<Peer> peers = Stream.concat(
                                    Stream.of(new BraidPipeline(POLICY), new BraidPipeline("Braid, whole-list window", wholeList)),
                                    others(Work.BLOCKING));
                            return GoProcess.combine(
                                    peers.map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer)),
                                    GoProcess.candidate(
                                            "ordered:head:%dms:0s".formatted(millis), tasks, LIMIT, 1, nanos -> nanos / 1e6));
                        })));
    }

    private static Stream<Peer> peers(Work work) {
        return Stream.concat(Stream.of(new BraidPipeline(POLICY)), others(work));
    }

    private static Stream<Peer> others(Work work) {
        var limit = new Limit(LIMIT);
        return Stream.of(
                new BraidMap(POLICY),
                new MapConcurrent(LIMIT),
                new ParallelCollectorsPeer(limit),
                new ReactorFlatMapSequential(work, limit),
                new RxJavaConcatMapEager(work, limit),
                new KotlinFlow(work, limit));
    }

    /** Returns two reference candidates, which are not pipelines and are unsuitable for blocking work. */
    private static Stream<Peer> references() {
        return Stream.of(new ParallelStream(), new Sequential());
    }
}

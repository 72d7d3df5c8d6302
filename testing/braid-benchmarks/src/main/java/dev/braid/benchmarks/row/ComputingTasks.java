package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.BraidSharingCores;
import dev.braid.benchmarks.peer.CompletableFutures;
import dev.braid.benchmarks.peer.InvokeAll;
import dev.braid.benchmarks.peer.KotlinAsync;
import dev.braid.benchmarks.peer.ParallelStream;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Preview;
import dev.braid.benchmarks.peer.Sequential;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures CPU-bound tasks. */
final class ComputingTasks {

    private ComputingTasks() {}

    static Section section(Size size) {
        return new Section(
                "CPU-bound tasks",
                "Tasks that compute and never block, with a total of one second of work for one core. Braid runs them with `perCore()` and,"
                        + " for comparison, with `unlimited()`.",
                List.of(
                        row("computing-1us", size.of(1_000_000), 1, "1 µs"),
                        row("computing-10us", size.of(100_000), 10, "10 µs"),
                        row("computing-1ms", size.of(1_000), 1_000, "1 ms"),
                        withSharedPermits(size.of(1_000))));
    }

    private static Row withSharedPermits(int tasks) {
        return new Row(
                "computing-permits",
                "%,d tasks of 1 ms, with `perCore()` or with the recipe for servers".formatted(tasks),
                "ms",
                Turns.WITH_GARBAGE,
                () -> {
                    int steps = Spin.steps(1_000);
                    var measurement = new MapMeasurement(tasks, task -> Spin.spin(task, steps));
                    return Stream.of(new Braid(FanOut.perCore()), new BraidSharingCores())
                            .map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer))
                            .toList();
                },
                List.of(new Baseline(Braid.NAME, List.of(BraidSharingCores.NAME))));
    }

    private static Row row(String id, int tasks, double micros, String duration) {
        return new Row(
                id,
                "%,d tasks that compute for %s each".formatted(tasks, duration),
                "ms",
                Turns.WITH_GARBAGE,
                () -> candidates(tasks, micros));
    }

    private static List<Candidate> candidates(int tasks, double micros) {
        int steps = Spin.steps(micros);
        var measurement = new MapMeasurement(tasks, task -> Spin.spin(task, steps));
        Stream<Peer> peers = Stream.of(
                new Braid(FanOut.perCore()),
                new Sequential(),
                new ParallelStream(),
                new CompletableFutures(Work.COMPUTING),
                new KotlinAsync(Work.COMPUTING),
                new InvokeAll(),
                Preview.taskScope());
        var unlimited = measurement.in(TimeUnit.MILLISECONDS, new Braid(FanOut.unlimited()));
        return Stream.concat(
                        peers.map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer)),
                        Stream.of(new Candidate(Braid.NAME + ", unlimited", unlimited.measurement())))
                .toList();
    }
}

package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.BraidExecutor;
import dev.braid.benchmarks.peer.Limit;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.SemaphoreExecutor;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Measures {@code CompletableFuture} on an executor that bounds how many tasks run at once. */
final class BoundedExecutors {

    private static final Limit LIMIT = new Limit(64);

    private BoundedExecutors() {}

    static Section section(Size size) {
        return new Section(
                "Bounded executors",
                "`CompletableFuture.supplyAsync` and `allOf` on `FanOut.limit(64).executor()`, and on an executor of virtual threads that"
                        + " each wait for a `Semaphore`.",
                List.of(
                        row("executor", "do trivial work", size.of(200_000), MapMeasurement::trivial),
                        row("executor-blocks", "each block 1 ms", size.of(10_000), task -> Sleepers.sleep(task, 1)),
                        fewFutures(size.of(20_000))));
    }

    private static Row row(String id, String work, int tasks, Body body) {
        var measurement = new MapMeasurement(tasks, body);
        return row(id, "%,d futures that %s, limit 64".formatted(tasks, work), "ns per future", measurement::nanosPerTask);
    }

    /** Returns a row with only a few futures, which is typical of a request to a service. */
    private static Row fewFutures(int calls) {
        var measurement = new MapMeasurement(5, MapMeasurement::trivial, calls);
        return row("executor-5", "5 futures that do trivial work, limit 64", "µs for all 5", peer -> measurement.microsPerCall(peer, 0));
    }

    private static Row row(String id, String title, String unit, Function<Peer, Candidate> measurement) {
        return new Row(
                id,
                title,
                unit,
                Turns.WITH_GARBAGE,
                () -> Stream.of(new BraidExecutor(LIMIT), new SemaphoreExecutor(LIMIT)).map(measurement).toList());
    }
}

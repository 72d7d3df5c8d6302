package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.BraidScope;
import dev.braid.benchmarks.peer.CompletableFutures;
import dev.braid.benchmarks.peer.KotlinAsync;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Preview;
import dev.braid.benchmarks.peer.RawThreads;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.stream.Stream;

/** Measures the cost of a fork in a scope. */
final class Forks {

    private Forks() {}

    static Section section(Size size) {
        return new Section(
                "Forks",
                "A block forks tasks one at a time and joins them. Each fork adds one to a number. `FanOut.scope` reuses its threads,"
                        + " while the alternatives start one per fork.",
                List.of(manyForks(size.of(1_000_000)), fewForks(2, size.of(10_000)), fewForks(10, size.of(10_000))));
    }

    private static Stream<Peer> peers() {
        return Stream.of(
                new BraidScope(FanOut.unlimited()),
                new RawThreads(),
                Preview.taskScope(),
                new CompletableFutures(Work.BLOCKING),
                new KotlinAsync(Work.BLOCKING));
    }

    private static Row manyForks(int forks) {
        return new Row(
                "forks",
                "%,d trivial forks".formatted(forks),
                "ns per fork",
                Turns.WITH_GARBAGE,
                () -> {
                    var measurement = new MapMeasurement(forks, MapMeasurement::trivial);
                    return peers().map(measurement::nanosPerTask).toList();
                });
    }

    private static Row fewForks(int forks, int scopes) {
        return new Row(
                "forks-" + forks,
                "a scope with %d trivial forks, from a platform thread".formatted(forks),
                "µs per scope",
                Turns.WITH_GARBAGE,
                () -> {
                    var measurement = new MapMeasurement(forks, MapMeasurement::trivial, scopes);
                    return peers().map(peer -> measurement.microsPerCall(peer, 0)).toList();
                });
    }
}

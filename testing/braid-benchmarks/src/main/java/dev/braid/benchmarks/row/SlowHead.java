package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.Limit;
import dev.braid.benchmarks.peer.MapConcurrent;
import dev.braid.benchmarks.peer.Mug;
import dev.braid.benchmarks.peer.ParallelCollectorsPeer;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.ReactorFlatMap;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures whether a slow first task delays the others. */
final class SlowHead {

    private static final int LIMIT = 4;
    private static final int OTHERS = 40;
    static final String IDEAL = "ideal";

    private SlowHead() {}

    static Section section() {
        return new Section(
                "A slow first task",
                "The first task takes 1,000 ms, and 40 others take 100 ms each. Four run at a time. The ideal is 1,300 ms: while the"
                        + " first task runs, three threads finish ten tasks each, and the last ten take another 300 ms. Reactor's"
                        + " `flatMap` does not preserve order, and `mapConcurrent` streams its results instead of buffering them all.",
                List.of(new Row(
                        "slow-head",
                        "1 × 1000 ms, then %d × 100 ms, limit %d, as a list".formatted(OTHERS, LIMIT),
                        "ms",
                        Turns.ONE,
                        SlowHead::candidates)));
    }

    private static List<Candidate> candidates() {
        var measurement = new MapMeasurement(OTHERS + 1, task -> Sleepers.sleep(task, task == 0 ? 1_000 : 100));
        Stream<Peer> peers = Stream.of(
                new Braid(FanOut.limit(LIMIT)),
                new MapConcurrent(LIMIT),
                new ParallelCollectorsPeer(new Limit(LIMIT)),
                new Mug(new Limit(LIMIT)),
                new ReactorFlatMap(Work.BLOCKING, new Limit(LIMIT)));
        return GoProcess.combine(
                Stream.concat(
                        peers.map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer)),
                        Stream.of(new Candidate(IDEAL, () -> 1_300.0))),
                GoProcess.candidate("head:1s:100ms", OTHERS + 1, LIMIT, 1, nanos -> nanos / 1e6));
    }
}

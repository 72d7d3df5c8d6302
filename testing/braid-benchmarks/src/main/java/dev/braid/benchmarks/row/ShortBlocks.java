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
import dev.braid.benchmarks.peer.ParallelCollectorsPeer;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Preview;
import dev.braid.benchmarks.peer.RawThreads;
import dev.braid.benchmarks.peer.Work;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures the latency that a call adds to briefly blocking tasks, as in a scatter-gather service. */
final class ShortBlocks {

    private ShortBlocks() {}

    static Section section(Size size) {
        // Take the median of many individually timed calls, because the machine or the JIT compiler delays one call in a hundred by
        // milliseconds.
        var turns = new Turns(size.of(500), size.of(500));
        return new Section(
                "Short waits",
                "Each task blocks for 1 ms, like a call to a nearby service. The figure is the median call time minus that 1 ms.",
                IntStream.of(2, 10, 100).mapToObj(tasks -> row(tasks, turns)).toList());
    }

    private static Row row(int tasks, Turns turns) {
        return new Row(
                "blocks-" + tasks,
                "a call with %d tasks that each block 1 ms".formatted(tasks),
                "µs per call above 1 ms",
                turns,
                () -> candidates(tasks));
    }

    private static List<Candidate> candidates(int tasks) {
        var measurement = new MapMeasurement(tasks, task -> Sleepers.sleep(task, 1));
        Stream<Peer> peers = Stream.of(
                new Braid(FanOut.unlimited()),
                new RawThreads(),
                new InvokeAll(),
                Preview.taskScope(),
                new CompletableFutures(Work.BLOCKING),
                new MapConcurrent(tasks),
                new ParallelCollectorsPeer(Limit.NONE),
                new KotlinAsync(Work.BLOCKING));
        return GoProcess.combine(
                peers.map(peer -> measurement.microsPerCall(peer, 1_000)),
                GoProcess.candidate("sleep:1ms", tasks, 0, 1, nanos -> nanos / 1e3 - 1_000));
    }
}

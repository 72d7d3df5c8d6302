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
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Measures the cost of a call with a few tasks that do nothing. */
final class SmallCalls {

    private static final int[] TASKS = {2, 3, 10};

    private SmallCalls() {}

    static Section section(Size size) {
        int calls = size.of(2_000); // the cost of waking a thread changes within seconds, so the candidates take short turns
        List<Row> rows = Stream.of(false, true)
                .flatMap(virtual -> Arrays.stream(TASKS).mapToObj(tasks -> row(tasks, calls, virtual)))
                .toList();
        return new Section(
                "Small calls",
                "The total time of a call whose tasks do nothing, made from a platform thread and from a virtual thread. A parallel"
                        + " stream can run the tasks on the calling thread.",
                rows);
    }

    private static Row row(int tasks, int calls, boolean fromVirtualThread) {
        return new Row(
                "calls-" + tasks + (fromVirtualThread ? "-virtual" : ""),
                "a call with %d tasks that do nothing, from a %s thread".formatted(tasks, fromVirtualThread ? "virtual" : "platform"),
                "µs per call",
                Turns.WITH_GARBAGE,
                () -> candidates(tasks, calls, fromVirtualThread));
    }

    private static List<Candidate> candidates(int tasks, int calls, boolean fromVirtualThread) {
        var measurement = new MapMeasurement(tasks, MapMeasurement::trivial, calls);
        Stream<Peer> peers = Stream.of(
                new Braid(FanOut.unlimited()),
                new RawThreads(),
                new InvokeAll(),
                Preview.taskScope(),
                new CompletableFutures(Work.BLOCKING),
                new ParallelStream(),
                new MapConcurrent(tasks),
                new ParallelCollectorsPeer(Limit.NONE),
                new Mug(Limit.NONE),
                new ReactorFlatMap(Work.BLOCKING, Limit.NONE),
                new RxJavaFlatMap(Work.BLOCKING, Limit.NONE),
                new KotlinAsync(Work.BLOCKING));
        return GoProcess.combine(
                peers.map(peer -> measurement.microsPerCall(peer, 0))
                        .map(candidate -> fromVirtualThread ? candidate.onVirtualThread() : candidate),
                GoProcess.candidate("nothing", tasks, 0, calls, nanos -> nanos / 1e3 / calls));
    }
}

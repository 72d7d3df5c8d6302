package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.Peer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures a call that adds one to each number in a list, and checks that the results are in input order. */
record OrderedMapMeasurement(List<Integer> tasks, Body body, List<Integer> expected) {

    OrderedMapMeasurement(int tasks, Body body) {
        this(IntStream.range(0, tasks).boxed().toList(), body, IntStream.rangeClosed(1, tasks).boxed().toList());
    }

    /** Measures the average time per task. */
    Candidate nanosPerTask(Peer peer) {
        return new Candidate(peer.name(), () -> nanos(peer) / tasks.size());
    }

    /** Measures the time to map the whole list. */
    Candidate in(TimeUnit unit, Peer peer) {
        return new Candidate(peer.name(), () -> nanos(peer) / unit.toNanos(1));
    }

    private double nanos(Peer peer) throws Exception {
        long start = System.nanoTime();
        List<Integer> results = peer.map(tasks, body);
        long took = System.nanoTime() - start;
        if (!results.equals(expected)) {
            throw new IllegalStateException(
                    "%s: results are wrong or out of order: %d for %d tasks".formatted(peer.name(), results.size(), tasks.size()));
        }
        return took;
    }
}

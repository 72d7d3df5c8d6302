package dev.braid.benchmarks.row;

import dev.braid.benchmarks.channel.Topology;
import dev.braid.benchmarks.channel.Transport;
import dev.braid.benchmarks.measure.Candidate;
import java.util.stream.Stream;

/** Measures the transfer of elements through a topology of channels. */
record TransferMeasurement(Topology topology) {

    /** The name shown for the Go program in the channel result tables. */
    private static final String GO = "Go channel";

    /** Measures the average time per element. For a chain, measures the time per element per stage. */
    Candidate nanosPerElement(Transport transport) {
        return new Candidate(transport.name(), () -> nanos(transport) / handOvers());
    }

    /** Returns a candidate that runs the same measurement in the Go program, or an empty stream if the program is missing. */
    Stream<Candidate> goCandidate() {
        return GoProcess.candidate(body(), topology.elements(), topology.capacity(), 1, nanos -> nanos / handOvers())
                .map(go -> new Candidate(GO, go.measurement()));
    }

    private double nanos(Transport transport) throws Exception {
        long start = System.nanoTime();
        long sum = transport.transfer(topology);
        long took = System.nanoTime() - start;
        if (sum != topology.sum()) {
            throw new IllegalStateException("%s: the received elements add up to %,d instead of %,d, %s"
                    .formatted(transport.name(), sum, topology.sum(), topology));
        }
        return took;
    }

    private double handOvers() {
        return (double) topology.elements() * (topology instanceof Topology.Chain chain ? chain.stages() : 1);
    }

    private String body() {
        return switch (topology) {
            case Topology.ManyToMany manyToMany -> "many-to-many:%d:%d".formatted(manyToMany.senders(), manyToMany.receivers());
            case Topology.TwoWaySelect _ -> "select";
            case Topology.Chain chain -> "chain:%d".formatted(chain.stages());
        };
    }
}

package dev.braid.benchmarks.row;

import dev.braid.benchmarks.channel.BraidPipes;
import dev.braid.benchmarks.channel.ExchangerPipes;
import dev.braid.benchmarks.channel.JoxPipes;
import dev.braid.benchmarks.channel.KotlinChannels;
import dev.braid.benchmarks.channel.PipeFactory;
import dev.braid.benchmarks.channel.QueuePipes;
import dev.braid.benchmarks.channel.ThreadTransport;
import dev.braid.benchmarks.channel.Topology;
import dev.braid.benchmarks.channel.TransferPipes;
import dev.braid.benchmarks.channel.Transport;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures the cost of passing an element through channels, selects and chains of stages. */
final class Channels {

    private static final int STAGES = 1_000;

    /** A buffered chain's runs are so short that a single one can take twice as long as the next, whatever the candidate. */
    private static final Turns SHORT_RUNS = new Turns(0, 5);

    private Channels() {}

    /** Returns the thread-based channel implementations, which support every topology, including select. */
    private static Stream<PipeFactory<?>> channels() {
        return Stream.of(new BraidPipes(), new JoxPipes());
    }

    static Section rendezvous(Size size) {
        return new Section(
                "Channels: rendezvous",
                "Senders and receivers share one unbuffered channel. Each is a virtual thread, a coroutine or a goroutine, and handles"
                        + " the same number of elements. `LinkedTransferQueue` sends with `transfer`. `Exchanger` cannot distinguish"
                        + " senders from receivers, so it is only measured with one of each. With one of each, Braid keeps both threads"
                        + " running, so its time follows the machine's latency between two cores, which the first table includes. A"
                        + " virtual machine's host can change that latency during a run. Kotlin's time hardly depends on it.",
                Stream.concat(
                                manyToManyRows(0, size.of(1_000_000)),
                                Stream.of(onPlatformThreads(new Topology.ManyToMany(0, 1, 1, size.of(100_000)))))
                        .toList());
    }

    static Section buffered(Size size, int capacity) {
        return new Section(
                "Channels: buffer of %,d".formatted(capacity),
                "The same with a buffer of %,d elements. `LinkedTransferQueue` is unbounded, so it is omitted.".formatted(capacity),
                Stream.concat(
                                manyToManyRows(capacity, size.of(4_000_000)),
                                Stream.of(new Topology.ManyToMany(capacity, 1, 1, size.of(1_000_000)))
                                        .filter(_ -> capacity == 100)
                                        .map(Channels::onPlatformThreads))
                        .toList());
    }

    private static Stream<Row> manyToManyRows(int capacity, int elements) {
        return Stream.of(
                        new Topology.ManyToMany(capacity, 1, 1, elements),
                        new Topology.ManyToMany(capacity, 4, 1, elements),
                        new Topology.ManyToMany(capacity, 1, 4, elements),
                        new Topology.ManyToMany(capacity, 4, 4, elements))
                .map(topology -> row(id(topology), title(topology), topology, pipesFor(topology)));
    }

    private static Row onPlatformThreads(Topology.ManyToMany topology) {
        return new Row(
                id(topology) + "-platform",
                title(topology) + ", on platform threads",
                "ns per element",
                Turns.ONE,
                () -> pipesFor(topology).map(ThreadTransport::platform).map(new TransferMeasurement(topology)::nanosPerElement).toList());
    }

    /** Returns the kinds of pipe that support {@code topology}. */
    private static Stream<PipeFactory<?>> pipesFor(Topology.ManyToMany topology) {
        boolean isOneToOne = topology.senders() == 1 && topology.receivers() == 1;
        return Stream.concat(
                channelsAndQueues(topology.capacity()),
                topology.capacity() == 0 && isOneToOne ? Stream.of(new ExchangerPipes()) : Stream.of());
    }

    private static Stream<PipeFactory<?>> channelsAndQueues(int capacity) {
        return Stream.concat(
                channels(),
                capacity == 0 ? Stream.of(QueuePipes.SYNCHRONOUS, new TransferPipes()) : Stream.of(QueuePipes.ARRAY));
    }

    static Section select(Size size) {
        int elements = size.of(1_000_000);
        return new Section(
                "Select over two channels",
                "Two channels with one sender each, and one receiver that takes from whichever has an element. The JDK's queues have no"
                        + " select.",
                IntStream.of(0, 16)
                        .mapToObj(capacity -> row(
                                "select" + suffix(capacity),
                                "select over two channels, " + kind(capacity),
                                new Topology.TwoWaySelect(capacity, elements),
                                channels()))
                        .toList());
    }

    static Section chain(Size size) {
        return new Section(
                "A chain of stages",
                "%,d stages, each of which receives from the one before it and sends to the one after it.".formatted(STAGES),
                IntStream.of(0, 16)
                        .mapToObj(capacity -> row(
                                "chain" + suffix(capacity),
                                "a chain of %,d stages, %s".formatted(STAGES, kind(capacity)),
                                new Topology.Chain(capacity, STAGES, size.of(capacity == 0 ? 2_000 : 5_000)),
                                channelsAndQueues(capacity)))
                        .toList());
    }

    private static Row row(String id, String title, Topology topology, Stream<PipeFactory<?>> pipes) {
        List<PipeFactory<?>> kinds = pipes.toList();
        return new Row(
                id,
                title,
                topology instanceof Topology.Chain ? "ns per element and stage" : "ns per element",
                topology instanceof Topology.Chain chain && chain.capacity() > 0 ? SHORT_RUNS : Turns.ONE,
                () -> withReference(topology, candidates(topology, kinds)));
    }

    private static List<Candidate> withReference(Topology topology, List<Candidate> candidates) {
        return topology instanceof Topology.ManyToMany(int capacity, int senders, int receivers, int elements)
                        && capacity == 0 && senders == 1 && receivers == 1
                ? Stream.concat(candidates.stream(), Stream.of(CacheLineTrips.candidate(elements))).toList()
                : candidates;
    }

    private static List<Candidate> candidates(Topology topology, List<PipeFactory<?>> pipes) {
        var measurement = new TransferMeasurement(topology);
        Stream<Transport> here = Stream.concat(pipes.stream().map(ThreadTransport::virtual), Stream.of(new KotlinChannels()));
        return GoProcess.combine(here.map(measurement::nanosPerElement), measurement.goCandidate());
    }

    private static String id(Topology.ManyToMany topology) {
        String kind = topology.capacity() == 0 ? "rendezvous" : "buffer-" + topology.capacity();
        return "%s-%d-%d".formatted(kind, topology.senders(), topology.receivers());
    }

    private static String title(Topology.ManyToMany topology) {
        return "%s, senders : receivers = %d : %d".formatted(kind(topology.capacity()), topology.senders(), topology.receivers());
    }

    private static String suffix(int capacity) {
        return capacity == 0 ? "" : "-" + capacity;
    }

    private static String kind(int capacity) {
        return capacity == 0 ? "rendezvous" : "buffer of %,d".formatted(capacity);
    }
}

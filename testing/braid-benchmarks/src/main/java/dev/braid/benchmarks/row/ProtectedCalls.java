package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.peer.Protections;
import dev.braid.benchmarks.peer.ReactorHedge;
import dev.braid.benchmarks.row.ServiceLoad.CallCost;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Measures what timeouts, retries, permits, hedging and optional parts cost a busy service while nothing fails. */
final class ProtectedCalls {

    private static final int TASK_MILLIS = 2;
    private static final int FREE_PERMITS = 100_000;

    // These are long enough that no timeout or hedge fires, even on a slow machine.
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration TASK_TIMEOUT = Duration.ofMinutes(20);
    private static final Duration HEDGE_DELAY = Duration.ofMinutes(10);

    private static final Protections PEERS = new Protections(CALL_TIMEOUT);

    private record Comparison(String id, String title, Supplier<List<Peer>> peers) {}

    private final ServiceLoad load;
    private final List<Comparison> comparisons;

    ProtectedCalls(Size size) {
        load = new ServiceLoad(size.of(500), size.of(100));
        comparisons = List.of(
                new Comparison("timeout", "a timeout", PEERS::timeout),
                new Comparison("permits", "retries and free permits",
                        () -> PEERS.retriesAndPermits(FREE_PERMITS)),
                new Comparison("scarce", "retries and scarce permits",
                        () -> PEERS.retriesAndPermits(size.of(1_000))),
                new Comparison("task-timeout", "retries, free permits and a task timeout",
                        () -> PEERS.retriesPermitsAndTaskTimeout(FREE_PERMITS, TASK_TIMEOUT)),
                new Comparison("hedge", "a hedge that never fires", ProtectedCalls::hedges),
                new Comparison("parts", "two required and three optional parts", PEERS::parts));
    }

    Section cpu() {
        return new Section(
                "CPU time of a protected call",
                "500 virtual threads each make one call after another. A call has a timeout and five tasks that block for 2 ms. Each table"
                        + " [adds the same protection](../src/main/java/dev/braid/benchmarks/peer/Protections.java) to Braid and to"
                        + " `StructuredTaskScope`, but nothing fails or times out. With scarce permits, 2,500 tasks share 1,000 permits."
                        + " Reactor waits on a timer, as a non-blocking client would, so it needs no thread per task. CPU time covers"
                        + " the whole process, including garbage collection.",
                comparisons.stream().map(each -> row(each, "cpu", "µs per call", CallCost::cpuMicros)).toList());
    }

    Section allocation() {
        return new Section(
                "Allocation of a protected call",
                "The bytes that all threads allocate under the same load.",
                comparisons.stream().map(each -> row(each, "bytes", "bytes per call", CallCost::bytes)).toList());
    }

    Section latency() {
        return new Section(
                "Latency of a protected call",
                "The time until a call returns under the same load, including the 2 ms of its tasks. Callers do not pause between calls,"
                        + " so on a small machine the rest is mostly spent waiting for a CPU or a permit.",
                comparisons.stream().map(each -> row(each, "p99", "ms, 99th percentile", CallCost::p99Millis)).toList());
    }

    private Row row(Comparison comparison, String suffix, String unit, ToDoubleFunction<CallCost> metric) {
        Supplier<List<Candidate>> candidates = () -> comparison.peers().get().stream().map(peer -> candidate(peer, metric)).toList();
        return new Row("protected-" + comparison.id() + "-" + suffix, comparison.title(), unit, Turns.ONE, candidates);
    }

    private Candidate candidate(Peer peer, ToDoubleFunction<CallCost> metric) {
        Body body = peer instanceof ReactorHedge ? MapMeasurement::trivial : task -> Sleepers.sleep(task, TASK_MILLIS);
        return new Candidate(peer.name(), () -> metric.applyAsDouble(load.measure(peer, body)));
    }

    private static List<Peer> hedges() {
        Peer reactor = new ReactorHedge(Duration.ofMillis(TASK_MILLIS), HEDGE_DELAY, CALL_TIMEOUT);
        return Stream.concat(PEERS.hedge(HEDGE_DELAY).stream(), Stream.of(reactor)).toList();
    }
}

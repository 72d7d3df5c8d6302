package dev.braid.benchmarks.row;

import dev.braid.benchmarks.channel.JoxPipes;
import dev.braid.benchmarks.channel.QueuePipes;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.InvokeAll;
import dev.braid.benchmarks.peer.MapConcurrent;
import dev.braid.benchmarks.peer.ParallelStream;
import dev.braid.benchmarks.peer.Preview;
import dev.braid.benchmarks.peer.Protections;
import dev.braid.benchmarks.peer.SemaphoreExecutor;
import dev.braid.benchmarks.peer.Sequential;
import dev.braid.benchmarks.peer.TracedThreads;
import dev.braid.benchmarks.pipeline.Digesters;
import dev.braid.benchmarks.pipeline.FiveStages;
import dev.braid.benchmarks.pipeline.QueueByHand;
import dev.braid.benchmarks.pipeline.Squares;
import java.util.List;
import java.util.Set;

/**
 * A line of the table in {@code results/README.md}.
 *
 * @param row the ID of the benchmark row that supplies the figures
 * @param work a description of the workload for newcomers, noting in parentheses any differences in the work that the candidates do
 * @param usualPeer the candidate that most Java programmers would choose for this workload
 */
public record Claim(String row, String work, String usualPeer) {

    /** All lines of the table, in the order of the rows. */
    public static final List<Claim> ALL = List.of(
            new Claim("protected-timeout-cpu", "CPU time of 5 blocking tasks with a timeout, 500 callers", Preview.TASK_SCOPE),
            new Claim("protected-permits-cpu", "CPU time of 5 blocking tasks with a timeout, retries and permits", Protections.RESILIENCE4J),
            new Claim("protected-scarce-cpu", "The same, with scarce permits", Protections.RESILIENCE4J),
            new Claim("protected-task-timeout-cpu", "The same, with free permits and a task timeout", Protections.FAILSAFE),
            new Claim("protected-hedge-cpu", "CPU time of 5 blocking tasks with hedges that never fire", Protections.NESTED_SCOPES),
            new Claim("protected-parts-cpu", "CPU time of 5 blocking `parts` (the scope's caller waits only once)", Preview.TASK_SCOPE),
            new Claim("protected-permits-bytes", "Allocation of 5 blocking tasks with a timeout, retries and permits",
                    Protections.RESILIENCE4J),
            new Claim("protected-permits-p99", "Latency of the same call", Protections.RESILIENCE4J),
            new Claim("trivial", "1,000,000 trivial tasks (Braid batches them; `invokeAll` starts a thread each)", InvokeAll.NAME),
            new Claim("trivial-64", "The same, limit 64 (Reactor is unordered, with one thread per core)", new MapConcurrent(64).name()),
            new Claim("calls-2", "A call with 2 trivial tasks (streams can stay on the calling thread)", InvokeAll.NAME),
            new Claim("calls-10", "The same, 10 tasks", InvokeAll.NAME),
            new Claim("calls-2-virtual", "The same, 2 tasks from a virtual thread", InvokeAll.NAME),
            new Claim("forks", "1,000,000 forks (only Braid reuses threads)", Preview.TASK_SCOPE),
            new Claim("forks-2", "A scope with 2 forks", Preview.TASK_SCOPE),
            new Claim("blocks-10", "Overhead of 10 tasks blocking for 1 ms", InvokeAll.NAME),
            new Claim("sleepers", "100,000 tasks sleeping for 1 s", InvokeAll.NAME),
            new Claim("memory", "Memory per blocked task (raw threads have no cancellation)", Preview.TASK_SCOPE),
            new Claim("one-percent", "1,000,000 tasks, 1% blocking for 1 ms (Braid batches them)", InvokeAll.NAME),
            new Claim("computing-10us", "100,000 CPU-bound tasks of 10 µs, with `perCore()`", ParallelStream.NAME),
            new Claim("slow-head", "A slow first task, limit 4 (`mapConcurrent` buffers fewer results)", new MapConcurrent(4).name()),
            new Claim("failure", "Cancelling 10,000 tasks (Go creates no stack traces)", Preview.TASK_SCOPE),
            new Claim("lateness", "Delay of other virtual threads under CPU load", InvokeAll.NAME),
            new Claim("outage", "20,000 retrying tasks with a task timeout (compared with Braid itself)", Outage.NO_TIMEOUT),
            new Claim("deadlines", "20,000 calls timing out (Braid also reports what was running)", Deadlines.FUTURE_GET),
            new Claim("deadlines-late", "The same, slowest call", Deadlines.FUTURE_GET),
            new Claim("allocation", "Allocation with 10 blocking tasks", InvokeAll.NAME),
            new Claim("first-call", "First call in a new JVM", InvokeAll.NAME),
            new Claim("first-call-aot", "First call, with an AOT cache for both", InvokeAll.NAME),
            new Claim("rendezvous-1-1", "Unbuffered channel (`Exchanger` supports only one pair of threads)", QueuePipes.SYNCHRONOUS.name()),
            new Claim("buffer-100-1-1", "Channel, buffer of 100", QueuePipes.ARRAY.name()),
            new Claim("buffer-100-4-4", "The same, 4 senders and 4 receivers", QueuePipes.ARRAY.name()),
            new Claim("select-16", "`select` over two channels, buffers of 16", JoxPipes.NAME),
            new Claim("csv", "Pipeline parsing CSV (streams split the input and sum it in parallel)", ParallelStream.NAME),
            new Claim("hand-over-parallel-64",
                    "Trivial parallel stage, window raised to 1,024 (only Braid is ordered; its limit is 64, the others' 2)",
                    QueueByHand.NAME),
            new Claim("squares", "Unordered stage, limit 2 (Reactor buffers more; streams need no handoff)", Squares.REACTOR),
            new Claim("ordered-1ms", "Ordered stage blocking for 1 ms, limit 64", new MapConcurrent(64).name()),
            new Claim("ordered-slow-head",
                    "Ordered stage, 1,000,000 trivial elements behind a slow one (Braid reuses threads; Go buffers all results)",
                    new MapConcurrent(64).name()),
            new Claim("md5", "MD5 of 2,000 files (only Braid is ordered; `xargs` also starts 40 processes)", Digesters.XARGS),
            new Claim("fused", "Five sequential stages", FiveStages.STREAM),
            new Claim("traced-each", "100,000 trivial tasks, one span each (only Braid has a limit and reuses threads)",
                    TracedThreads.NAME),
            new Claim("executor", "200,000 `CompletableFuture`s, limit 64", SemaphoreExecutor.NAME),
            new Claim("slowing-service-p50",
                    "Latency with adaptive permits after capacity drops to 10 (compared with Braid itself; excludes permit waits)",
                    SlowingService.RIGHT_BEFORE),
            new Claim("token-quota", "600 prompts against a token quota", TokenQuota.BUCKET4J),
            new Claim("cluster-trivial", "Cluster, many trivial tasks (Braid batches 200,000; Hazelcast sends 4,000 singly)", Clusters.RAW),
            new Claim("cluster-few", "Cluster, a call with 8 trivial tasks on one member (Braid batches them)", Clusters.RAW),
            new Claim("page-latency", "Spring Boot page, 12 HTTP calls (Braid adds spans, metrics, the MDC and a live dashboard)",
                    ShopPages.FUTURES));

    /** Candidates that serve only as lower bounds, because they do less work or do nothing in parallel. */
    private static final Set<String> LOWER_BOUNDS =
            Set.of(Sequential.NAME, FiveStages.LOOP, SlowHead.IDEAL, Telemetry.UNTRACED, CacheLineTrips.NAME);

    /** Returns the claim for the given row as a single-element list, or an empty list if there is none. */
    public static List<Claim> of(Row row) {
        return ALL.stream().filter(claim -> claim.row().equals(row.id())).toList();
    }

    /** Returns whether a candidate is a competitor, as opposed to a Braid variant or a lower bound. */
    public static boolean isPeer(String candidate) {
        return !candidate.startsWith(Braid.NAME) && !LOWER_BOUNDS.contains(candidate);
    }
}

package dev.braid.benchmarks.row;

import dev.braid.benchmarks.channel.JoxPipes;
import dev.braid.benchmarks.channel.QueuePipes;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.InvokeAll;
import dev.braid.benchmarks.peer.MapConcurrent;
import dev.braid.benchmarks.peer.ParallelStream;
import dev.braid.benchmarks.peer.Preview;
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
 * A line of the table in the docs.
 *
 * @param row the id of the row that measures it
 * @param work describes the work to readers who are new to the library
 * @param usualPeer the candidate that most Java programmers would write for it
 */
public record Claim(String row, String work, String usualPeer) {

    /** All lines of the table, in the order of the rows. */
    public static final List<Claim> ALL = List.of(
            new Claim("trivial", "1,000,000 tasks that do almost nothing", InvokeAll.NAME),
            new Claim("trivial-64", "the same, at most 64 at once", new MapConcurrent(64).name()),
            new Claim("calls-2", "a call with 2 tasks that do nothing", InvokeAll.NAME),
            new Claim("calls-10", "a call with 10 tasks that do nothing", InvokeAll.NAME),
            new Claim("calls-2-virtual", "a call with 2 tasks that do nothing, from a virtual thread", InvokeAll.NAME),
            new Claim("forks", "1,000,000 forks in a scope", Preview.TASK_SCOPE),
            new Claim("forks-2", "a scope with 2 forks", Preview.TASK_SCOPE),
            new Claim("blocks-10", "a call with 10 tasks that each wait 1 ms", InvokeAll.NAME),
            new Claim("sleepers", "100,000 tasks that each sleep 1 s, all at once", InvokeAll.NAME),
            new Claim("memory", "memory of a task that sleeps", InvokeAll.NAME),
            new Claim("one-percent", "1,000,000 tasks, of which one in a hundred waits 1 ms", InvokeAll.NAME),
            new Claim("computing-10us", "100,000 tasks that each compute for 10 µs", ParallelStream.NAME),
            new Claim("slow-head", "a slow task and 40 quick ones, 4 at once", new MapConcurrent(4).name()),
            new Claim("failure", "the end of 10,000 tasks after a failure", Preview.TASK_SCOPE),
            new Claim("lateness", "delay of other virtual threads while tasks compute", InvokeAll.NAME),
            new Claim("outage", "20,000 tasks that fail and back off, with a task timeout", Outage.NO_TIMEOUT),
            new Claim("deadlines", "20,000 concurrent calls that reach their deadlines", Deadlines.FUTURE_GET),
            new Claim("deadlines-late", "the same, how late the slowest call returns", Deadlines.FUTURE_GET),
            new Claim("allocation", "memory allocated by a call with 10 blocking tasks", InvokeAll.NAME),
            new Claim("first-call", "the first call in a new JVM", InvokeAll.NAME),
            new Claim("rendezvous-1-1", "a channel without a buffer", QueuePipes.SYNCHRONOUS.name()),
            new Claim("buffer-100-1-1", "a channel with a buffer of 100", QueuePipes.ARRAY.name()),
            new Claim("buffer-100-4-4", "the same with 4 senders and 4 receivers", QueuePipes.ARRAY.name()),
            new Claim("select-16", "`select` over two channels", JoxPipes.NAME),
            new Claim("csv", "a pipeline that parses 300,000 lines of CSV in parallel", ParallelStream.NAME),
            new Claim("hand-over-parallel-64", "a pipeline with a parallel stage that does almost nothing", QueueByHand.NAME),
            new Claim("squares", "the same without order, 2 tasks at once", Squares.REACTOR),
            new Claim("ordered-1ms", "a pipeline whose elements each wait 1 ms", new MapConcurrent(64).name()),
            new Claim("ordered-slow-head", "a pipeline whose first element is slow", new MapConcurrent(64).name()),
            new Claim("md5", "the MD5 of 2,000 files", Digesters.XARGS),
            new Claim("fused", "a pipeline of five simple stages in one thread", FiveStages.STREAM),
            new Claim("traced", "100,000 tasks that do almost nothing, with traces", TracedThreads.NAME),
            new Claim("executor", "200,000 `CompletableFuture`s, at most 64 at once", SemaphoreExecutor.NAME),
            new Claim("slowing-service-p50", "latency of a service that has become slow, with adaptive permits", SlowingService.RIGHT_BEFORE),
            new Claim("token-quota", "600 prompts against a token quota", TokenQuota.BUCKET4J),
            new Claim("cluster-trivial", "tasks that do almost nothing, on a Hazelcast cluster", Clusters.RAW),
            new Claim("page-latency", "a page of a shop in Spring Boot, with twelve calls over HTTP", ShopPages.FUTURES));

    /** Candidates that show how fast the work could be, but do less of it or nothing in parallel. */
    private static final Set<String> LOWER_BOUNDS = Set.of(Sequential.NAME, FiveStages.LOOP, SlowHead.IDEAL, Telemetry.UNTRACED);

    /** Returns the row's claims: one or none. */
    public static List<Claim> of(Row row) {
        return ALL.stream().filter(claim -> claim.row().equals(row.id())).toList();
    }

    /** Returns whether a candidate is a peer: neither Braid in some form nor a lower bound. */
    public static boolean isPeer(String candidate) {
        return !candidate.startsWith(Braid.NAME) && !LOWER_BOUNDS.contains(candidate);
    }
}

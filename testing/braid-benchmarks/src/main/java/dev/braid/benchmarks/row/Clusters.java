package dev.braid.benchmarks.row;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteTask;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.fixtures.members.MemberProcess;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Measures tasks on the members of a Hazelcast cluster, which are processes on this machine. */
final class Clusters {

    static final String NAME = "benchmarks";
    static final String RAW = "IExecutorService";
    private static final String LOCAL = "Braid, in this JVM";
    private static final int MEMBERS = 3;
    private static final int SLOTS = 8;

    private Clusters() {}

    static Section section(Size size) {
        int trivial = size.of(200_000);
        int rawTrivial = size.of(4_000);
        int sleeping = size.of(40_000);
        return new Section(
                "Tasks on a cluster",
                ("A client calls three members with %d slots each. All four processes share this machine's CPUs. The alternative is"
                        + " Hazelcast's own executor, with `submitToMember` in round-robin order. \"Braid, in this JVM\" runs the same"
                        + " work locally at the same concurrency. In the first table, Braid sends %,d tasks in batches, while the slower"
                        + " executor gets only %,d and sends one message for each.")
                        .formatted(SLOTS, trivial, rawTrivial),
                List.of(
                        new Row("cluster-trivial", "trivial tasks", "µs per task", Turns.ONE, () -> {
                            HazelcastInstance client = start(MEMBERS);
                            Engine cluster = HazelcastEngine.of(client);
                            return List.of(
                                    new Candidate(Braid.NAME, () -> microsPerTask(trivial, () -> trivial(cluster, trivial))),
                                    new Candidate(RAW, () -> microsPerTask(rawTrivial, () -> raw(client, rawTrivial))));
                        }),
                        new Row("cluster-sleep", "tasks that sleep 1 ms", "µs per task", Turns.ONE, () -> {
                            Engine cluster = HazelcastEngine.of(start(MEMBERS));
                            warmUp(cluster, 8 * sleeping);
                            return List.of(
                                    new Candidate(Braid.NAME, () -> microsPerTask(sleeping, () -> sleep(cluster, sleeping))),
                                    new Candidate(LOCAL, () -> microsPerTask(sleeping, () -> FanOut.limit(MEMBERS * SLOTS)
                                            .forEach(numbers(sleeping), Clusters::sleep))));
                        }),
                        new Row("cluster-few", "a call with 8 trivial tasks, one member", "µs per call", Turns.ONE, () -> {
                            HazelcastInstance client = start(1);
                            Engine cluster = HazelcastEngine.of(client);
                            int calls = size.of(2_000);
                            return List.of(
                                    new Candidate(Braid.NAME, () -> microsPerTask(calls, () -> {
                                        for (int i = 0; i < calls; i++) {
                                            trivial(cluster, 8);
                                        }
                                    })),
                                    new Candidate(RAW, () -> microsPerTask(calls, () -> {
                                        for (int i = 0; i < calls; i++) {
                                            raw(client, 8);
                                        }
                                    })),
                                    new Candidate(LOCAL, () -> microsPerTask(calls, () -> {
                                        for (int i = 0; i < calls; i++) {
                                            FanOut.limit(8).map(numbers(8), Clusters::next);
                                        }
                                    })));
                        }),
                        new Row("cluster-failure", "from a failure until all tasks have stopped", "ms", Turns.ONE, () -> {
                            Engine cluster = HazelcastEngine.of(start(MEMBERS));
                            return List.of(new Candidate(Braid.NAME, () -> millisToStop(cluster)));
                        }),
                        new Row("cluster-killed", "from kill -9 of a member until its tasks run elsewhere", "ms", Turns.ONE, () ->
                                List.of(new Candidate(Braid.NAME, Clusters::millisToRunAgain)))));
    }

    /** Starts the members and returns a client connected to them. The members exit when this process does. */
    private static HazelcastInstance start(int members) {
        return connect(startProcesses(members));
    }

    private static List<MemberProcess> startProcesses(int count) {
        return MemberProcess.startAll(NAME, count, ChildJvm::standard, Member.class);
    }

    /** The main class of a member process. It has no secret, because Hazelcast's executor, the alternative, authenticates nothing. */
    static final class Member {

        private Member() {}

        public static void main(String[] args) throws IOException {
            MemberProcess.serve(args, MemberConfigs::withoutSecret, member -> HazelcastEngine.of(member, SLOTS));
        }
    }

    static HazelcastInstance connect(List<MemberProcess> members) {
        var config = new ClientConfig();
        config.setClusterName(NAME);
        config.setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig().addAddress(members.getFirst().address()).getAutoDetectionConfig().setEnabled(false);
        return HazelcastClient.newHazelcastClient(config);
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private interface Work {
        void run() throws Exception;
    }

    private static double microsPerTask(int tasks, Work work) throws Exception {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e3 / tasks;
    }

    private static void trivial(Engine cluster, int tasks) throws InterruptedException {
        List<Integer> results = FanOut.unlimited().on(cluster).map(numbers(tasks), Clusters::next);
        if (results.getLast() != tasks) {
            throw new AssertionError(results.getLast());
        }
    }

    private static void sleep(Engine cluster, int tasks) throws InterruptedException {
        FanOut.unlimited().on(cluster).forEach(numbers(tasks), Clusters::sleep);
    }

    /** Runs tasks on the members before the first round. Extra warmup is needed because the JIT compilers of four JVMs share the CPUs. */
    private static void warmUp(Engine cluster, int tasks) {
        try {
            sleep(cluster, tasks);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int next(int i) {
        return i + 1;
    }

    private static void sleep(int task) throws InterruptedException {
        Thread.sleep(1);
    }

    private record Next(int number) implements Callable<Integer>, Serializable {

        private static final long serialVersionUID = 1;

        @Override
        public Integer call() {
            return next(number);
        }
    }

    private static void raw(HazelcastInstance hazelcast, int tasks) throws Exception {
        IExecutorService executor = hazelcast.getExecutorService("raw");
        var members = List.copyOf(hazelcast.getCluster().getMembers());
        List<Future<Integer>> futures = new ArrayList<>(tasks);
        for (int i = 0; i < tasks; i++) {
            futures.add(executor.submitToMember(new Next(i), members.get(i % members.size())));
        }
        for (int i = 0; i < tasks; i++) {
            if (futures.get(i).get() != i + 1) {
                throw new AssertionError(i);
            }
        }
    }

    /**
     * Returns the time from a task's failure until the call throws. The first task fails after one second, while the others are still
     * asleep.
     */
    private static double millisToStop(Engine cluster) throws InterruptedException {
        try {
            FanOut.unlimited().on(cluster).forEach(numbers(MEMBERS * SLOTS), Clusters::failOrWait);
            throw new AssertionError("the call returned although a task should have failed");
        } catch (IllegalStateException failed) {
            return System.currentTimeMillis() - Long.parseLong(String.valueOf(failed.getMessage()));
        }
    }

    private static void failOrWait(int task) throws InterruptedException {
        Thread.sleep(task == 0 ? 1_000 : 60_000);
        throw new IllegalStateException(String.valueOf(System.currentTimeMillis()));
    }

    private static double millisToRunAgain() throws Exception {
        List<MemberProcess> members = startProcesses(MEMBERS);
        HazelcastInstance client = connect(members);
        Engine cluster = HazelcastEngine.of(client);
        try {
            trivial(cluster, 1_000); // lets the client discover all members, so that each gets some of the tasks below
            AtomicLong killedAt = new AtomicLong();
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> {
                killedAt.set(System.currentTimeMillis());
                members.getLast().kill();
            });
            int tasks = MEMBERS * SLOTS / 2; // leaves the surviving members with free slots
            List<Long> begun = FanOut.unlimited().on(cluster).map(numbers(tasks), Clusters::beginAgain);
            return begun.stream().mapToLong(Long::longValue).max().orElseThrow() - killedAt.get();
        } finally {
            client.shutdown();
            members.forEach(MemberProcess::kill);
        }
    }

    /**
     * Returns the current time if this task has been resent to another member. On the first attempt, the task instead sleeps until after a
     * member has been killed, and returns 0.
     */
    private static long beginAgain(int task) throws InterruptedException {
        int attempt = RemoteTask.current().orElseThrow().attempt();
        if (attempt == 1) {
            Thread.sleep(5_000);
            return 0;
        }
        return System.currentTimeMillis();
    }
}

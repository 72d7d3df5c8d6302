package dev.braid.benchmarks.row;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.executor.LocalExecutorStats;
import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.fixtures.members.MemberProcess;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the in-process cluster model of {@link ManyMembers} by comparing it with real Hazelcast members. The real members run as processes
 * on this machine.
 */
final class RealMembers {

    private static final int MEMBERS = 3;
    private static final int MANY_CALLERS = 100;
    private static final MemberProfile PROFILE = MemberProfile.ofSlots(ClusterLoad.SLOTS);
    private static final ThreadCpuClock CPU = new ThreadCpuClock();

    /** The system being measured: the callers, the number of members in use, and functions that read the cumulative counters. */
    private record Subject(
            List<RemoteFanOut> callers, int members, Callable<Double> cpuMicros, Callable<Long> requests, Callable<Long> started) {}

    private interface Measurement {
        double take(Subject subject) throws Exception;
    }

    private final Size size;

    RealMembers(Size size) {
        this.size = size;
    }

    Section cpu() {
        return new Section(
                "The model compared with Hazelcast",
                "Three Hazelcast members and a client are processes on this machine; a tag restricts the calls to one, two or three"
                        + " members. All clusters here have a secret. The model's CPU time covers the caller and the members; with"
                        + " Hazelcast, the caller's process and the members' processes are measured separately. The figure per request is"
                        + " the whole cost of calls with three trivial tasks, divided by their requests. With few members, timers and"
                        + " heartbeats dominate the cost of polling. So " + MANY_CALLERS + " engines on the same client also poll all three"
                        + " members, which takes as many requests as polling " + MANY_CALLERS * MEMBERS + " members.",
                List.of(
                        new Row("hazelcast-task", "per trivial task", "µs", Turns.ONE,
                                () -> candidates(startWarm(), this::microsPerTask)),
                        new Row("hazelcast-request", "per request", "µs", Turns.ONE,
                                () -> candidates(startWarm(), this::microsPerRequest)),
                        new Row("hazelcast-polling", "per busy member and second", "µs", Turns.ONE, this::pollingCandidates)));
    }

    Section threads() {
        return new Section(
                "Threads that callers hold at a Hazelcast member",
                "Each caller is an engine that waits for eight tasks at one member. The figure is the mean number of platform threads"
                        + " that are serving requests in the member's executor `dev.braid`.",
                List.of(new Row("hazelcast-threads", "waiting callers", "threads", Turns.ONE, () -> {
                    HazelcastInstance client = connect(1);
                    return Stream.of(1, 10, MANY_CALLERS).map(callers -> {
                        Subject subject = subject(client, size.of(callers), 1, CPU::micros);
                        return new Candidate(count(callers, "caller"), () -> whileBusy(subject, () -> meanThreads(client)));
                    }).toList();
                })));
    }

    private static HazelcastInstance connect(int members) {
        return Clusters.connect(MemberProcess.startAll(Clusters.NAME, members, ChildJvm::standard, Member.class));
    }

    /** Starts the members and warms them up. The members exit when this process does. */
    private HazelcastInstance startWarm() {
        HazelcastInstance client = connect(MEMBERS);
        try {
            FanOut.unlimited().forEach(subject(client, 4, MEMBERS, CPU::micros).callers, caller -> {
                ClusterLoad.call(caller, 1, size.of(25_000));
                ClusterLoad.call(caller, size.of(1_500), 3);
            });
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return client;
    }

    private static List<Candidate> candidates(HazelcastInstance client, Measurement measurement) {
        List<Candidate> candidates = new ArrayList<>();
        for (int members = 1; members <= MEMBERS; members++) {
            var cluster = new ModelCluster(members, PROFILE, ClusterLoad.SECRET);
            var model = new Subject(List.of(cluster.policy()), members, CPU::micros, cluster::requests, ClusterLoad::started);
            Subject real = subject(client, 1, members, CPU::micros);
            candidates.add(new Candidate("model, " + count(members, "member"), () -> measurement.take(model)));
            candidates.add(new Candidate("Hazelcast caller, " + count(members, "member"), () -> measurement.take(real)));
        }
        Subject members = subject(client, 1, MEMBERS, () -> sum(client, Counters::cpuMicros));
        candidates.add(new Candidate("the 3 Hazelcast members", () -> measurement.take(members)));
        return candidates;
    }

    private List<Candidate> pollingCandidates() {
        HazelcastInstance client = startWarm();
        Subject many = subject(client, size.of(MANY_CALLERS), MEMBERS, CPU::micros);
        List<Candidate> candidates = new ArrayList<>(candidates(client, this::pollingMicros));
        candidates.add(new Candidate("Hazelcast caller, " + MANY_CALLERS + " × 3 members", () -> pollingMicros(many)));
        return candidates;
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static Subject subject(HazelcastInstance client, int callers, int members, Callable<Double> cpuMicros) {
        List<RemoteFanOut> policies = Stream.generate(() -> HazelcastEngine.of(client, ClusterLoad.SECRET))
                .limit(callers)
                .map(engine -> FanOut.unlimited().on(engine).withTag(tagOfFirst(members)))
                .toList();
        return new Subject(
                policies, members, cpuMicros, () -> (long) sum(client, Counters::requests), () -> (long) sum(client, Counters::started));
    }

    private static String tagOfFirst(int members) {
        return "first-" + members;
    }

    private double microsPerTask(Subject subject) throws Exception {
        int tasks = size.of(40_000);
        return cpuMicros(subject, 1, tasks) / tasks;
    }

    private double microsPerRequest(Subject subject) throws Exception {
        long before = subject.requests.call();
        return cpuMicros(subject, size.of(500), 3) / (subject.requests.call() - before);
    }

    private static double cpuMicros(Subject subject, int calls, int tasksPerCall) throws Exception {
        double before = subject.cpuMicros.call();
        ClusterLoad.call(subject.callers.getFirst(), calls, tasksPerCall);
        return subject.cpuMicros.call() - before;
    }

    private double pollingMicros(Subject subject) throws Exception {
        double micros = whileBusy(subject, () -> ClusterLoad.perSecond(subject.cpuMicros, size.of(1_000)));
        return micros / subject.callers.size() / subject.members;
    }

    private double whileBusy(Subject subject, Callable<Double> measurement) throws Exception {
        return ClusterLoad.whileBusy(subject.callers, subject.members, subject.started, () -> {
            Thread.sleep(size.of(200)); // lets the previous candidate's last polls return
            return measurement.call();
        });
    }

    private static double meanThreads(HazelcastInstance client) throws Exception {
        int samples = 10;
        double threads = 0;
        for (int i = 0; i < samples; i++) {
            Thread.sleep(10);
            threads += sum(client, Counters::threads);
        }
        return threads / samples;
    }

    private static double sum(HazelcastInstance client, ToDoubleFunction<Counters> counter) throws Exception {
        double sum = 0;
        for (Future<Counters> result : client.getExecutorService("counters").submitToAllMembers(new CounterReader()).values()) {
            sum += counter.applyAsDouble(result.get());
        }
        return sum;
    }

    private record Counters(double cpuMicros, long requests, long started, long threads) implements Serializable {}

    /** A task that runs on a member and reads that member's counters. */
    private static final class CounterReader implements Callable<Counters>, HazelcastInstanceAware, Serializable {

        private static final long serialVersionUID = 1;

        private transient @Nullable HazelcastInstance member;

        @Override
        public void setHazelcastInstance(HazelcastInstance hazelcast) {
            member = hazelcast;
        }

        @Override
        public Counters call() {
            LocalExecutorStats executor = Objects.requireNonNull(member).getExecutorService("dev.braid").getLocalExecutorStats();
            long answered = executor.getCompletedTaskCount();
            long received = executor.getStartedTaskCount();
            return new Counters(CPU.micros(), received, ClusterLoad.started(), received - answered);
        }
    }

    /** The main class of a member process. Arguments: the cluster's name, the member's address, and the addresses of all members. */
    static final class Member {

        private Member() {}

        public static void main(String[] args) throws IOException {
            MemberProfile profile = profileOf(List.of(args).subList(2, args.length).indexOf(args[1]));
            MemberProcess.serve(args, config -> {
                MemberConfigs.requireSecret(config, ClusterLoad.SECRET);
                MemberConfigs.setProfile(config, profile);
            }, HazelcastEngine::of);
        }

        private static MemberProfile profileOf(int index) {
            MemberProfile profile = PROFILE;
            for (int members = index + 1; members <= MEMBERS; members++) {
                profile = profile.withTag(tagOfFirst(members));
            }
            return profile;
        }
    }
}

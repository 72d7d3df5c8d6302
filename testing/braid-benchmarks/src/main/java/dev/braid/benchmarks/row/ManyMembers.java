package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures how the costs of one caller grow with the number of members, on a {@link ModelCluster}. */
final class ManyMembers {

    private record Setup(String name, int members, @Nullable ClusterSecret secret) {}

    private interface Measurement {
        double take(ModelCluster cluster) throws Exception;
    }

    private static final Setup SMALL = new Setup("10 members", 10, null);
    private static final Setup LARGE = new Setup("1,000 members", 1_000, null);
    private static final List<Setup> SIZES = List.of(SMALL, new Setup("100 members", 100, null), LARGE);

    private static final String GPU = "gpu";
    private static final MemberProfile PLAIN = MemberProfile.ofSlots(ClusterLoad.SLOTS);
    private static final MemberProfile WITH_GPU = MemberProfile.ofSlots(64).withResource(GPU, 1);
    private static final int GPU_ROUNDS = 15;
    private static final int UNRELATED_CALLS = 20;

    private final Size size;
    private final ThreadCpuClock cpu = new ThreadCpuClock();

    ManyMembers(Size size) {
        this.size = size;
    }

    Section cpu() {
        int tasks = size.of(40_000);
        int calls = size.of(2_000);
        List<Setup> setups =
                Stream.concat(SIZES.stream(), Stream.of(new Setup("1,000 members, with a secret", 1_000, ClusterLoad.SECRET))).toList();
        return new Section(
                "CPU time by cluster size",
                "This is a model: one caller and real `TaskServer`s with 8 slots each share one JVM, without sockets or Hazelcast. The"
                        + " figures are the CPU time of the caller and all members together, excluding garbage collection and JIT"
                        + " compilation. A member is busy while it runs tasks for the caller, which polls it about ten times per second.",
                List.of(
                        new Row("members-task", "a trivial task, in a call of 40,000", "µs", Turns.ONE,
                                () -> candidates(setups, PLAIN, cluster -> cpuMicros(cluster, 1, tasks) / tasks),
                                List.of(new Baseline(SMALL.name, List.of(LARGE.name)))),
                        new Row("members-call", "a call of three trivial tasks", "µs", Turns.ONE,
                                () -> candidates(setups, PLAIN, cluster -> cpuMicros(cluster, calls, 3) / calls),
                                List.of(new Baseline(SMALL.name, List.of(LARGE.name)))),
                        new Row("members-polling", "polling one busy member for a second", "µs", Turns.ONE,
                                () -> candidates(setups, PLAIN, this::pollingMicros))),
                new Section.Bars("members-cpu"));
    }

    Section latency() {
        return new Section(
                "Latency by cluster size",
                "In the same model, one task fails while all slots are in use; the time runs until the call has thrown. The unrelated call"
                        + " has one trivial task, and shares its engine with the workload of the next section. Its figure is the mean of "
                        + UNRELATED_CALLS + " calls in a single round.",
                List.of(
                        new Row("members-cancel", "cancelling all slots", "ms", Turns.ONE,
                                () -> candidates(SIZES, PLAIN, ManyMembers::cancelMillis)),
                        new Row("members-unrelated", "an unrelated call while tasks wait for resources", "ms", Turns.SINGLE_ROUND,
                                () -> candidates(SIZES, WITH_GPU, this::unrelatedCallMillis))));
    }

    Section resources() {
        return new Section(
                "Resource utilization by cluster size",
                "In the same model, each member has 64 slots and one GPU. A call has 100,000 tasks that each hold a GPU for one second"
                        + " (`withResource`), and is observed for " + GPU_ROUNDS + " seconds in a single round. Higher is better.",
                List.of(new Row("members-resource", "tasks started, of those possible", "%", Turns.SINGLE_ROUND,
                        () -> candidates(SIZES, WITH_GPU, this::percentStarted))));
    }

    /** Each measurement gets a new cluster, so that the cost of one candidate's timers is not charged to the next candidate. */
    private List<Candidate> candidates(List<Setup> setups, MemberProfile profile, Measurement measurement) {
        warmUp();
        return setups.stream().map(setup -> new Candidate(setup.name, () -> {
            try (var cluster = new ModelCluster(size.of(setup.members), profile, setup.secret)) {
                ClusterLoad.call(cluster.policy(), 1, cluster.size() * ClusterLoad.SLOTS); // opens the sessions
                Thread.sleep(size.of(200)); // lets the last polls return
                return measurement.take(cluster);
            }
        })).toList();
    }

    private void warmUp() {
        try (var cluster = new ModelCluster(20, PLAIN.withResource(GPU, 4), null)) {
            ClusterLoad.call(cluster.policy(), size.of(5_000), 3);
            ClusterLoad.call(cluster.policy(), 1, size.of(100_000));
            ClusterLoad.call(cluster.policy().withResource(GPU, 1), 1, size.of(5_000));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private double cpuMicros(ModelCluster cluster, int calls, int tasksPerCall) throws InterruptedException {
        double before = cpu.micros();
        ClusterLoad.call(cluster.policy(), calls, tasksPerCall);
        return cpu.micros() - before;
    }

    private double pollingMicros(ModelCluster cluster) throws Exception {
        return ClusterLoad.whileBusy(List.of(cluster.policy()), cluster.size(), ClusterLoad::started,
                () -> ClusterLoad.perSecond(cpu::micros, size.of(1_000)) / cluster.size());
    }

    private static double cancelMillis(ModelCluster cluster) throws Exception {
        List<Integer> tasks = new ArrayList<>(Collections.nCopies(cluster.size() * ClusterLoad.SLOTS, ClusterLoad.UNTIL_CANCELLED));
        tasks.set(0, 0);
        long expected = ClusterLoad.started() + tasks.size();
        try {
            cluster.policy().forEach(tasks, millis -> {
                ClusterLoad.task(millis);
                ClusterLoad.awaitStarted(ClusterLoad::started, expected);
                throw new PlannedFailure();
            });
            throw new AssertionError("no task failed");
        } catch (PlannedFailure failure) {
            return (System.nanoTime() - failure.time) / 1e6;
        }
    }

    private static final class PlannedFailure extends Exception {

        private static final long serialVersionUID = 1;

        final long time = System.nanoTime();
    }

    private double unrelatedCallMillis(ModelCluster cluster) throws Exception {
        return duringGpuTasks(cluster, () -> {
            Thread.sleep(size.of(2_000));
            long nanos = 0;
            for (int i = 0; i < UNRELATED_CALLS; i++) {
                Thread.sleep(size.of(100));
                long start = System.nanoTime();
                ClusterLoad.call(cluster.policy(), 1, 1);
                nanos += System.nanoTime() - start;
            }
            return nanos / 1e6 / UNRELATED_CALLS;
        });
    }

    private double percentStarted(ModelCluster cluster) throws Exception {
        long before = ClusterLoad.started();
        long start = System.nanoTime();
        int taskMillis = size.of(1_000);
        return duringGpuTasks(cluster, () -> {
            Thread.sleep((long) GPU_ROUNDS * taskMillis);
            long started = ClusterLoad.started() - before;
            double rounds = (System.nanoTime() - start) / 1e6 / taskMillis; // uses the actual elapsed time, because the sleep may overrun
            return 100 * started / (rounds * cluster.size());
        });
    }

    private double duringGpuTasks(ModelCluster cluster, Callable<Double> measurement) throws Exception {
        return ClusterLoad.during(List.of(cluster.policy().withResource(GPU, 1)), 100_000, size.of(1_000), measurement);
    }
}

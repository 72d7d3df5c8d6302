package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * A simulated call whose tasks take about one second each, on members that may differ in size, speed and health. The call's duration is
 * compared with the ideal duration under perfect placement.
 */
final class Workload {

    /** The result of a run; {@code slowdown} is the actual duration divided by the ideal duration. */
    record Result(double slowdown, int failed) {}

    /** A task whose first {@code failures} attempts do their work and then fail. Its first attempt takes {@code firstMillis}. */
    private record Job(int id, int key, int millis, int firstMillis, int failures) implements Serializable {}

    /** The current workload. Static because tasks are serialized and so cannot capture it. */
    private static Workload running;

    private final String name;
    private final int[] slots;
    private final Map<Integer, Integer> attempts = new HashMap<>();
    private final Random service = new Random(2);
    private int tasks = 400;
    private int retries = 3;
    private int backoff; // backoff, hedge and joinAt are in seconds
    private int hedge;
    private int joinAt; // the time at which the last member joins
    private int slowFactor = 1; // how many times slower the last member is
    private int broken; // the number of members, starting with the first, that fail every task
    private int brokenMillis = 2;
    private int limit;
    private double flaky; // the fraction of attempts that fail regardless of the member
    private double stragglers;
    private double missing; // the fraction of tasks that fail on the first missingAt members
    private int missingAt = 1;
    private int outage; // the length in seconds of a service outage that starts at 10 s
    private double outageShare = 1; // the fraction of attempts that fail during the outage
    private int admitted = Integer.MAX_VALUE; // the number of concurrent attempts that the service accepts after the first 2 s
    private int inService;
    private IntUnaryOperator key;
    double maxSlowdown = 1.5; // the maximum ratio of the actual duration to the ideal duration

    Workload(String name, int... slots) {
        this.name = name;
        this.slots = slots;
    }

    Workload tasks(int value) {
        tasks = value;
        return this;
    }

    Workload retries(int value) {
        retries = value;
        return this;
    }

    Workload backoff(int value) {
        backoff = value;
        return this;
    }

    Workload hedge(int value) {
        hedge = value;
        return this;
    }

    Workload joinAt(int value) {
        joinAt = value;
        return this;
    }

    Workload slowFactor(int value) {
        slowFactor = value;
        return this;
    }

    Workload broken(int value) {
        broken = value;
        return this;
    }

    Workload brokenMillis(int value) {
        brokenMillis = value;
        return this;
    }

    Workload limit(int value) {
        limit = value;
        return this;
    }

    Workload flaky(double value) {
        flaky = value;
        return this;
    }

    Workload stragglers(double value) {
        stragglers = value;
        return this;
    }

    Workload missing(double value) {
        missing = value;
        return this;
    }

    Workload missingAt(int value) {
        missingAt = value;
        return this;
    }

    Workload outage(int value) {
        outage = value;
        return this;
    }

    Workload outageShare(double value) {
        outageShare = value;
        return this;
    }

    Workload admitted(int value) {
        admitted = value;
        return this;
    }

    Workload key(IntUnaryOperator value) {
        key = value;
        return this;
    }

    Workload maxSlowdown(double value) {
        maxSlowdown = value;
        return this;
    }

    Result run() throws Exception {
        running = this;
        return VirtualTime.withSeed(1).call(() -> {
            var random = new Random(1);
            List<Job> jobs = numbers(tasks).stream().map(id -> job(id, random)).toList();
            TestCluster cluster = startMembers();
            int failed = Outcomes.failures(policy(cluster).outcomes(jobs, job -> running.work(job))).size();
            return new Result(VirtualTime.elapsed().toMillis() / 1e3 / idealSeconds(cluster, jobs), failed);
        });
    }

    private Job job(int id, Random random) {
        int millis = 800 + random.nextInt(400);
        int failures = 0;
        while (failures < retries && random.nextDouble() < flaky) {
            failures++;
        }
        return new Job(id, key == null ? 0 : key.applyAsInt(id), millis, random.nextDouble() < stragglers ? 30_000 : millis, failures);
    }

    private TestCluster startMembers() {
        TestCluster cluster = TestCluster.of();
        for (int member : numbers(slots.length)) {
            Runnable start = () -> Members.start(cluster, "m" + member, MemberProfile.ofSlots(slots[member]));
            if (joinAt > 0 && member == slots.length - 1) {
                BackgroundThread.startAfter(ofSeconds(joinAt), start::run);
            } else {
                start.run();
            }
        }
        return cluster;
    }

    private RemoteFanOut policy(TestCluster cluster) {
        Retry retry = backoff > 0 ? Retry.times(retries).backoff(ofSeconds(backoff)) : Retry.times(retries);
        FanOut policy = (limit > 0 ? FanOut.limit(limit) : FanOut.unlimited()).withRetry(retry);
        RemoteFanOut remote = (hedge > 0 ? policy.withHedge(ofSeconds(hedge)) : policy).on(cluster);
        return key == null ? remote : remote.withAffinity(Job::key);
    }

    private int work(Job job) throws IOException, InterruptedException {
        int member = Integer.parseInt(Members.current().substring(1));
        long second = VirtualTime.elapsed().toSeconds();
        boolean isMissing = missing > 0 && member < missingAt && job.id % Math.round(1 / missing) == 0;
        boolean isDown = second >= 10 && second < 10 + outage && service.nextDouble() < outageShare;
        if (member < broken || isMissing || isDown || (second >= 2 && inService >= admitted)) {
            Context.sleep(ofMillis(brokenMillis));
            throw new IOException("unavailable");
        }
        int attempt = attempts.merge(job.id, 1, Integer::sum);
        inService++;
        Context.sleep(ofMillis(attempt == 1 ? job.firstMillis : job.millis).multipliedBy(slowdownOf(member)));
        inService--;
        if (attempt <= job.failures) {
            throw new IOException("transient");
        }
        return job.id;
    }

    private int slowdownOf(int member) {
        return member == slots.length - 1 ? slowFactor : 1;
    }

    /** Returns the total work divided by the number of healthy slots. With affinity, only the busiest key owner counts. */
    private double idealSeconds(TestCluster cluster, List<Job> jobs) {
        if (key != null) {
            return cluster.groupByOwner(jobs.stream().map(Job::key).distinct().toList()).values().stream()
                    .mapToDouble(keys -> jobs.stream().filter(job -> keys.contains(job.key)).mapToDouble(this::slotSeconds).sum())
                    .max()
                    .orElseThrow() / slots[0];
        }
        double healthy = IntStream.range(broken, slots.length).mapToDouble(member -> (double) slots[member] / slowdownOf(member)).sum();
        return (jobs.stream().mapToDouble(this::slotSeconds).sum() + (double) joinAt * slots[slots.length - 1]) / healthy;
    }

    private double slotSeconds(Job job) {
        double seconds = job.millis / 1e3;
        return job.firstMillis > job.millis ? hedge + seconds * (key == null ? 2 : 1) : seconds * (job.failures + 1);
    }

    @Override
    public String toString() {
        return name;
    }
}

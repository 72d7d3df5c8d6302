package dev.braid.benchmarks.overload;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofNanos;
import static java.util.Collections.nCopies;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * One run of a workload, which generates the load and measures response times. No locks are needed, because only one thread runs at a time
 * in virtual time.
 */
final class Trial {

    private final long seed;
    private final Random random;
    private final Queue<FutureTask<?>> unfinished = new ArrayDeque<>();
    private final List<Duration> latencies = new ArrayList<>();

    private int sources;
    private int sent;

    Trial(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    /** Waits for everything that has been started, and returns the result of the counted requests. */
    Result finish() throws InterruptedException, ExecutionException {
        while (!unfinished.isEmpty()) {
            unfinished.remove().get();
        }
        return new Result(100.0 * latencies.size() / sent, medianMillis());
    }

    // Load

    /** Sends requests at random intervals for 30 seconds, without waiting for responses. */
    void send(double perSecond, TaskRunnable<Exception> request) {
        send(perSecond, 0, 30, request);
    }

    void send(double perSecond, int fromSecond, int toSecond, TaskRunnable<Exception> request) {
        arrive(perSecond, fromSecond, toSecond, () -> count(request));
    }

    /** Sends requests that do not count toward the result, such as those that can never be answered. */
    void sendUncounted(double perSecond, int fromSecond, int toSecond, TaskRunnable<Exception> request) {
        arrive(perSecond, fromSecond, toSecond, () -> isAnswered(request));
    }

    /** Starts a batch in which each worker sends its next request when the previous one has finished. */
    void batch(int workers, int rows, TaskRunnable<Exception> request) {
        start(() -> FanOut.limit(workers).forEach(nCopies(rows, request), this::count));
    }

    void start(TaskRunnable<Exception> block) {
        var task = new FutureTask<>(() -> {
            block.run();
            return true;
        });
        unfinished.add(task);
        VirtualTime.threads().newThread(task).start();
    }

    // Service times

    Random random() {
        return random;
    }

    double seconds() {
        return VirtualTime.elapsed().toNanos() / 1e9;
    }

    void constant(double millis) throws InterruptedException {
        Context.sleep(ofNanos((long) (millis * 1e6)));
    }

    void exponential(double meanMillis) throws InterruptedException {
        constant(meanMillis * random.nextExponential());
    }

    void logNormal(double medianMillis) throws InterruptedException {
        constant(medianMillis * StrictMath.exp(0.7 * random.nextGaussian()));
    }

    void hang() throws InterruptedException {
        Context.sleep(ofHours(1));
    }

    /** Simulates a call that normally takes 100 ms, but hangs if it starts during the given outage. */
    void hangBetween(int fromSecond, int toSecond) throws InterruptedException {
        if (seconds() >= fromSecond && seconds() < toSecond) {
            hang();
        }
        constant(100);
    }

    private void arrive(double perSecond, int fromSecond, int toSecond, TaskRunnable<Exception> request) {
        var intervals = new Random(seed * 977 + ++sources);
        start(() -> {
            constant(1000 * (fromSecond + intervals.nextExponential() / perSecond));
            while (seconds() < toSecond) {
                start(request);
                constant(1000 * intervals.nextExponential() / perSecond);
            }
        });
    }

    private void count(TaskRunnable<Exception> request) throws Exception {
        sent++;
        Duration sentAt = VirtualTime.elapsed();
        if (isAnswered(request)) {
            latencies.add(VirtualTime.elapsed().minus(sentAt));
        }
    }

    private static boolean isAnswered(TaskRunnable<Exception> request) throws Exception {
        try {
            request.run();
            return true;
        } catch (DeadlineExceededException | TaskTimeoutException | TimeoutException | ExecutionException | RejectedExecutionException _) {
            return false;
        }
    }

    private double medianMillis() {
        return latencies.isEmpty() ? Double.NaN : latencies.stream().sorted().toList().get(latencies.size() / 2).toNanos() / 1e6;
    }
}

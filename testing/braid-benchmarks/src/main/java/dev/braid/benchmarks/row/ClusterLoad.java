package dev.braid.benchmarks.row;

import dev.braid.engine.ClusterSecret;
import dev.braid.engine.RemoteFanOut;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.LongAdder;

/** The workloads that {@link ManyMembers} and {@link RealMembers} share. */
final class ClusterLoad {

    static final int SLOTS = 8;
    static final int UNTIL_CANCELLED = Integer.MAX_VALUE;
    static final ClusterSecret SECRET = ClusterSecret.of("the secret that all members of the benchmarks share");

    private static final Duration MAX_START_TIME = Duration.ofMinutes(5);

    /** Counts started tasks. The counter is static because a serialized task would update only a copy of a captured counter. */
    private static final LongAdder STARTED = new LongAdder();

    private ClusterLoad() {}

    /** Returns how many tasks have started in this JVM. */
    static long started() {
        return STARTED.sum();
    }

    static int task(int millis) throws InterruptedException {
        STARTED.increment();
        if (millis > 0) {
            Thread.sleep(millis);
        }
        return millis;
    }

    /** Makes the given number of calls in sequence, each with trivial tasks. */
    static void call(RemoteFanOut policy, int calls, int tasksPerCall) throws InterruptedException {
        for (int i = 0; i < calls; i++) {
            policy.map(Collections.nCopies(tasksPerCall, 0), ClusterLoad::task);
        }
    }

    /** Starts a call with sleeping tasks for each caller, takes a measurement while the calls are running, and then cancels the calls. */
    static double during(List<RemoteFanOut> callers, int tasks, int millis, Callable<Double> measurement) throws Exception {
        List<FutureTask<List<Integer>>> calls = callers.stream()
                .map(caller -> new FutureTask<>(() -> caller.map(Collections.nCopies(tasks, millis), ClusterLoad::task)))
                .toList();
        List<Thread> threads = calls.stream().map(Thread::startVirtualThread).toList();
        try {
            double value = measurement.call();
            for (FutureTask<List<Integer>> call : calls) {
                if (call.isDone()) {
                    throw new IllegalStateException("the load finished before the measurement, after " + call.get().size() + " tasks");
                }
            }
            return value;
        } finally {
            threads.forEach(Thread::interrupt);
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }

    /** Takes a measurement once each caller has filled all slots. {@code started} counts the tasks that the members have started. */
    static double whileBusy(List<RemoteFanOut> callers, int members, Callable<Long> started, Callable<Double> measurement)
            throws Exception {
        long expected = started.call() + (long) callers.size() * members * SLOTS;
        return during(callers, members * SLOTS, UNTIL_CANCELLED, () -> {
            awaitStarted(started, expected);
            return measurement.call();
        });
    }

    static void awaitStarted(Callable<Long> started, long expected) throws Exception {
        for (long end = System.nanoTime() + MAX_START_TIME.toNanos(); started.call() < expected; Thread.sleep(10)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException((expected - started.call()) + " tasks have not started");
            }
        }
    }

    /** Samples a counter twice, {@code millis} apart, and returns its increase per second. */
    static double perSecond(Callable<Double> counter, int millis) throws Exception {
        double before = counter.call();
        long start = System.nanoTime();
        Thread.sleep(millis);
        return (counter.call() - before) * 1e9 / (System.nanoTime() - start);
    }
}

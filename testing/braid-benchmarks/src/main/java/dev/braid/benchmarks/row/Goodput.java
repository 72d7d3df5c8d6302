package dev.braid.benchmarks.row;

import static java.time.Duration.ofMillis;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** Measures how many requests meet their deadlines as the load on a pool grows past its capacity. */
final class Goodput {

    private static final int PERMITS = 20;
    private static final Duration CALL = ofMillis(20);
    private static final Duration TIMEOUT = ofMillis(200);
    private static final double CAPACITY_PER_SECOND = PERMITS * 1e3 / CALL.toMillis();
    private static final List<Integer> LOAD_PERCENTS = List.of(50, 100, 120, 200, 500);

    /**
     * The delay before measuring starts. The delay is long enough for the queue to reach its steady state even under the lightest overload.
     */
    private final Duration rampUp;

    private final Duration measured;

    /** Handles requests with one pool. */
    private interface Server {

        /** Returns whether the call completed. The deadline is a {@link System#nanoTime} value. */
        boolean handle(long deadline) throws InterruptedException;
    }

    Goodput(Size size) {
        this.rampUp = ofMillis(size.of(2_000));
        this.measured = ofMillis(size.of(800));
    }

    Section section() {
        return new Section(
                "Goodput under overload",
                """
                Goodput is the rate of requests that are answered before their deadlines; **higher is better**. A pool has %d permits \
                and a call takes %d ms, so the capacity is %,.0f requests per second. Each request has its own virtual thread and a \
                deadline of %d ms, at which its call is aborted. All candidates get the same Poisson arrivals, in real time, and answers \
                are counted for %,d ms after a ramp-up of %,d ms.

                Braid uses only `withPermits` and `withTimeout`. The `Semaphore` is nonfair, which is its default. The bulkhead is \
                Resilience4j's, with three values of `maxWaitDuration`; its default is not to wait. A constant call time is the worst \
                case for waiting until the deadline, and the easiest case for choosing a shorter wait.\
                """
                        .formatted(
                                PERMITS, CALL.toMillis(), CAPACITY_PER_SECOND, TIMEOUT.toMillis(), measured.toMillis(), rampUp.toMillis()),
                LOAD_PERCENTS.stream().map(this::row).toList(),
                new Section.Lines("goodput", "offered load, % of capacity", LOAD_PERCENTS));
    }

    private Row row(int load) {
        return new Row(
                "goodput-" + load,
                "load at " + load + "% of capacity",
                "goodput, % of capacity",
                Turns.ONE,
                () -> List.of(
                        new Candidate(Braid.NAME, () -> measure(load, braid())),
                        new Candidate("Semaphore, waits until the deadline", () -> measure(load, semaphore())),
                        new Candidate("bulkhead, waits until the deadline", () -> measure(load, bulkhead(TIMEOUT))),
                        new Candidate("bulkhead, waits half the deadline", () -> measure(load, bulkhead(TIMEOUT.dividedBy(2)))),
                        new Candidate("bulkhead, does not wait", () -> measure(load, bulkhead(Duration.ZERO)))));
    }

    /** Sends requests on schedule, regardless of how many are outstanding, and returns the goodput. */
    private double measure(int load, Server server) throws InterruptedException, ExecutionException {
        double meanGapNanos = 1e9 / (CAPACITY_PER_SECOND * load / 100);
        long from = rampUp.toNanos();
        long until = from + measured.toNanos();
        var random = new Random(1);
        List<Future<Boolean>> requests = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            long start = System.nanoTime();
            for (long arrival = 0; arrival < until; arrival += (long) (random.nextExponential() * meanGapNanos)) {
                LockSupport.parkNanos(start + arrival - System.nanoTime());
                requests.add(threads.submit(() -> {
                    long deadline = System.nanoTime() + TIMEOUT.toNanos();
                    boolean completed = server.handle(deadline);
                    long now = System.nanoTime();
                    return completed && now - deadline <= 0 && now - start >= from && now - start < until;
                }));
            }
        }
        int answered = 0;
        for (Future<Boolean> request : requests) {
            answered += request.get() ? 1 : 0;
        }
        return 100.0 * answered / (CAPACITY_PER_SECOND * measured.toMillis() / 1e3);
    }

    private static Server braid() {
        FanOut calls = FanOut.unlimited().withPermits(Permits.of(PERMITS)).withTimeout(TIMEOUT);
        return _ -> {
            try {
                calls.run(() -> Thread.sleep(CALL));
                return true;
            } catch (DeadlineExceededException _) {
                return false;
            }
        };
    }

    private static Server semaphore() {
        var semaphore = new Semaphore(PERMITS);
        return deadline -> semaphore.tryAcquire(deadline - System.nanoTime(), NANOSECONDS) && call(deadline, semaphore::release);
    }

    private static Server bulkhead(Duration maxWait) {
        var bulkhead = Bulkhead.of("pool", BulkheadConfig.custom().maxConcurrentCalls(PERMITS).maxWaitDuration(maxWait).build());
        return deadline -> bulkhead.tryAcquirePermission() && call(deadline, bulkhead::onComplete);
    }

    /**
     * Simulates a call with a client-side timeout at the deadline. The competing libraries therefore need no second thread or interrupt to
     * release the permit.
     */
    private static boolean call(long deadline, Runnable release) throws InterruptedException {
        try {
            long remaining = deadline - System.nanoTime();
            NANOSECONDS.sleep(Math.min(CALL.toNanos(), remaining));
            return remaining >= CALL.toNanos();
        } finally {
            release.run();
        }
    }
}

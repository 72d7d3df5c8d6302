package dev.braid.benchmarks.row;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToDoubleFunction;

/** Measures many concurrent calls that all reach their deadlines, as in a service whose back end has stopped responding. */
final class Deadlines {

    static final String FUTURE_GET = "Future.get with a timeout";

    private final int calls;
    private final Duration timeout;

    /** Runs a task under the timeout, and cancels it when the timeout expires. */
    private interface TimedCall {
        void run(Callable<Integer> task) throws Exception;
    }

    private record Cost(double cpuMicrosPerCall, double maxLateMillis, double elapsedMillis) {}

    Deadlines(Size size) {
        calls = size.of(20_000);
        timeout = Duration.ofMillis(size.of(2_000));
    }

    Section cpu() {
        return new Section(
                "CPU time of expiring deadlines",
                "Each call runs on its own virtual thread, has a 2 s timeout, and waits for one task that never responds. Both candidates"
                        + " then cancel and join the task.",
                List.of(againstFutureGet("deadlines", "µs of CPU time per call", Cost::cpuMicrosPerCall)));
    }

    Section lateness() {
        return new Section(
                "Latency of expiring deadlines",
                "The same calls. The figure is the longest time from a call's deadline until that call returns.",
                List.of(againstFutureGet("deadlines-late", "ms late, maximum", Cost::maxLateMillis)));
    }

    Section scaling() {
        String fewer = "%s, %,d calls".formatted(Braid.NAME, calls);
        return new Section(
                "Scalability of expiring deadlines",
                "Each call uses `FanOut.parts` with a required and an optional part, neither of which responds. The figure is the time"
                        + " until all calls have returned, including the 2 s timeout.",
                List.of(new Row(
                        "deadlines-parts",
                        "%,d concurrent parts calls reach their deadlines".formatted(5 * calls),
                        "ms",
                        Turns.ONE,
                        () -> List.of(
                                new Candidate(Braid.NAME, () -> measure(parts(), 5 * calls).elapsedMillis()),
                                new Candidate(fewer, () -> measure(parts(), calls).elapsedMillis())))));
    }

    private Row againstFutureGet(String id, String unit, ToDoubleFunction<Cost> figure) {
        return new Row(
                id,
                "%,d concurrent calls reach their deadlines".formatted(calls),
                unit,
                Turns.WITH_GARBAGE,
                () -> List.of(
                        new Candidate(Braid.NAME, () -> figure.applyAsDouble(measure(singleTask(), calls))),
                        new Candidate(FUTURE_GET, () -> figure.applyAsDouble(measure(this::futureGet, calls)))));
    }

    private TimedCall singleTask() {
        FanOut policy = FanOut.unlimited().withTimeout(timeout);
        return task -> policy.call(task::call);
    }

    private TimedCall parts() {
        FanOut policy = FanOut.unlimited().withTimeout(timeout);
        return task -> policy.parts(page -> {
            var required = page.required("product", task::call);
            var optional = page.optional("reviews", task::call);
            return required.get() + optional.or(0);
        });
    }

    private void futureGet(Callable<Integer> task) throws Exception {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> future = executor.submit(task);
            try {
                future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } finally {
                future.cancel(true);
            }
        }
    }

    private Cost measure(TimedCall call, int count) throws Exception {
        List<Future<Long>> lateness = new ArrayList<>(count);
        long cpuBefore = CpuTime.nanos();
        long start = System.nanoTime();
        try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < count; i++) {
                lateness.add(callers.submit(() -> nanosLate(call)));
            }
        }
        long elapsed = System.nanoTime() - start;
        long cpu = CpuTime.nanos() - cpuBefore;
        long maxLate = 0;
        for (Future<Long> late : lateness) {
            maxLate = Math.max(maxLate, late.get());
        }
        return new Cost(cpu / 1e3 / count, maxLate / 1e6, elapsed / 1e6);
    }

    private long nanosLate(TimedCall call) throws Exception {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            call.run(() -> Sleepers.sleep(0, 100_000));
        } catch (DeadlineExceededException | TimeoutException e) {
            long late = System.nanoTime() - deadline;
            if (late < 0) {
                throw new IllegalStateException("a call timed out " + -late + " ns before its deadline", e);
            }
            return late;
        }
        throw new IllegalStateException("a call did not time out");
    }
}

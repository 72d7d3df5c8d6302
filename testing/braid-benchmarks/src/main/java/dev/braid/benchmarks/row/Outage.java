package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Measures the CPU time that a task timeout adds while all tasks fail and back off. */
final class Outage {

    static final String NO_TIMEOUT = "no task timeout";

    private static final int RETRIES = 2;

    private Outage() {}

    static Section section(Size size) {
        Duration backoff = Duration.ofMillis(size.of(500));
        return new Section(
                "Retries during an outage",
                "Every attempt fails immediately, and each task is retried twice after a 500 ms backoff. Braid runs with and without a"
                        + " 5 s task timeout. If the cost is linear, the CPU time per task is the same in both tables.",
                List.of(row("outage", size.of(20_000), backoff), row("outage-100k", size.of(100_000), backoff)));
    }

    private static Row row(String id, int tasks, Duration backoff) {
        return new Row(
                id,
                "%,d tasks fail and back off, with a task timeout".formatted(tasks),
                "µs of CPU time per task",
                Turns.WITH_GARBAGE,
                () -> candidates(tasks, backoff));
    }

    private static List<Candidate> candidates(int count, Duration backoff) {
        List<Integer> tasks = IntStream.range(0, count).boxed().toList();
        FanOut retrying = FanOut.limit(count).withRetry(Retry.times(RETRIES).backoff(backoff));
        return List.of(
                new Candidate(Braid.NAME, () -> cpuMicrosPerTask(retrying.withTaskTimeout(Duration.ofSeconds(5)), tasks)),
                new Candidate(NO_TIMEOUT, () -> cpuMicrosPerTask(retrying, tasks)));
    }

    private static double cpuMicrosPerTask(FanOut policy, List<Integer> tasks) throws InterruptedException {
        var attempts = new LongAdder();
        long before = CpuTime.nanos();
        var outcomes = policy.outcomes(tasks, _ -> {
            attempts.increment();
            throw new RefusedException();
        });
        long cpu = CpuTime.nanos() - before;
        long refused = Outcomes.failures(outcomes).stream().filter(RefusedException.class::isInstance).count();
        if (refused != tasks.size() || attempts.sum() != (RETRIES + 1L) * tasks.size()) {
            throw new IllegalStateException(refused + " of " + tasks.size() + " tasks were refused, in " + attempts + " attempts");
        }
        return cpu / 1e3 / tasks.size();
    }

    /** An exception without a stack trace. The cost of filling in stack traces would mask the cost of the timeout. */
    private static final class RefusedException extends IOException {

        private static final long serialVersionUID = 1;

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}

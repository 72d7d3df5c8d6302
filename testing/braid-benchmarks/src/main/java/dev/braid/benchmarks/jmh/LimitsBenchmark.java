package dev.braid.benchmarks.jmh;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures the time per task under shared limits that are not overloaded: tasks may have to queue, but none misses its deadline. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class LimitsBenchmark {

    private static final int PERMITS = 8;
    private static final int TASKS = 20_000;
    private static final List<Integer> INPUT = IntStream.range(0, TASKS).boxed().toList();

    public enum Limits { POOL, TWO_POOLS, POOL_AND_RATE, RATE }

    @Param
    public Limits limits = Limits.POOL;

    private FanOut uncontended = FanOut.limit(1).withTimeout(Duration.ofHours(1));
    private FanOut contended = FanOut.limit(8 * PERMITS).withTimeout(Duration.ofHours(1));

    @Setup
    public void addLimits() {
        uncontended = withLimits(uncontended);
        contended = withLimits(contended);
    }

    @Benchmark
    public int singleCall() throws InterruptedException {
        return uncontended.call(() -> 1);
    }

    @Benchmark
    @OperationsPerInvocation(TASKS)
    public List<Integer> withoutQueueing() throws InterruptedException {
        return uncontended.map(INPUT, task -> task + 1);
    }

    @Benchmark
    @OperationsPerInvocation(TASKS)
    @SuppressWarnings("ThreadPriorityCheck") // yielding makes the other workers queue, without the cost of a timer
    public void withQueueing() throws InterruptedException {
        contended.forEach(INPUT, _ -> Thread.yield());
    }

    private FanOut withLimits(FanOut policy) {
        Rate rate = Rate.of(1_000_000_000, Duration.ofSeconds(1)).burst(1_000_000_000);
        return switch (limits) {
            case POOL -> policy.withPermits(Permits.of(PERMITS));
            case TWO_POOLS -> policy.withPermits(Permits.of(2 * PERMITS), Permits.of(PERMITS));
            case POOL_AND_RATE -> policy.withPermits(Permits.of(PERMITS)).withRate(rate);
            case RATE -> policy.withRate(rate);
        };
    }
}

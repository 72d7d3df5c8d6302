package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Compares adaptive permits with fixed permits on a service that loses three quarters of its capacity. */
final class SlowingService {

    private static final int CAPACITY_BEFORE = 40;
    private static final int CAPACITY_AFTER = 10;
    private static final int CALL_MILLIS = 10;

    static final String RIGHT_BEFORE = CAPACITY_BEFORE + " fixed permits";
    private static final String RIGHT_AFTER = CAPACITY_AFTER + " fixed permits";

    /** The maximum number of calls that are either waiting for permits or holding them. */
    private static final int CALLERS = 200;

    private SlowingService() {}

    static Section section(Size size) {
        int before = size.of(8_000);
        int after = size.of(2_000);
        return new Section(
                "A service that slows down",
                """
                A service handles %d concurrent calls of %d ms each, and queues the rest. After %,d calls, its capacity drops to %d for \
                the last %,d. The ideal total is %,d ms. All candidates use Braid's permits: adaptive ones that start at 1 and may grow \
                to %d, or a fixed number. Latency is measured at the service, so it excludes the wait for a permit.\
                """
                        .formatted(
                                CAPACITY_BEFORE,
                                CALL_MILLIS,
                                before,
                                CAPACITY_AFTER,
                                after,
                                (before / CAPACITY_BEFORE + after / CAPACITY_AFTER) * CALL_MILLIS,
                                CALLERS),
                List.of(
                        row("time", "all calls", "ms", before, after, Calls::millis),
                        row("p50", "latency after the service has slowed down", "ms, median", before, after,
                                calls -> calls.percentile(50)),
                        row("p99", "latency after the service has slowed down", "ms, 99th percentile", before, after,
                                calls -> calls.percentile(99))));
    }

    private static Row row(String id, String title, String unit, int before, int after, ToDoubleFunction<Calls> value) {
        return new Row(
                "slowing-service-" + id,
                title,
                unit,
                Turns.ONE,
                () -> List.of(
                        candidate(Braid.NAME, () -> Permits.adaptive(1, CALLERS), before, after, value),
                        candidate(RIGHT_BEFORE, () -> Permits.of(CAPACITY_BEFORE), before, after, value),
                        candidate(RIGHT_AFTER, () -> Permits.of(CAPACITY_AFTER), before, after, value)));
    }

    private static Candidate candidate(
            String name, Supplier<Permits> permits, int before, int after, ToDoubleFunction<Calls> value) {
        return new Candidate(name, () -> value.applyAsDouble(call(permits.get(), before, after)));
    }

    /**
     * The measured calls.
     *
     * @param millis the total elapsed time
     * @param latencies the sorted latencies, in milliseconds, of the calls made after the service slowed down
     */
    private record Calls(double millis, List<Double> latencies) {

        double percentile(int number) {
            return latencies.get((latencies.size() - 1) * number / 100);
        }
    }

    private static Calls call(Permits permits, int before, int after) throws InterruptedException {
        Permits workers = Permits.of(CAPACITY_BEFORE);
        double[] latencies = new double[before + after];
        long start = System.nanoTime();
        FanOut.limit(CALLERS).withPermits(permits).forEach(IntStream.range(0, before + after).boxed(), call -> {
            if (call == before) {
                workers.resize(CAPACITY_AFTER);
            }
            long called = System.nanoTime();
            workers.run(() -> Thread.sleep(CALL_MILLIS));
            latencies[call] = (System.nanoTime() - called) / 1e6;
        });
        double millis = (System.nanoTime() - start) / 1e6;
        return new Calls(millis, Arrays.stream(latencies, before, before + after).sorted().boxed().toList());
    }
}

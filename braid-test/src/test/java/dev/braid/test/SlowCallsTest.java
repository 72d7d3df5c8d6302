package dev.braid.test;

import static java.time.Duration.ofMillis;
import static java.util.stream.Collectors.counting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Verifies the figures in the Javadoc of {@link FanOut#withWindow}: the cost of preserving input order when a few calls are slow, and the
 * effect of each remedy.
 */
class SlowCallsTest {

    private static final FanOut POLICY = FanOut.limit(16);

    /** A policy whose window is the concurrency limit multiplied by the ratio of a slow call's latency to the typical latency. */
    private static final FanOut WIDE = POLICY.withWindow(16 * 20);

    /** The call latencies. Most calls take 100 ms, and a random 2% take 2 s. */
    private static final List<Duration> CALLS = new Random(1).doubles(2_000).mapToObj(p -> ofMillis(p < 0.02 ? 2_000 : 100)).toList();

    @VirtualTimeTest
    void collect_and_an_ordered_stage_take_three_times_as_long_as_map() throws Exception {
        assertThat(relativeToMap(() -> POLICY.collect(CALLS, this::call, counting()))).isBetween(2.7, 3.3);
        assertThat(relativeToMap(() -> Pipeline.from(CALLS).parallel(POLICY, this::call).count())).isBetween(2.7, 3.3);
    }

    @VirtualTimeTest
    void with_a_large_enough_window_collect_and_an_ordered_stage_are_as_fast_as_map() throws Exception {
        assertThat(relativeToMap(() -> WIDE.collect(CALLS, this::call, counting()))).isEqualTo(1);
        assertThat(relativeToMap(() -> Pipeline.from(CALLS).parallel(WIDE, this::call).count())).isEqualTo(1);
    }

    @VirtualTimeTest
    void consuming_results_in_completion_order_is_as_fast_as_map() throws Exception {
        assertThat(relativeToMap(() -> Pipeline.from(CALLS).parallelUnordered(POLICY, this::call).count())).isEqualTo(1);
        assertThat(relativeToMap(() -> {
            try (Stream<Duration> results = POLICY.stream(CALLS, this::call)) {
                results.forEach(_ -> {});
            }
        })).isEqualTo(1);
    }

    private Duration call(Duration latency) throws InterruptedException {
        Context.sleep(latency);
        return latency;
    }

    private double relativeToMap(TaskRunnable<Exception> form) throws Exception {
        return millisOf(form) / millisOf(() -> POLICY.map(CALLS, this::call));
    }

    private static double millisOf(TaskRunnable<Exception> form) throws Exception {
        Duration before = VirtualTime.elapsed();
        form.run();
        return (double) VirtualTime.elapsed().minus(before).toMillis();
    }
}

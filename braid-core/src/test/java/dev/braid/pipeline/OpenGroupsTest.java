package dev.braid.pipeline;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group that fails to open must not release the slot of an evicted group that is still running. */
class OpenGroupsTest {

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "2, 4", "3, 2"})
    void P8_groupByEvicting_still_enforces_its_limit_after_its_function_has_thrown(int limit, int validEvery) {
        inManySchedules(_ -> {
            var open = new AtomicInteger();
            var peak = new AtomicInteger();

            long written = Pipeline.range(0, 40)
                    .<Long, Long>groupByEvicting(n -> n, limit, (key, group) -> {
                        if (key % validEvery != 0) {
                            throw new IllegalArgumentException("not a file name");
                        }
                        return Pipeline.using(() -> {
                            peak.accumulateAndGet(open.incrementAndGet(), Math::max);
                            return (AutoCloseable) open::decrementAndGet;
                        }, _ -> group.peek(_ -> sleep(1)));
                    })
                    .dropFailed(_ -> {})
                    .count();

            assertThat(peak).hasValue(limit);
            assertThat(written).isEqualTo(40 / validEvery);
        });
    }
}

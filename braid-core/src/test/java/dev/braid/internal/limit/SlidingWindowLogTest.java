package dev.braid.internal.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the log with random arrivals at various capacities. At small capacities, each attempt has its own entry. At larger capacities,
 * attempts share entries.
 */
class SlidingWindowLogTest {

    private static final long PERIOD = 1_000_000;

    private final Random random = new Random(42);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 17, 9_999, 10_000, 10_001, 25_000, 123_457})
    void no_window_exceeds_the_limit_and_few_tokens_are_replenished_late(int permits) {
        var log = new SlidingWindowLog(permits, PERIOD);
        int late = (permits - 1) / SlidingWindowLog.MAX_ENTRIES; // how many tokens may be replenished late at a time
        List<Long> starts = new ArrayList<>();
        long now = -PERIOD / 2;
        log.reset(now);

        for (int i = 0; i < 5 * permits + 1_000; i++) {
            if (random.nextInt(permits) == 0) {
                now += random.nextLong(2 * PERIOD); // a pause
            }
            now += random.nextLong(1 + 2 * PERIOD / permits);
            long wait = log.nanosUntil(now, 1);
            now += wait;
            log.charge(now, 1);
            starts.add(now);

            if (i >= permits) {
                assertThat(now - starts.get(i - permits)).isGreaterThanOrEqualTo(PERIOD);
            }
            if (wait > 0) {
                assertThat(now - starts.get(i - permits + late)).as("a wait must not be longer than necessary").isLessThanOrEqualTo(PERIOD);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 50, 25_000})
    void no_window_exceeds_the_limit_even_if_some_attempts_start_late(int permits) {
        var log = new SlidingWindowLog(permits, PERIOD);
        List<Long> starts = new ArrayList<>();
        long now = 0;
        log.reset(now);

        for (int i = 0; i < 4 * permits + 1_000; i++) {
            now += log.nanosUntil(now, 1);
            log.charge(now, 1);
            if (random.nextInt(10) == 0) {
                long supposed = now;
                for (int others = random.nextInt(5); others > 0; others--) {
                    now += random.nextLong(PERIOD / 10);
                    if (log.nanosUntil(now, 1) == 0) {
                        log.charge(now, 1);
                        starts.add(now);
                    }
                }
                log.postpone(supposed, now, 1);
            }
            starts.add(now);
        }

        for (int i = permits; i < starts.size(); i++) {
            assertThat(starts.get(i) - starts.get(i - permits)).isGreaterThanOrEqualTo(PERIOD);
        }
    }

    @Test
    void an_attempt_that_is_late_by_more_than_a_period_counts_from_its_real_start() {
        var log = new SlidingWindowLog(2, PERIOD);
        log.reset(0);
        log.charge(0, 1);
        long late = 3 * PERIOD;
        log.charge(late - 1, 1);

        log.postpone(0, late, 1);

        assertThat(log.nanosUntil(late, 1)).isEqualTo(PERIOD - 1);
        assertThat(log.nanosUntil(late + PERIOD - 1, 1)).isZero();
        assertThat(log.nanosUntil(late + PERIOD - 1, 2)).isEqualTo(1);
    }
}

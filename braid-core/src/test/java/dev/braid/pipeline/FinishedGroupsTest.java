package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.counting;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unread results apply backpressure to the source of {@code groupByEvicting}, even if their group has been evicted. */
class FinishedGroupsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void P8_a_slow_sink_applies_backpressure_even_when_groups_are_evicted(int groupSize) {
        inFewSchedules(_ -> {
            var unread = new AtomicInteger();
            var peak = new AtomicInteger();

            long stored = Pipeline.range(0, 120)
                    .peek(_ -> peak.accumulateAndGet(unread.incrementAndGet(), Math::max))
                    .<Long, Long>groupByEvicting(n -> n / groupSize, 2, (_, group) -> group)
                    .buffer(4)
                    .peek(_ -> {
                        sleep(1);
                        unread.decrementAndGet();
                    })
                    .count();

            assertThat(stored).isEqualTo(120);
            assertThat(peak).hasValueLessThanOrEqualTo(30);
        });
    }

    @Test
    void groups_without_results_do_not_block_later_groups() {
        inFewSchedules(_ -> assertThat(Pipeline.range(0, 40)
                        .peek(_ -> sleep(1))
                        .<Long, Long>groupByEvicting(n -> n, 1, (_, group) -> group.filter(n -> n % 10 == 0))
                        .buffer(1)
                        .toList())
                .containsExactly(0L, 10L, 20L, 30L));
    }

    @Test
    void waiting_for_a_slow_sink_does_not_trigger_idleTimeout_in_an_open_group() {
        inFewSchedules(_ -> assertThat(Pipeline.range(0, 40)
                        .<Long, Long>groupByEvicting(n -> n % 2 == 0 ? -1 : n, 3, (_, group) -> group.idleTimeout(ofSeconds(2)))
                        .buffer(1)
                        .peek(_ -> sleep(5))
                        .count())
                .isEqualTo(40));
    }

    @Test
    void the_results_of_finished_groups_pile_up_if_another_branch_has_to_be_read_first() {
        inFewSchedules(_ -> {
            Pipeline<Long> shares = Pipeline.range(0, 700).broadcast(2, branches -> branches.get(0)
                    .<Long, Long>groupByEvicting(n -> n, 1, (_, group) -> group)
                    .zip(branches.get(1).collecting(counting()).flatMap(total -> Pipeline.range(0, total)), (order, _) -> order));

            assertThat(shares.count()).isEqualTo(700);
        });
    }
}

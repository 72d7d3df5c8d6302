package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.test.Schedule;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a network that delays, loses, duplicates and reorders messages. */
class BadNetworkTest {

    private static Integer work(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(ofMillis(10L * (number % 7)));
            return number;
        });
    }

    @VirtualTimeTest(schedules = 40)
    void reordered_messages_do_not_delay_any_task() throws Exception {
        List<Duration> starts = CALLS.on(TestCluster.of("a", "b", "c")).map(numbers(6), _ -> {
            Duration start = VirtualTime.elapsed();
            Context.sleep(ofMillis(200));
            return start;
        });

        assertThat(starts).containsOnly(Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 20})
    void each_task_runs_exactly_once_despite_network_faults(int faultPercentage) throws Exception {
        for (Schedule schedule : VirtualTime.schedules(20)) {
            Journal.clear();
            schedule.run(() -> {
                var engine = new LossyEngine(schedule.seed(), faultPercentage);

                assertThat(CALLS.on(engine).map(numbers(30), BadNetworkTest::work)).isEqualTo(numbers(30));

                assertThat(Journal.entries()).hasSize(30);
                Context.sleep(ofSeconds(2)); // lets in-flight messages arrive
            });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 20})
    void cancellation_also_stops_tasks_that_are_still_in_transit(int faultPercentage) throws Exception {
        for (Schedule schedule : VirtualTime.schedules(20)) {
            Journal.clear();
            schedule.run(() -> {
                var engine = new LossyEngine(schedule.seed(), faultPercentage);

                assertThatThrownBy(() -> CALLS.on(engine).forEach(numbers(30), number -> {
                            if (work(number) == 12) {
                                throw new IOException("disk on fire");
                            }
                        }))
                        .isInstanceOf(IOException.class);

                int begun = Journal.entries().size();
                assertThat(Journal.running()).isEmpty();
                Context.sleep(ofSeconds(2));
                assertThat(Journal.entries()).hasSize(begun);
            });
        }
    }
}

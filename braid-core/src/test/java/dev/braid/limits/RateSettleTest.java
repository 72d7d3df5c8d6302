package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Rate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code Rate.settle}, which replaces an attempt's estimated cost with its actual cost. */
class RateSettleTest {

    @ParameterizedTest(name = "{0}: {1} settled as {2}, then {3} starts at {4} s")
    @CsvSource({
        "bucket, 10, 2, 8, 2", "bucket, 10, 10, 8, 8", "bucket, 10, 15, 8, 13", "bucket, 30, 5, 10, 5",
        "window, 10, 2, 8, 2", "window, 10, 3, 8, 10", "window, 5, 9, 8, 12", "window, 10, 15, 8, 20", "window, 30, 2, 8, 2"
    })
    void a_refund_or_debit_applies_to_an_attempt_that_is_already_waiting(String kind, int estimate, int actual, int next, int start) {
        inManySchedules(simulation -> {
            Rate rate = kind.equals("bucket") ? Rate.of(1, ofSeconds(1)).burst(10) : Rate.slidingWindow(10, ofSeconds(10));
            simulation.runConcurrently(() -> rate.weighing(_ -> estimate).run(() -> {
                sleep(2);
                rate.settle(actual);
                rate.settle(actual); // settle() takes the total cost, so repeating the call has no effect
            }));
            sleep(1);

            assertThat(rate.weighing(_ -> next).call(simulation::seconds)).isEqualTo(start);
        });
    }

    @Test
    void a_charge_that_has_left_the_window_is_not_refunded() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(10, ofSeconds(10)).weighing(_ -> 10);

            List<Long> starts = FanOut.unlimited().withRate(rate).map(List.of(1, 2, 3), _ -> {
                long start = simulation.seconds();
                sleep(11);
                rate.settle(0);
                return start;
            });

            assertThat(starts).containsExactlyInAnyOrder(0L, 10L, 20L);
        });
    }

    @ParameterizedTest(name = "refund at {0} s")
    @ValueSource(ints = {55, 70})
    void a_refund_does_not_cancel_the_later_debit_of_another_attempt(int refundAt) {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(100, ofSeconds(60)).weighing(_ -> 50);
            simulation.runConcurrently(() -> rate.run(() -> {
                sleep(refundAt);
                rate.settle(0);
            }));
            sleep(50);
            rate.run(() -> rate.settle(100));

            assertThat(rate.call(simulation::seconds)).isEqualTo(110);
        });
    }

    @Test
    void a_zero_cost_attempt_can_be_debited_from_a_nested_run() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(1, ofSeconds(1));

            FanOut.limit(1).withRate(rate.weighing(_ -> 0)).run(() -> FanOut.limit(1).run(() -> rate.settle(7)));

            assertThat(rate.call(simulation::seconds)).isEqualTo(7);
        });
    }

    @Test
    void settling_without_an_estimate_or_with_a_negative_cost_is_rejected() {
        Rate rate = Rate.of(1, ofSeconds(1));

        assertThatThrownBy(() -> rate.settle(5)).isInstanceOf(IllegalStateException.class).hasMessageContaining("call settle in a task");
        assertThatThrownBy(() -> rate.run(() -> rate.settle(5))).hasMessageContaining("cost function with weighing");
        assertThatThrownBy(() -> rate.settle(-5)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("whole cost");
    }
}

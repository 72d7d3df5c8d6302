package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests pausing a rate limit. */
class RatePauseTest {

    /** Returns rate limits that allow one attempt per second on average, in bursts of up to ten. */
    static List<Rate> rates() {
        return List.of(Rate.of(1, ofSeconds(1)).burst(10), Rate.slidingWindow(10, ofSeconds(10)));
    }

    @ParameterizedTest
    @MethodSource("rates")
    void after_a_pause_attempts_resume_at_the_average_rate_and_may_burst_again_after_an_idle_period(Rate rate) {
        inManySchedules(simulation -> {
            rate.pause(ofSeconds(30));

            assertThat(starts(simulation, rate, 4)).containsExactlyInAnyOrder(30L, 31L, 32L, 33L);
            sleep(10);
            assertThat(starts(simulation, rate, 10)).containsOnly(43L);
        });
    }

    @ParameterizedTest
    @MethodSource("rates")
    void a_pause_delays_attempts_that_are_already_waiting(Rate rate) {
        inManySchedules(simulation -> {
            starts(simulation, rate, 10);
            simulation.runConcurrently(() -> {
                Context.sleep(ofMillis(500));
                rate.pause(ofSeconds(30));
            });

            assertThat(starts(simulation, rate, 2)).containsExactlyInAnyOrder(30L, 31L);
        });
    }

    @Test
    void a_pause_delays_attempts_that_have_a_token_but_have_not_started() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(3, ofSeconds(3));
            starts(simulation, rate, 3);

            FanOut.unlimited().withRate(rate).forEach(nCopies(3, "request"), request -> {
                rate.pause(ofSeconds(10));
                simulation.note(request);
            });

            assertThat(simulation.notes()).containsExactly("request at 3", "request at 13", "request at 23");
        });
    }

    @ParameterizedTest
    @MethodSource("rates")
    void if_pauses_overlap_the_longest_pause_applies_even_to_zero_cost_attempts(Rate rate) {
        inManySchedules(simulation -> {
            IntStream.of(10, 30, 20, 0, -5).forEach(seconds -> rate.pause(ofSeconds(seconds)));

            assertThat(starts(simulation, rate.weighing(_ -> 0), 2)).containsOnly(30L);
        });
    }

    @Test
    void a_short_pause_does_not_reset_an_exhausted_quota() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(2, ofSeconds(60));
            starts(simulation, rate, 2);

            rate.pause(ofSeconds(1));

            assertThat(starts(simulation, rate, 1)).containsExactly(60L);
        });
    }

    private static List<Long> starts(Simulation simulation, Rate rate, int attempts) throws InterruptedException {
        return FanOut.unlimited().withRate(rate).map(nCopies(attempts, "request"), _ -> simulation.seconds());
    }
}

package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A rate limit must not withhold tokens that waiting attempts could use. The tasks model LLM prompts, and the cost of a prompt is its size.
 */
class WastedTokensTest {

    @ParameterizedTest(name = "timeout of {0} s")
    @CsvSource({"30, 1", "90, 60"})
    void small_prompts_overtake_a_large_prompt_only_if_the_large_prompt_cannot_start_before_its_deadline(int timeout, long smallStartsAt) {
        inManySchedules(simulation -> {
            FanOut prompts = FanOut.unlimited().withRate(Rate.slidingWindow(100, ofSeconds(60)).weighing(Integer::longValue));
            prompts.forEach(List.of(40), _ -> {});
            simulation.runConcurrently(() -> prompts.withTimeout(ofSeconds(timeout)).withPartialOnDeadline().outcomes(List.of(90), _ -> 0));
            sleep(1);

            assertThat(prompts.map(List.of(5), _ -> simulation.seconds())).containsExactly(smallStartsAt);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_skipped_large_prompt_still_starts_if_a_refund_frees_enough_tokens() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(100, ofSeconds(60)).weighing(Integer::longValue);
            startPrompt(simulation, rate, 40, () -> rate.settle(10));
            sleep(1);

            FanOut timed = FanOut.unlimited().withRate(rate).withTimeout(ofSeconds(30));
            assertThat(timed.map(List.of(90), _ -> simulation.seconds())).containsExactly(5L);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_large_prompt_is_not_overtaken_while_a_running_prompt_may_still_refund_enough_tokens() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(100, ofSeconds(60)).weighing(Integer::longValue);
            FanOut timed = FanOut.unlimited().withRate(rate).withTimeout(ofSeconds(30));
            timed.forEach(List.of(1), _ -> rate.settle(0));
            startPrompt(simulation, rate, 40, () -> {});
            sleep(1);
            simulation.runConcurrently(() -> timed.withPartialOnDeadline().outcomes(List.of(90), _ -> 0));
            sleep(1);

            assertThat(timed.map(List.of(5), _ -> simulation.seconds())).containsExactly(5L);
            Simulation.awaitOthers();
        });
    }

    @ParameterizedTest(name = "paused for {0} s")
    @CsvSource({"1, 5", "9, 10"})
    void a_refund_from_a_running_prompt_speeds_up_recovery_from_a_pause(int pause, long nextStartsAt) {
        inManySchedules(simulation -> {
            Rate rate = tokenPerSecond();
            startPrompt(simulation, rate, 50, () -> rate.settle(10));
            sleep(1);

            rate.pause(ofSeconds(pause));

            assertThat(FanOut.unlimited().withRate(rate).map(List.of(31), _ -> simulation.seconds())).containsExactly(nextStartsAt);
            Simulation.awaitOthers();
        });
    }

    @ParameterizedTest(name = "settled with {0}")
    @ValueSource(ints = {0, 10})
    void a_refund_from_the_prompt_that_caused_the_pause_is_credited_but_does_not_speed_up_recovery(int charged) {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(100, ofSeconds(100)).weighing(Integer::longValue);
            FanOut prompts = FanOut.unlimited().withRate(rate);

            prompts.forEach(List.of(100), _ -> {
                rate.pause(ofSeconds(1));
                rate.settle(charged);
            });

            assertThat(prompts.map(List.of(31), _ -> simulation.seconds())).containsExactly(31L);
        });
    }

    private static Rate tokenPerSecond() {
        return Rate.of(1, ofSeconds(1)).burst(100).weighing(Integer::longValue);
    }

    private static void startPrompt(Simulation simulation, Rate rate, int cost, Runnable afterFiveSeconds) {
        simulation.runConcurrently(() -> FanOut.unlimited().withRate(rate).forEach(List.of(cost), _ -> {
            sleep(5);
            afterFiveSeconds.run();
        }));
    }
}

package dev.braid.limits;

import static dev.braid.support.Simulation.awaitOthers;
import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests changing the limit of a rate. */
class RateResizeTest {

    @Test
    void raising_a_window_wakes_the_waiters_that_now_fit_in_arrival_order() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(1, ofSeconds(100));
            queue(simulation, rate, "a", "b", "c", "d");
            sleep(10);

            rate.resize(3);

            awaitOthers();
            assertThat(simulation.notes()).containsExactly("a at 0", "b at 10", "c at 10", "d at 100");
        });
    }

    @ParameterizedTest
    @CsvSource({"10, 15, 25", "4, 22, 47"})
    void a_bucket_refills_the_rest_of_a_token_at_the_new_rate(int limit, int second, int third) {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(5, ofSeconds(100)); // half of a token has accumulated after 10 seconds
            queue(simulation, rate, "a", "b", "c");
            sleep(10);

            rate.resize(limit);

            awaitOthers();
            assertThat(simulation.notes()).containsExactly("a at 0", "b at " + second, "c at " + third);
        });
    }

    @Test
    void a_lowered_window_admits_nobody_until_the_surplus_has_left_and_does_not_count_it_again() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(10, ofSeconds(60));
            starts(simulation, rate, 5);
            sleep(10);
            starts(simulation, rate, 4);

            rate.resize(2);

            assertThat(starts(simulation, rate, 3)).containsExactlyInAnyOrder(70L, 70L, 130L);
        });
    }

    @Test
    void a_waiter_that_costs_more_than_the_lowered_window_starts_once_the_window_is_empty() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(100, ofSeconds(60));
            queue(simulation, rate.weighing(_ -> 80), "first", "large");
            queue(simulation, rate, "small");

            rate.resize(40);

            awaitOthers();
            assertThat(simulation.notes()).containsExactly("first at 0", "large at 60", "small at 180");
        });
    }

    @Test
    void lowering_delays_attempts_that_were_woken_but_have_not_started() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(3, ofSeconds(10));
            starts(simulation, rate, 3);

            FanOut.unlimited().withRate(rate).forEach(nCopies(3, "request"), request -> {
                rate.resize(1);
                simulation.note(request);
            });

            assertThat(simulation.notes()).containsExactly("request at 10", "request at 20", "request at 30");
        });
    }

    @Test
    void the_burst_shrinks_with_the_limit_and_grows_back_empty_to_at_most_its_original_size() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(8, ofSeconds(16)).burst(4);
            rate.resize(4);
            assertThat(starts(simulation, rate, 3)).containsExactlyInAnyOrder(0L, 0L, 4L);
            sleep(96);

            rate.resize(16);

            assertThat(starts(simulation, rate, 4)).containsExactlyInAnyOrder(100L, 100L, 101L, 102L);
            sleep(98);
            assertThat(starts(simulation, rate, 5)).containsExactlyInAnyOrder(200L, 200L, 200L, 200L, 201L);
        });
    }

    @Test
    void a_bucket_repays_its_whole_debt_at_the_new_rate() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(10, ofSeconds(10)).burst(10);
            rate.weighing(_ -> 29).run(() -> {});

            rate.resize(5);

            assertThat(starts(simulation, rate, 1)).containsExactly(40L);
        });
    }

    @Test
    void thousands_of_changes_neither_hasten_nor_delay_a_waiter() {
        inFewSchedules(simulation -> {
            Rate rate = Rate.of(7, ofSeconds(30));
            rate.run(() -> {});
            simulation.runConcurrently(() -> {
                for (int i = 0; i < 4_000; i++) {
                    rate.resize(i % 4 < 2 ? 7 : 13); // 10 on average
                    Context.sleep(ofMillis(1));
                }
            });

            assertThat(rate.call(simulation::nanos)).isEqualTo(ofSeconds(3).toNanos());
            awaitOthers();
        });
    }

    @Test
    void a_pause_outlasts_a_change_and_attempts_resume_at_the_new_rate() {
        inManySchedules(simulation -> {
            for (Rate rate : List.of(Rate.of(2, ofSeconds(10)).burst(2), Rate.slidingWindow(2, ofSeconds(10)))) {
                long start = simulation.seconds();
                rate.pause(ofSeconds(30));

                rate.resize(10);

                assertThat(starts(simulation, rate, 3)).containsExactlyInAnyOrder(start + 30, start + 31, start + 32);
            }
        });
    }

    @Test
    void a_pause_that_is_long_over_does_not_slow_a_raised_window() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(2, ofSeconds(10));
            rate.pause(ofSeconds(1));
            sleep(100);

            rate.resize(5);

            assertThat(starts(simulation, rate, 5)).containsOnly(100L);
        });
    }

    @Test
    void raising_serves_a_waiter_that_could_not_have_met_its_deadline() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(10, ofMinutes(1)).weighing(_ -> 6);
            rate.run(() -> {});
            simulation.runConcurrently(() -> {
                sleep(5);
                rate.resize(12);
            });

            assertThat(FanOut.unlimited().withRate(rate).withTimeout(ofSeconds(10)).call(simulation::seconds)).isEqualTo(5);
        });
    }

    @Test
    void a_waiter_that_can_no_longer_meet_its_deadline_stops_blocking_the_others() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(100, ofSeconds(100)).burst(100);
            rate.weighing(_ -> 100).run(() -> {});
            FanOut large = FanOut.unlimited().withRate(rate.weighing(_ -> 20)).withTimeout(ofSeconds(30));
            simulation.runConcurrently(() -> assertThatThrownBy(() -> large.run(() -> {})).isInstanceOf(DeadlineExceededException.class));
            sleep(1);
            queue(simulation, rate, "small");
            sleep(1);

            rate.resize(50);

            awaitOthers();
            assertThat(simulation.notes()).containsExactly("small at 2");
        });
    }

    @Test
    void raising_frees_a_token_that_is_reserved_for_an_attempt_that_waits_for_another_rate() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(1, ofSeconds(100));
            Rate other = Rate.of(1_000, ofSeconds(1));
            rate.run(() -> {});
            simulation.runConcurrently(() -> FanOut.unlimited().withRate(rate, other).run(() -> simulation.note("both")));
            sleep(90);
            other.pause(ofSeconds(90));
            queue(simulation, rate, "one");
            sleep(20);

            rate.resize(100);

            awaitOthers();
            assertThat(simulation.notes()).containsExactly("one at 110", "both at 180");
        });
    }

    @Test
    void raising_wakes_the_commands_of_an_executor_that_also_needs_permits() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(1, ofHours(1));
            try (var executor = FanOut.limit(4).withPermits(Permits.of(2)).withRate(rate).withTimeout(ofMinutes(1)).executor()) {
                nCopies(3, "command").forEach(command -> executor.execute(() -> simulation.note(command)));
                sleep(10);

                rate.resize(3);
            }

            assertThat(simulation.notes()).containsExactly("command at 0", "command at 10", "command at 10");
        });
    }

    @Test
    void a_change_from_a_thread_with_another_clock_refills_nothing() {
        inFewSchedules(simulation -> {
            Rate rate = Rate.slidingWindow(2, ofSeconds(10));
            starts(simulation, rate, 2);

            Thread outside = Thread.ofPlatform().inheritInheritableThreadLocals(false).start(() -> rate.resize(3));
            while (outside.isAlive()) {
                Thread.onSpinWait(); // blocking would let virtual time advance
            }

            assertThat(starts(simulation, rate, 2)).containsExactlyInAnyOrder(0L, 10L);
        });
    }

    @Test
    void views_and_policies_show_the_new_limit_and_an_independent_copy_keeps_its_own() {
        Rate rate = Rate.of(100, ofSeconds(1)).burst(10);
        Rate copy = rate.burst(20);
        FanOut policy = FanOut.limit(2).withRate(rate);

        rate.weighing(_ -> 3).resize(50);

        assertThat(rate.limit()).isEqualTo(50);
        assertThat(rate).hasToString("rate 50 per 1 s, burst 5");
        assertThat(policy.toString()).contains(rate.toString());
        assertThat(copy.limit()).isEqualTo(100);
    }

    @Test
    void a_limit_below_one_is_refused() {
        Rate rate = Rate.of(100, ofSeconds(1));

        assertThatIllegalArgumentException().isThrownBy(() -> rate.resize(0)).withMessageContainingAll("Rate.resize(0)", "pause");
        assertThat(rate.limit()).isEqualTo(100);
    }

    /** Makes one call for each name, in this order and a millisecond apart, without waiting for them to start. */
    private static void queue(Simulation simulation, Rate rate, String... names) throws InterruptedException {
        for (String name : names) {
            simulation.runConcurrently(() -> rate.run(() -> simulation.note(name)));
            Context.sleep(ofMillis(1));
        }
    }

    private static List<Long> starts(Simulation simulation, Rate rate, int attempts) throws InterruptedException {
        return FanOut.unlimited().withRate(rate).map(nCopies(attempts, "request"), _ -> simulation.seconds());
    }
}

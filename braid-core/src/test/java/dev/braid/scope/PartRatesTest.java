package dev.braid.scope;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Parts;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Parts that have waited for another part resume at the pace of their rate limits. */
class PartRatesTest {

    private static final FanOut PLAIN = FanOut.unlimited();

    /** Both allow 3 attempts in any 12 seconds. */
    enum Quota {
        SLIDING_WINDOW, TOKEN_BUCKET;

        Rate newRate() {
            return this == SLIDING_WINDOW ? Rate.slidingWindow(3, ofSeconds(12)) : Rate.of(3, ofSeconds(12));
        }
    }

    /** Records when its requests arrive, and takes a second to answer. */
    private record Service(Simulation simulation, List<Long> arrivals) {

        Service(Simulation simulation) {
            this(simulation, new ArrayList<>());
        }

        String call() throws InterruptedException {
            arrivals.add(simulation.seconds());
            sleep(1);
            return "answer";
        }

        long peak() {
            return arrivals.stream()
                    .mapToLong(from -> arrivals.stream().filter(at -> at >= from && at < from + 12).count())
                    .max()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void parts_that_resume_after_a_stall_stay_within_the_quota(Quota quota) {
        inFewSchedules(simulation -> {
            var service = new Service(simulation);

            afterStall(12, PLAIN.withRate(quota.newRate()), login -> {
                login.get();
                service.call();
            });

            assertThat(service.arrivals).hasSize(12).startsWith(100L).allMatch(at -> at < 148);
            assertThat(service.peak()).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource
    void resuming_parts_share_the_quota_with_other_parts_and_plain_calls(Quota quota) {
        inFewSchedules(simulation -> {
            var service = new Service(simulation);
            Rate rate = quota.newRate();
            simulation.runConcurrently(() -> {
                sleep(95);
                for (int i = 0; i < 6; i++) {
                    rate.call(service::call);
                    PLAIN.withRate(rate).parts(page -> page.required("independent", service::call));
                }
            });

            afterStall(12, PLAIN.withRate(rate).withPermits(Permits.of(2)), login -> {
                login.get();
                service.call();
            });
            Simulation.awaitOthers();

            assertThat(service.arrivals).hasSize(24);
            assertThat(service.peak()).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource
    void parts_that_call_their_service_before_they_wait_stay_within_the_quota(Quota quota) {
        inFewSchedules(simulation -> {
            var service = new Service(simulation);

            afterStall(12, PLAIN.withRate(quota.newRate()), login -> {
                service.call();
                login.get();
            });

            assertThat(service.peak()).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource
    void the_quota_holds_between_two_waits_and_after_the_second(Quota quota) {
        inFewSchedules(simulation -> {
            var between = new Service(simulation);
            var after = new Service(simulation);
            FanOut paced = PLAIN.withRate(quota.newRate());

            PLAIN.parts(page -> {
                var login = page.required("login", () -> take(100));
                var cart = page.required("cart", () -> take(200));
                for (int i = 0; i < 12; i++) {
                    page.required("call " + i, paced, () -> login.get() + between.call() + cart.get() + after.call());
                }
                return "";
            });

            assertThat(List.of(between.peak(), after.peak())).containsOnly(3L);
        });
    }

    @ParameterizedTest
    @EnumSource
    void pages_with_healthy_dependencies_use_the_whole_quota_without_delay(Quota quota) {
        inFewSchedules(simulation -> {
            FanOut paced = PLAIN.withRate(quota.newRate());
            var service = new Service(simulation);

            List<Long> durations = PLAIN.map(IntStream.range(0, 20).boxed().toList(), i -> {
                sleep(4 * i);
                PLAIN.parts(page -> {
                    var user = page.required("user", () -> take(1));
                    var cart = page.required("cart", () -> take(2));
                    return page.required("recs", paced, () -> user.get() + cart.get() + service.call() + user.get());
                });
                return simulation.seconds() - 4 * i;
            });

            assertThat(durations).containsOnly(3L);
        });
    }

    @ParameterizedTest
    @CsvSource({"SLIDING_WINDOW, 36", "TOKEN_BUCKET, 44"})
    void a_batch_of_waiting_parts_gets_the_full_throughput_of_its_rate(Quota quota, int lastStart) {
        inFewSchedules(simulation -> {
            FanOut paced = PLAIN.withRate(quota.newRate());

            PLAIN.forEach(IntStream.range(0, 12).boxed().toList(),
                    _ -> PLAIN.parts(page -> page.required("recs", paced, () -> page.required("user", () -> take(2)).get())));

            assertThat(simulation.seconds()).isEqualTo(lastStart + 2);
        });
    }

    @ParameterizedTest
    @EnumSource
    void pages_whose_login_stalls_share_the_quota_with_pages_whose_login_is_instant(Quota quota) {
        inFewSchedules(simulation -> {
            var service = new Service(simulation);
            FanOut paced = PLAIN.withRate(quota.newRate());

            PLAIN.forEach(IntStream.range(0, 30).boxed().toList(), i -> {
                sleep(5 * i);
                PLAIN.parts(page -> {
                    var login = page.required("login", () -> take(i < 10 ? 100 - 5 * i : 0));
                    return page.required("call", paced, () -> login.get() + service.call());
                });
            });

            assertThat(service.arrivals).hasSize(30);
            assertThat(service.peak()).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource
    void one_attempt_that_skips_its_wait_does_not_slow_down_the_later_ones(Quota quota) {
        inFewSchedules(simulation -> {
            FanOut paced = PLAIN.withRate(quota.newRate());
            TaskConsumer<Integer, Exception> page = i -> PLAIN.parts(parts ->
                    parts.required("recs", paced, () -> i < 0 ? "cached" : parts.required("user", () -> take(2)).get()));
            page.accept(-1);
            page.accept(0);
            sleep(98);
            long start = simulation.seconds();

            PLAIN.forEach(IntStream.range(0, 12).boxed().toList(), page);

            assertThat(simulation.seconds() - start).isEqualTo(quota == Quota.SLIDING_WINDOW ? 38 : 46);
        });
    }

    @ParameterizedTest
    @EnumSource
    void parts_that_never_have_to_wait_for_another_are_not_paced_when_they_read_it(Quota quota) {
        inFewSchedules(simulation -> {
            FanOut paced = PLAIN.withRate(quota.newRate());

            PLAIN.parts(page -> {
                var user = page.required("user", () -> "Ada");
                for (int i = 0; i < 12; i++) {
                    int answerAt = i == 0 ? 2 : 100;
                    page.required("call " + i, paced, () -> take(Math.max(1, answerAt - (int) simulation.seconds())) + user.get());
                }
                return "";
            });

            assertThat(simulation.seconds()).isEqualTo(100);
        });
    }

    @Test
    void a_wait_costs_no_token_of_an_hourly_quota() {
        inManySchedules(simulation -> {
            afterStall(3, PLAIN.withRate(Rate.slidingWindow(3, ofHours(1))), Parts.Required::get);

            assertThat(simulation.seconds()).isEqualTo(100);
        });
    }

    @Test
    void a_resuming_part_waits_for_the_token_that_another_attempt_has_just_used() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(2, ofSeconds(12));
            simulation.runConcurrently(() -> {
                sleep(98);
                rate.run(() -> {});
            });

            afterStall(2, PLAIN.withRate(rate), login -> simulation.note(login.get()));

            assertThat(simulation.notes()).containsExactly("done at 100", "done at 110");
        });
    }

    @Test
    void resuming_parts_pass_all_of_their_rates_at_their_cost() {
        inManySchedules(simulation -> {
            Rate weighted = Rate.slidingWindow(10, ofSeconds(12)).weighing(_ -> 5);

            afterStall(4, PLAIN.withRate(Rate.of(1, ofSeconds(2)), weighted), login -> simulation.note(login.get()));

            assertThat(simulation.notes()).containsExactly("done at 100", "done at 102", "done at 112", "done at 114");
        });
    }

    @Test
    void settling_a_cost_lets_the_next_part_resume() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(10, ofSeconds(12)).weighing(_ -> 8);

            afterStall(3, PLAIN.withRate(rate), login -> {
                simulation.note(login.get());
                sleep(1);
                rate.settle(1);
            });

            assertThat(simulation.notes()).containsExactly("done at 100", "done at 101", "done at 102");
        });
    }

    @Test
    void resuming_parts_follow_a_new_limit() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(1, ofSeconds(12));
            simulation.runConcurrently(() -> {
                sleep(90);
                rate.resize(4);
            });

            afterStall(3, PLAIN.withRate(rate), login -> simulation.note(login.get()));

            assertThat(simulation.notes()).containsExactly("done at 100", "done at 103", "done at 106");
        });
    }

    @Test
    void a_part_whose_service_has_refused_it_reads_its_fallback_without_waiting_for_the_quota() {
        inManySchedules(simulation -> {
            Rate rate = Quota.SLIDING_WINDOW.newRate();

            afterStall(1, PLAIN.withRate(rate), fallback -> {
                rate.pause(ofHours(1));
                rate.remaining(0, ofHours(1));
                simulation.note(fallback.get());
            });

            assertThat(simulation.notes()).containsExactly("done at 100");
        });
    }

    @Test
    void the_wait_for_the_rate_counts_against_neither_the_task_timeout_nor_the_hedge_delay() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(2, ofSeconds(12)).burst(2).weighing(_ -> 2);
            FanOut policy = PLAIN.withRate(rate).withTaskTimeout(ofSeconds(3)).withHedge(ofSeconds(2));

            afterStall(3, policy, login -> simulation.note(login.get()));

            assertThat(simulation.notes()).containsExactly("done at 100", "done at 112", "done at 124");
        });
    }

    @Test
    void a_retry_after_a_wait_stays_within_the_quota() {
        inFewSchedules(simulation -> {
            var service = new Service(simulation);
            var calls = new AtomicInteger();

            afterStall(6, PLAIN.withRate(Quota.SLIDING_WINDOW.newRate()).withRetry(Retry.times(4)), login -> {
                login.get();
                service.call();
                if (calls.incrementAndGet() <= 4) {
                    throw new IOException("503");
                }
            });

            assertThat(service.arrivals).hasSize(10);
            assertThat(service.peak()).isEqualTo(3);
        });
    }

    @Test
    void the_tasks_of_a_nested_call_resume_together_with_one_token() {
        inManySchedules(simulation -> {
            afterStall(2, PLAIN.withRate(Rate.of(1, ofSeconds(12))),
                    login -> PLAIN.forEach(List.of(1, 2), _ -> simulation.note(login.get())));

            assertThat(simulation.notes()).containsExactly("done at 100", "done at 100", "done at 112", "done at 112");
        });
    }

    @Test
    void P9_a_deadline_cancels_the_wait_for_the_rate_and_leaves_the_token_to_others() {
        inManySchedules(simulation -> {
            Rate rate = Rate.of(1, ofSeconds(12));

            assertThatThrownBy(() -> Context.current().withTimeout(ofSeconds(105)).run(
                            () -> afterStall(3, PLAIN.withRate(rate).withoutInterrupts(), login -> simulation.note(login.get()))))
                    .isInstanceOf(DeadlineExceededException.class);
            simulation.note("cancelled");
            rate.run(() -> simulation.note("next"));

            assertThat(simulation.notes()).containsExactly("done at 100", "cancelled at 105", "next at 112");
        });
    }

    /** Runs parts that may wait for a login, which takes 100 s. */
    private static void afterStall(int parts, FanOut policy, TaskConsumer<Parts.Required<String>, Exception> part) throws Exception {
        PLAIN.<String, Exception>parts(page -> {
            var login = page.required("login", () -> take(100));
            for (int i = 0; i < parts; i++) {
                page.required("call " + i, policy, () -> {
                    part.accept(login);
                    return "";
                });
            }
            return login.get();
        });
    }

    private static String take(int seconds) throws InterruptedException {
        sleep(seconds);
        return "done";
    }
}

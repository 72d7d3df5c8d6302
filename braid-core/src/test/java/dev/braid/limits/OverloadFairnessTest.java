package dev.braid.limits;

import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an overloaded pool stays fair when it stops serving waiters in arrival order. */
class OverloadFairnessTest {

    private final Permits pool = Permits.of(20);
    private final FanOut calls = FanOut.unlimited().withPermits(pool).withTimeout(ofSeconds(1));

    @ParameterizedTest
    @ValueSource(ints = {60, 100, 250, 400})
    void all_short_calls_are_served_even_if_long_calls_overload_the_pool(int longCallsPerSecond) {
        FanOut shortCalls = calls.withTimeout(ofSeconds(1)); // an equal policy, but a different instance

        withSchedule(0, simulation -> {
            List<Traffic> traffic = FanOut.unlimited().all(
                    () -> Traffic.send(simulation, 50, () -> work(shortCalls, 10)),
                    () -> Traffic.send(simulation, longCallsPerSecond, () -> work(calls, 400)),
                    List::of);

            assertThat(traffic.getFirst().servedFraction()).isEqualTo(1);
            assertThat(traffic.getLast().servedPerSecond()).isGreaterThan(0.9 * 19.5 / 0.4);
        });
    }

    @Test
    void nothing_overtakes_a_waiter_without_a_deadline() {
        withSchedule(0, simulation -> {
            var latestArrivalServed = new AtomicLong();
            simulation.runConcurrently(() -> Traffic.send(simulation, 400, () -> {
                long arrived = simulation.nanos();
                calls.run(() -> {
                    latestArrivalServed.accumulateAndGet(arrived, Math::max);
                    Context.sleep(ofMillis(100));
                });
            }));

            for (int i = 0; i < 15; i++) {
                long arrived = simulation.nanos();
                pool.run(() -> assertThat(latestArrivalServed).hasValueLessThanOrEqualTo(arrived));
                Context.sleep(ofMillis(300));
            }
            assertThat(pool.skipped()).isPositive();
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_skipped_attempt_times_out_at_its_deadline_and_is_included_in_the_skipped_count() {
        withSchedule(0, simulation -> {
            var neverStarted = new AtomicLong();
            Traffic.send(simulation, 400, () -> {
                long arrived = simulation.nanos();
                Throwable thrown = catchThrowable(() -> work(calls, 100));
                if (thrown != null) {
                    assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
                    assertThat(simulation.nanos() - arrived).isEqualTo(ofSeconds(1).toNanos());
                    neverStarted.addAndGet(thrown.toString().contains("waiting for permits") ? 1 : 0);
                }
            });

            assertThat(pool.skipped()).isPositive().isBetween(neverStarted.get() * 99 / 100, neverStarted.get());
            assertThat(pool.inUse() + pool.waiting()).isZero();
        });
    }

    @Test
    void waiters_are_served_in_arrival_order_before_an_overload_and_five_seconds_after_the_overload_ends() {
        withSchedule(0, simulation -> {
            assertThat(firstServed()).isEqualTo("hurried");
            Traffic.send(simulation, 400, () -> work(calls, 100));
            assertThat(firstServed()).isEqualTo("patient");

            for (int i = 0; i < 50; i++) { // lets five seconds pass while keeping the duration estimate fresh
                firstServed();
            }
            assertThat(firstServed()).isEqualTo("hurried");
        });
    }

    @Test
    void small_attempts_do_not_starve_large_ones() {
        FanOut large = calls.withPermits(pool.weighing(10));

        withSchedule(0, simulation -> {
            simulation.runConcurrently(() -> Traffic.send(simulation, 300, () -> work(calls, 100)));

            assertThat(Traffic.send(simulation, 10, () -> work(large, 100)).servedFraction()).isGreaterThan(0.25);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_batch_with_a_short_backlog_does_not_starve_a_policy_whose_calls_sometimes_hang() {
        var sent = new AtomicInteger();

        withSchedule(0, simulation -> {
            simulation.runConcurrently(
                    () -> FanOut.limit(40).withPermits(pool).forEach(nCopies(3_000, ofMillis(100)), Context::sleep));

            Traffic traffic = Traffic.send(simulation, 20, () -> work(calls, sent.incrementAndGet() % 10 == 0 ? 60_000 : 100));

            assertThat(traffic.servedFraction()).isGreaterThan(0.89);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_spare_token_admits_only_one_of_the_waiters_that_cannot_finish_in_time() {
        FanOut limited = FanOut.unlimited().withRate(Rate.of(100, ofSeconds(1))).withTimeout(ofSeconds(1));

        withSchedule(0, simulation -> {
            Traffic.send(simulation, 200, () -> work(limited, 400));
            for (int i = 0; i < 200; i++) {
                simulation.runConcurrently(() -> FanOut.limit(1).toleratingAll().forEach(List.of(400), time -> work(limited, time)));
                Context.sleep(ofNanos(1));
            }
            Context.sleep(ofMillis(600));
            long arrived = simulation.nanos();

            assertThat(ofNanos(limited.call(simulation::nanos) - arrived)).isLessThanOrEqualTo(ofMillis(10));
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_policy_derived_for_each_call_uses_the_duration_estimate_of_its_base_policy() {
        FanOut shortCalls = calls.withLimit(1);

        withSchedule(0, simulation -> {
            simulation.runConcurrently(() -> Traffic.send(simulation, 100, () -> work(calls.withTimeout(ofSeconds(1)), 400)));

            assertThat(Traffic.send(simulation, 50, () -> work(shortCalls.withTimeout(ofSeconds(1)), 10)).servedFraction()).isEqualTo(1);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_few_timeouts_in_a_long_but_stable_queue_cause_no_skipping() {
        var random = new Random(1);
        pool.resize(5);

        withSchedule(0, _ -> {
            var outcomes = FanOut.limit(20).outcomes(nCopies(2_000, 120), mean -> {
                work(calls, (int) (mean * random.nextExponential()));
                return mean;
            });

            assertThat(Outcomes.failures(outcomes)).hasSizeBetween(4, 20);
            assertThat(pool.skipped()).isZero();
        });
    }

    @Test
    void calls_that_will_probably_finish_are_not_skipped_in_favor_of_a_batch_without_a_deadline() {
        var sent = new AtomicInteger();

        withSchedule(0, simulation -> {
            simulation.runConcurrently(() -> FanOut.limit(100).withPermits(pool).forEach(nCopies(2_500, ofMillis(100)), Context::sleep));

            Traffic traffic = Traffic.send(simulation, 20, () -> work(calls, sent.incrementAndGet() % 4 == 0 ? 900 : 50));

            assertThat(traffic.servedFraction()).isGreaterThan(0.74);
            Simulation.awaitOthers();
        });
    }

    /**
     * Releases a single permit while two calls are waiting, and returns the name of the call that gets the permit. The "hurried" call
     * arrived first, but has only 50 ms left. Both calls finish in time.
     */
    private String firstServed() throws InterruptedException {
        List<String> served = new ArrayList<>();
        pool.resize(1);
        FanOut.unlimited().forEach(List.of(0, 1, 2), arrival -> {
            Context.sleep(ofMillis(arrival));
            switch (arrival) {
                case 0 -> work(calls, 101);
                case 1 -> Context.current().withTimeout(ofMillis(150)).run(() -> calls.run(() -> served.add("hurried")));
                default -> calls.run(() -> served.add("patient"));
            }
        });
        pool.resize(20);
        return served.getFirst();
    }

    private static void work(FanOut policy, int millis) throws InterruptedException {
        policy.run(() -> Context.sleep(ofMillis(millis)));
    }
}

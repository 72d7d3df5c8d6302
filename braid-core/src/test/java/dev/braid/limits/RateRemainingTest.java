package dev.braid.limits;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code Rate.remaining}, which follows what a service says is left of its quota. */
class RateRemainingTest {

    /** The ways to run code in an attempt. */
    enum Attempt {
        BLOCK, WEIGHTED_BLOCK, CONTEXT_IN_BLOCK, BLOCK_OF_ANOTHER_RATE, TASK, TASK_WITH_EVERY_OPTION, NESTED_CALL, COMMAND;

        void run(Rate rate, TaskRunnable<Exception> code) throws Exception {
            FanOut policy = FanOut.limit(1).withRate(rate);
            switch (this) {
                case BLOCK -> rate.run(code);
                case WEIGHTED_BLOCK -> rate.weighing(_ -> 1).run(() -> FanOut.unlimited().run(code));
                case CONTEXT_IN_BLOCK -> rate.run(() -> Context.shielded().run(code));
                case BLOCK_OF_ANOTHER_RATE -> rate.run(() -> generous().run(code));
                case TASK -> policy.run(code);
                case TASK_WITH_EVERY_OPTION -> policy.withRate(generous()).withPermits(Permits.of(1)).withTaskTimeout(ofDays(1))
                        .withHedge(ofDays(1)).withRetry(Retry.times(1)).run(code);
                case NESTED_CALL -> policy.run(() -> FanOut.unlimited().run(code));
                case COMMAND -> {
                    try (ExecutorService executor = policy.executor()) {
                        executor.submit(() -> {
                            code.run();
                            return true;
                        }).get();
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void no_more_tokens_are_taken_until_the_reset_than_are_left(Attempt attempt) {
        inFewSchedules(simulation -> {
            Rate rate = generous();

            attempt.run(rate, () -> rate.remaining(2, ofSeconds(60)));

            assertThat(starts(simulation, rate, 4)).containsExactly(0L, 0L, 60L, 60L);
        });
    }

    @Test
    void attempts_that_started_after_the_reporting_one_count_against_its_report() {
        inManySchedules(simulation -> {
            Rate rate = generous();
            reportAt(simulation, rate, 2, 3);
            sleep(1);
            rate.run(() -> {});
            simulation.runConcurrently(() -> rate.run(() -> sleep(10)));
            sleep(2);

            assertThat(starts(simulation, rate, 2)).containsExactly(3L, 62L);
        });
    }

    @ParameterizedTest(name = "the earlier attempt reports {0} at {1} s")
    @CsvSource({"0, 2", "0, 4", "100, 2", "100, 4"})
    void the_report_of_the_attempt_that_started_last_wins(int left, int second) {
        inFewSchedules(simulation -> {
            Rate rate = generous();
            reportAt(simulation, rate, second, left);
            sleep(1);
            reportAt(simulation, rate, 2, 2);
            sleep(4);

            assertThat(starts(simulation, rate, 3)).containsExactly(5L, 5L, 63L);
        });
    }

    @Test
    void a_higher_report_releases_the_attempts_that_are_waiting() {
        inManySchedules(simulation -> {
            Rate rate = generous();
            reportAt(simulation, rate, 2, 0);
            sleep(1);
            reportAt(simulation, rate, 9, 2);
            sleep(2);

            assertThat(starts(simulation, rate, 3)).containsExactly(10L, 10L, 70L);
        });
    }

    @Test
    void a_block_inside_a_task_reports_for_itself() {
        inFewSchedules(simulation -> {
            Rate rate = generous();

            FanOut.limit(1).withRate(rate).run(() -> rate.run(() -> rate.remaining(1, ofSeconds(60))));

            assertThat(starts(simulation, rate, 2)).containsExactly(0L, 60L);
        });
    }

    @Test
    void a_report_never_allows_more_than_the_rate() {
        inFewSchedules(simulation -> {
            Rate rate = Rate.of(1, ofSeconds(10));

            rate.run(() -> rate.remaining(Long.MAX_VALUE, ofSeconds(15)));

            assertThat(starts(simulation, rate, 3)).containsExactly(10L, 20L, 30L);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -5})
    void a_quota_that_has_reset_already_delays_nothing(int seconds) {
        inFewSchedules(simulation -> {
            Rate rate = generous();

            rate.run(() -> rate.remaining(0, ofSeconds(seconds)));

            assertThat(starts(simulation, rate, 2)).containsExactly(0L, 0L);
        });
    }

    @ParameterizedTest(name = "40 settled as {0}, then {1} starts at {2} s")
    @CsvSource({"40, 60, 0", "40, 61, 60", "10, 90, 0", "10, 91, 60", "90, 10, 0", "90, 11, 60", "100, 0, 0"})
    void later_attempts_count_with_their_settled_costs(int actual, int next, int start) {
        inFewSchedules(simulation -> {
            Rate rate = generous();
            rate.run(() -> rate.remaining(100, ofSeconds(60)));

            rate.weighing(_ -> 40).run(() -> rate.settle(actual));

            assertThat(rate.weighing(_ -> next).call(simulation::seconds)).isEqualTo(start);
        });
    }

    @ParameterizedTest(name = "40 settled as {0} before the report and {1} after it")
    @CsvSource({"10, 10", "90, 90", "40, 10", "40, 90"})
    void a_report_includes_the_actual_cost_of_its_own_attempt(int before, int after) {
        inFewSchedules(simulation -> {
            Rate rate = generous();

            rate.weighing(_ -> 40).run(() -> {
                rate.settle(before);
                rate.remaining(2, ofSeconds(60));
                rate.settle(after);
            });

            assertThat(starts(simulation, rate, 3)).containsExactly(0L, 0L, 60L);
        });
    }

    @Test
    void a_cost_above_the_burst_counts_in_full() {
        inFewSchedules(simulation -> {
            Rate rate = Rate.of(10, ofSeconds(1));

            rate.run(() -> rate.remaining(5, ofSeconds(60)));

            assertThat(rate.weighing(_ -> 6).call(simulation::seconds)).isEqualTo(60);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1_800_000_000L, -1_800_000_000L, Long.MAX_VALUE, Long.MIN_VALUE})
    void a_timestamp_that_is_mistaken_for_a_delay_is_rejected_and_so_is_the_reverse(long seconds) {
        Rate rate = generous();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> rate.run(() -> rate.remaining(0, ofSeconds(seconds))))
                .withMessageContaining("Instant.ofEpochSecond(reset)");
    }

    @Test
    void a_negative_number_is_rejected() {
        Rate rate = generous();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> rate.run(() -> rate.remaining(-1, ofSeconds(1))))
                .withMessageStartingWith("Rate.remaining(-1, PT1S): the number must not be negative");
    }

    @Test
    void a_report_outside_an_attempt_of_that_rate_is_rejected() {
        Rate rate = generous();

        assertThatIllegalStateException()
                .isThrownBy(() -> generous().run(() -> rate.remaining(1, ofSeconds(1))))
                .withMessageContaining("call remaining in a task whose policy has this rate");
    }

    @Test
    void a_report_after_the_block_is_rejected() throws Exception {
        Rate rate = generous();
        rate.run(() -> {});

        assertThatIllegalStateException().isThrownBy(() -> rate.remaining(1, ofSeconds(1)));
    }

    @Test
    void a_missed_deadline_says_that_the_service_has_no_quota_left() {
        inFewSchedules(_ -> {
            Rate rate = generous();
            rate.run(() -> rate.remaining(0, ofSeconds(60)));

            assertThatExceptionOfType(DeadlineExceededException.class)
                    .isThrownBy(() -> FanOut.limit(1).withRate(rate).withTimeout(ofSeconds(10)).run(() -> {}))
                    .withMessageContaining("the service's quota is used up");
        });
    }

    @Test
    void a_block_without_a_cost_keeps_the_base_context_of_a_policy_inside_it() {
        CancellableContext application = Context.current().withCancel();
        FanOut policy = FanOut.limit(1).withBaseContext(() -> application);
        application.cancel();

        assertThatExceptionOfType(CancelledException.class).isThrownBy(() -> generous().run(() -> policy.run(() -> {})));
    }

    @ParameterizedTest(name = "{0} in flight each, {1} to {2} ms per call, {3} per {4} s")
    @CsvSource({"1, 50, 100, 100, 10", "4, 20, 200, 200, 10", "8, 10, 500, 300, 5", "16, 500, 25000, 300, 60", "2, 5, 20, 30, 1"})
    void four_rates_share_one_quota_although_one_restarts(int inFlight, int fastest, int slowest, int quota, int seconds) {
        inFewSchedules(simulation -> {
            var service = new Service(simulation, quota, ofSeconds(seconds), fastest, slowest);
            Duration total = ofSeconds(seconds).multipliedBy(Service.WINDOWS);
            Duration untilRestart = ofSeconds(seconds).plus(ofMillis(2L * slowest));

            FanOut.unlimited().forEach(List.of(0, 1, 2, 3), replica -> {
                if (replica == 0) {
                    service.callFor(untilRestart, inFlight);
                }
                service.callFor(total.minusNanos(simulation.nanos()), inFlight);
            });

            assertThat(service.rejected).allSatisfy(count -> assertThat(count).isLessThanOrEqualTo(4 * inFlight));
            assertThat(service.accepted).allSatisfy(count -> assertThat(count).isGreaterThanOrEqualTo(quota * 9 / 10));
        });
    }

    private static Rate generous() {
        return Rate.slidingWindow(1_000, ofSeconds(1));
    }

    /** Starts an attempt that reports {@code left} after {@code seconds}, with a reset a minute later. */
    private static void reportAt(Simulation simulation, Rate rate, int seconds, int left) {
        simulation.runConcurrently(() -> rate.run(() -> {
            sleep(seconds);
            rate.remaining(left, ofSeconds(60));
        }));
    }

    private static List<Long> starts(Simulation simulation, Rate rate, int attempts) throws InterruptedException {
        List<Long> starts = FanOut.unlimited().withRate(rate).map(IntStream.range(0, attempts).boxed(), _ -> simulation.seconds());
        return starts.stream().sorted().toList();
    }

    /** A service with a quota per fixed window. Requests can overtake each other, and so can responses. */
    private static final class Service {

        static final int WINDOWS = 4;

        final List<Integer> accepted = new ArrayList<>(Collections.nCopies(WINDOWS, 0));
        final List<Integer> rejected = new ArrayList<>(Collections.nCopies(WINDOWS, 0));

        private final Random random = new Random(1);
        private final Simulation simulation;
        private final int quota;
        private final Duration window;
        private final int fastest;
        private final int slowest;

        Service(Simulation simulation, int quota, Duration window, int fastest, int slowest) {
            this.simulation = simulation;
            this.quota = quota;
            this.window = window;
            this.fastest = fastest;
            this.slowest = slowest;
        }

        /** Runs a replica, which knows the size of the quota but nothing of the other replicas. */
        void callFor(Duration time, int inFlight) {
            Rate rate = Rate.slidingWindow(quota, window);
            FanOut policy = FanOut.limit(inFlight).withRate(rate).withTimeout(time).withRetry(Retry.times(100).backoff(ofMillis(fastest)));
            assertThatThrownBy(() -> policy.forEach(Stream.generate(() -> rate), this::call))
                    .isInstanceOfAny(DeadlineExceededException.class, IOException.class); // the last backoff may outlast the deadline
        }

        private void call(Rate rate) throws IOException, InterruptedException {
            Context.sleep(ofNanos(random.nextLong(ofMillis(fastest).toNanos() / 2)));
            int current = (int) (simulation.nanos() / window.toNanos());
            boolean isAccepted = accepted.get(current) < quota;
            List<Integer> counts = isAccepted ? accepted : rejected;
            counts.set(current, counts.get(current) + 1);
            int left = quota - accepted.get(current);
            Context.sleep(ofMillis(isAccepted ? random.nextInt(fastest, slowest) : fastest / 2));
            rate.remaining(left, window.multipliedBy(current + 1L).minusNanos(simulation.nanos()));
            if (!isAccepted) {
                throw new IOException("429");
            }
        }
    }
}

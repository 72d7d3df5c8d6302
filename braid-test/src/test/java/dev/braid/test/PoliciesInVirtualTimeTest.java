package dev.braid.test;

import static dev.braid.test.BraidAssertions.assertRecorded;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** In virtual time, waits for backoff, rate limits, hedging and permits take no real time, but still finish in the correct order. */
class PoliciesInVirtualTimeTest {

    private static final FanOut CALLS = FanOut.unlimited().withName("calls");

    private final RecordingObserver observer = new RecordingObserver();

    // Retry

    @VirtualTimeTest(schedules = 50)
    void hours_of_backoff_elapse_exactly_on_the_virtual_clock() throws Exception {
        FanOut patient = CALLS.withRetry(Retry.times(5).backoff(ofHours(1), 2)).withObserver(observer);
        var attempts = new AtomicInteger();

        List<Outcome<Duration>> outcomes = patient.outcomes(List.of("a"), task -> {
            if (attempts.incrementAndGet() < 6) {
                throw new IOException("down");
            }
            return VirtualTime.elapsed();
        });

        assertThat(outcomes).containsExactly(new Outcome.Success<>(ofHours(1 + 2 + 4 + 8 + 16), 6));
        assertThat(observer.recording().retried())
                .extracting(Recording.TaskRetried::at)
                .containsExactly(ofHours(0), ofHours(1), ofHours(3), ofHours(7), ofHours(15));
        assertThat(observer.recording().retried()).allSatisfy(retried -> assertThat(retried.attempt())
                .isInstanceOf(Outcome.Failure.class));
        assertThat(observer.toString()).contains("calls/0 failed on attempt 2").contains("retrying in 16 h");
    }

    @Test
    void jitter_is_determined_by_the_seed() throws InterruptedException {
        Set<Duration> ends = new HashSet<>();
        for (Schedule schedule : VirtualTime.schedules(20)) {
            Duration end = schedule.call(PoliciesInVirtualTimeTest::retryWithJitter);
            ends.add(end);
            assertThat(schedule.call(PoliciesInVirtualTimeTest::retryWithJitter)).as("with seed %s", schedule).isEqualTo(end);
        }
        assertThat(ends).hasSizeGreaterThan(10).allSatisfy(end -> assertThat(end).isBetween(ofHours(9), ofHours(36)));
    }

    private static Duration retryWithJitter() throws InterruptedException {
        CALLS.withRetry(Retry.times(3).decorrelated(ofHours(3), ofHours(12)))
                .outcomes(List.of(1), task -> {
                    throw new IOException("down");
                });
        return VirtualTime.elapsed();
    }

    @Test
    void elapsed_time_stays_correct_when_the_nanosecond_clock_overflows() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            List<String> order = new ArrayList<>();

            CALLS.forEach(List.of(2, 1, 0), days -> {
                for (int wait = 0; wait < 5; wait++) {
                    Context.sleep(Duration.ofSeconds(Long.MAX_VALUE)); // capped at the maximum wait of about 146 years
                }
                Context.sleep(ofDays(days));
                order.add(days + " days later");
            });

            assertThat(order).containsExactly("0 days later", "1 days later", "2 days later");
            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofNanos(Long.MAX_VALUE / 2).multipliedBy(5).plusDays(2));
            assertThat(VirtualTime.now()).isAfter(Instant.parse("2700-01-01T00:00:00Z"));
        });
    }

    // Rate limits

    @VirtualTimeTest(schedules = 50)
    void a_rate_limit_of_one_per_day_starts_one_task_per_virtual_day() throws Exception {
        FanOut daily = CALLS.withRate(Rate.of(1, ofDays(1)));
        List<Duration> turns = new ArrayList<>();

        daily.forEach(IntStream.range(0, 30).boxed().toList(), task -> turns.add(VirtualTime.elapsed()));

        assertThat(turns).isEqualTo(IntStream.range(0, 30).mapToObj(Duration::ofDays).toList());
    }

    /** Shared by consecutive invocations of the test, each of which has a new virtual clock that starts at zero. */
    private static final Rate SHARED = Rate.of(1, ofDays(1));

    @VirtualTimeTest(schedules = 20)
    void a_static_rate_limit_is_reset_for_each_test_invocation() throws Exception {
        CALLS.withRate(SHARED).forEach(List.of(1, 2), task -> {});

        assertThat(VirtualTime.elapsed()).isEqualTo(ofDays(1));
    }

    // Hedging

    @VirtualTimeTest(schedules = 50)
    void P1_a_hedged_attempt_starts_after_the_delay_and_the_first_result_wins() throws Exception {
        FanOut hedged = CALLS.withHedge(ofSeconds(3)).withObserver(observer);
        var attempts = new AtomicInteger();

        List<String> results = hedged.map(List.of("replica"), task -> {
            int attempt = attempts.incrementAndGet();
            Context.sleep(attempt == 1 ? ofMinutes(10) : ofSeconds(1));
            return "attempt " + attempt;
        });

        assertThat(results).containsExactly("attempt 2");
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(4));
        assertThat(observer.recording().hedged()).singleElement().satisfies(second -> {
            assertThat(second.at()).isEqualTo(ofSeconds(3));
            assertThat(second.after()).isEqualTo(ofSeconds(3));
        });
        assertRecorded(observer).allEnded().runs(1).outcomes().allSucceeded();
    }

    @VirtualTimeTest(schedules = 20)
    void the_hedge_delay_becomes_the_95th_percentile_once_there_are_enough_samples() throws Exception {
        Hedge hedge = Hedge.afterP95(ofMinutes(30));
        FanOut hedged = FanOut.limit(1).withHedge(hedge);
        hedged.forEach(IntStream.range(0, 100).boxed().toList(), task -> Context.sleep(ofSeconds(task % 25 == 7 ? 60 : 2)));
        assertThat(hedge.delay()).isEqualTo(ofSeconds(2));
        Duration before = VirtualTime.elapsed();
        var attempts = new AtomicInteger();

        hedged.forEach(List.of(1), task -> Context.sleep(attempts.incrementAndGet() == 1 ? ofHours(1) : ofSeconds(1)));

        assertThat(VirtualTime.elapsed().minus(before)).isEqualTo(ofSeconds(3));
    }

    // Permits

    @VirtualTimeTest(schedules = 50)
    void P8_shared_permits_limit_the_combined_concurrency_of_two_calls() throws Exception {
        Permits database = Permits.of(3);
        FanOut lookups = CALLS.withPermits(database);
        FanOut reports = CALLS.withPermits(database.weighing(3));
        var used = new AtomicInteger();
        var maxUsed = new AtomicInteger();

        CALLS.all(
                () -> lookups.map(IntStream.range(0, 10).boxed().toList(), task -> hold(1, used, maxUsed)),
                () -> reports.map(List.of(1, 2), task -> hold(3, used, maxUsed)),
                (looked, reported) -> 0);

        assertThat(maxUsed).hasValue(3);
        assertThat(database.available()).isEqualTo(3);
        // Ten lookups in groups of three take 4 minutes, and the reports take 2. Permits may also sit idle before each report.
        assertThat(VirtualTime.elapsed()).isBetween(ofMinutes(6), ofMinutes(8));
    }

    private static int hold(int weight, AtomicInteger used, AtomicInteger maxUsed) throws InterruptedException {
        maxUsed.accumulateAndGet(used.addAndGet(weight), Math::max);
        Context.sleep(ofMinutes(1));
        return used.addAndGet(-weight);
    }

    @Test
    void permits_taken_in_opposite_orders_are_reported_as_a_deadlock() {
        Permits first = Permits.of(1).withName("first");
        Permits second = Permits.of(1).withName("second");

        assertThatThrownBy(() -> VirtualTime.explore(100, () -> CALLS.all(
                        () -> first.call(() -> {
                            Context.sleep(ofSeconds(1));
                            return second.call(() -> 1);
                        }),
                        () -> second.call(() -> {
                            Context.sleep(ofSeconds(1));
                            return first.call(() -> 2);
                        }),
                        Integer::sum)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("deadlock: no thread can run and no timer is pending; at 1 s");
    }
}

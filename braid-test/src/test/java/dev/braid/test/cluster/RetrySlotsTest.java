package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to a task's slot and to its spare attempts between two attempts. */
@ExtendWith(Journal.class)
class RetrySlotsTest {

    private static final Retry AFTER_TEN_MINUTES = Retry.times(1).backoff(ofMinutes(10));

    private static boolean isFirstAttempt(int number) {
        return Journal.entries().stream().filter(entry -> entry.index() == number).count() == 1;
    }

    private static Integer failEveryFifthOnce(Integer number) throws Exception {
        Journal.work(ofMillis(1_000 + number));
        if (number % 5 == 0 && isFirstAttempt(number)) {
            throw new IOException("transient");
        }
        return number;
    }

    private static List<Journal.Entry> beforeFirstRetry() {
        return Journal.entries().stream().filter(entry -> entry.start().compareTo(ofMinutes(10)) < 0).toList();
    }

    @ParameterizedTest
    @CsvSource({"1000, 16", "6, 6", "4, 4"})
    @InVirtualTime
    void P8_tasks_in_backoff_are_bounded_by_four_times_the_slots_and_by_the_limit(int limit, int inBackoff) throws Exception {
        FanOut.limit(limit).withRetry(AFTER_TEN_MINUTES).withTimeout(ofMinutes(13)).withPartialOnDeadline().on(Members.ofSlots(4, "a"))
                .outcomes(numbers(100), RetrySlotsTest::failEveryFifthOnce);

        assertThat(beforeFirstRetry()).filteredOn(entry -> entry.index() % 5 == 0).hasSize(inBackoff);
        assertThat(Journal.maxAtOnce()).isEqualTo(4);
    }

    @VirtualTimeTest
    void lent_slots_do_not_widen_the_window() throws Exception {
        FanOut.limit(12).withWindow(12).withRetry(AFTER_TEN_MINUTES).on(Members.ofSlots(4, "a"))
                .collect(numbers(60), RetrySlotsTest::failEveryFifthOnce, Collectors.counting());

        assertThat(beforeFirstRetry()).hasSize(12);
    }

    @VirtualTimeTest
    void results_that_the_retry_policy_rejects_do_not_count_as_successes() throws Exception {
        CALLS.withRetry(AFTER_TEN_MINUTES.onResult(_ -> true)).on(Members.ofSlots(4, "a"))
                .map(numbers(8), number -> Journal.work(ofMillis(1_000 + number)));

        assertThat(beforeFirstRetry()).hasSize(4);
    }

    @VirtualTimeTest(schedules = 10)
    void a_quick_failure_at_one_member_does_not_waste_the_spare_attempts_there() throws Exception {
        List<Outcome<String>> outcomes = CALLS.withRetry(Retry.times(3)).on(Members.ofSlots(8, "a", "b")).outcomes(numbers(200), number -> {
            if (number % 10 == 0 && Members.current().equals("a")) {
                throw new IOException("no such file");
            }
            return Journal.work(ofMillis(800 + number * 37 % 400));
        });

        assertThat(outcomes).extracting(Outcome::attempts).contains(2).doesNotContain(4).filteredOn(n -> n == 3).hasSizeLessThan(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 61", "2, 3"})
    @InVirtualTime
    void a_retry_waits_for_a_busy_member_only_if_it_has_no_attempt_to_spare(int retries, int finishedAt) throws Exception {
        CALLS.withRetry(Retry.times(retries)).on(Members.ofSlots(1, "a", "b"))
                .forEach(numbers(2), number -> {
                    if (number == 0) {
                        failEveryFifthOnce(number);
                    } else {
                        Journal.work(ofMinutes(1));
                    }
                });

        assertThat(Journal.entries().getLast().end().toSeconds()).isEqualTo(finishedAt);
    }

    private static Integer failUntilParentIsRetried(Integer number) throws Exception {
        if (number >= 120 && isFirstAttempt(100)) {
            throw new IOException("the parent row is missing");
        }
        Journal.work(ofMillis(200));
        if (number == 100 && isFirstAttempt(100)) {
            throw new IOException("transient");
        }
        return number;
    }

    /** With the last two seeds, a dependent task lends its slot too. */
    @ParameterizedTest
    @ValueSource(longs = {1, 0xdc41e999748ab79L, 0xe7e652365f55a061L})
    void a_task_that_has_lent_its_slot_is_retried_even_if_all_others_fail_without_it(long seed) throws Exception {
        List<Outcome<Integer>> outcomes = VirtualTime.withSeed(seed).call(() -> CALLS.withRetry(Retry.times(3).backoff(ofSeconds(5)))
                .on(Members.ofSlots(4, "a", "b"))
                .outcomes(numbers(200), RetrySlotsTest::failUntilParentIsRetried));

        assertThat(Outcomes.failures(outcomes)).isEmpty();
    }
}

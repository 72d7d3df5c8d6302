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

/**
 * Tests the conditions under which a task in backoff lends its slot to other tasks. Also tests how the number of remaining attempts affects
 * where a task is retried.
 */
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
    void P8_the_number_of_tasks_in_backoff_exceeds_neither_the_limit_nor_four_times_the_slot_count(
            int limit, int inBackoff) throws Exception {
        FanOut.limit(limit).withRetry(AFTER_TEN_MINUTES).withTimeout(ofMinutes(13)).withPartialOnDeadline().on(Members.ofSlots(4, "a"))
                .outcomes(numbers(100), RetrySlotsTest::failEveryFifthOnce);

        assertThat(beforeFirstRetry()).filteredOn(entry -> entry.index() % 5 == 0).hasSize(inBackoff);
        assertThat(Journal.maxAtOnce()).isEqualTo(4);
    }

    @VirtualTimeTest
    void the_window_still_applies_when_tasks_in_backoff_lend_their_slots() throws Exception {
        FanOut.limit(12).withWindow(12).withRetry(AFTER_TEN_MINUTES).on(Members.ofSlots(4, "a"))
                .collect(numbers(60), RetrySlotsTest::failEveryFifthOnce, Collectors.counting());

        assertThat(beforeFirstRetry()).hasSize(12);
    }

    @VirtualTimeTest
    void results_that_the_retry_policy_rejects_do_not_count_as_successes() throws Exception {
        CALLS.withRetry(AFTER_TEN_MINUTES.onResult(_ -> true).returningLastResult()).on(Members.ofSlots(4, "a"))
                .map(numbers(8), number -> Journal.work(ofMillis(1_000 + number)));

        assertThat(beforeFirstRetry()).hasSize(4);
    }

    @VirtualTimeTest(schedules = 10)
    void a_task_that_fails_quickly_on_one_member_does_not_waste_its_retries_on_that_member() throws Exception {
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
    void only_the_last_retry_waits_for_a_busy_member_that_the_task_has_not_tried(int retries, int finishedAt) throws Exception {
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

    /** With the last two seeds, one of the tasks that depend on the failed task also lends its slot during its backoff. */
    @ParameterizedTest
    @ValueSource(longs = {1, 0xdc41e999748ab79L, 0xe7e652365f55a061L})
    void a_task_that_lent_its_slot_is_retried_even_while_dependent_tasks_keep_failing(long seed) throws Exception {
        List<Outcome<Integer>> outcomes = VirtualTime.withSeed(seed).call(() -> CALLS.withRetry(Retry.times(3).backoff(ofSeconds(5)))
                .on(Members.ofSlots(4, "a", "b"))
                .outcomes(numbers(200), RetrySlotsTest::failUntilParentIsRetried));

        assertThat(Outcomes.failures(outcomes)).isEmpty();
    }
}

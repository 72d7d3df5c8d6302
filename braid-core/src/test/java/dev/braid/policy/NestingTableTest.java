package dev.braid.policy;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lists how each pair of policy options interacts, outer option first, together with a check that verifies the interaction.
 * {@link #FROM_OUTSIDE_IN} gives the order in which the options nest.
 */
class NestingTableTest {

    /**
     * The effect of nesting the option {@code inner} inside the option {@code outer}.
     *
     * @param check verifies the effect
     */
    record Row(String outer, String inner, String effect, Simulation.Body check) {

        String pair() {
            return outer + " around " + inner;
        }

        @Override
        public String toString() {
            return pair() + ": " + effect;
        }
    }

    private static final List<String> FROM_OUTSIDE_IN = List.of(
            "deadline", "partial", "tolerance", "limit", "limit per key", "retry", "hedge", "permits", "rate", "timeout");

    private static final List<Row> TABLE = List.of(
            new Row("deadline", "partial", "tasks that the deadline ends are returned as outcomes; any other cancel is thrown",
                    CallNestingChecks::the_call_returns_outcomes_at_the_deadline_but_throws_on_any_other_cancellation),
            new Row("deadline", "tolerance", "the deadline is no failure, so no tolerance covers it",
                    CallNestingChecks::a_missed_deadline_is_never_tolerated),
            new Row("deadline", "limit", "a task that waits for a slot never begins",
                    CallNestingChecks::a_task_still_waiting_for_a_slot_at_the_deadline_never_starts),
            new Row("deadline", "limit per key", "a task that is set aside never begins, whatever the input (P3)",
                    CallNestingChecks::a_task_still_deferred_at_the_deadline_never_starts),
            new Row("deadline", "retry", "a backoff that would outlast the deadline is not begun: the task fails at once",
                    AttemptNestingChecks::no_backoff_outlasts_the_deadline),
            new Row("deadline", "hedge", "both attempts are cancelled and joined",
                    AttemptNestingChecks::both_attempts_are_cancelled_at_the_deadline),
            new Row("deadline", "permits", "the wait ends, and no permit is taken",
                    AttemptNestingChecks::no_wait_for_permits_outlasts_the_deadline),
            new Row("deadline", "rate", "the wait ends, and no turn is used up",
                    AttemptNestingChecks::no_wait_for_a_token_outlasts_the_deadline),
            new Row("deadline", "timeout", "the sooner one ends the attempt; if both pass together, it is the deadline",
                    AttemptNestingChecks::the_earlier_of_the_deadline_and_the_timeout_cancels_the_attempt),
            new Row("partial", "tolerance", "a task that the deadline ends has not failed; one failure too many is thrown at once",
                    CallNestingChecks::a_task_cancelled_by_the_deadline_does_not_count_as_a_failure),
            new Row("partial", "limit", "a task without a slot is Cancelled, after 0 attempts",
                    CallNestingChecks::a_task_that_never_gets_a_slot_is_cancelled_after_0_attempts),
            new Row("partial", "limit per key", "a task that was set aside is Cancelled, after 0 attempts",
                    CallNestingChecks::a_deferred_task_is_cancelled_after_0_attempts),
            new Row("partial", "retry", "an attempt that the deadline ends is Cancelled, with its number; "
                    + "a task whose backoff would outlast the deadline has failed",
                    CallNestingChecks::the_deadline_cancels_an_attempt_but_a_task_with_no_time_for_its_backoff_fails),
            new Row("partial", "hedge", "both attempts are ended, and are one Cancelled",
                    CallNestingChecks::two_cancelled_attempts_yield_one_outcome),
            new Row("partial", "permits", "a task that waits for permits is Cancelled, in its first attempt, and has taken none",
                    CallNestingChecks::a_task_waiting_for_permits_is_cancelled_without_acquiring_any),
            new Row("partial", "rate", "a task that waits for its turn is Cancelled, in its first attempt, and has used none up",
                    CallNestingChecks::a_task_waiting_for_a_token_is_cancelled_without_consuming_it),
            new Row("partial", "timeout", "a task that exceeded its timeout before is a Failure; "
                    + "if both pass together, it is Cancelled",
                    CallNestingChecks::a_timeout_before_the_deadline_is_a_failure),
            new Row("tolerance", "limit", "a tolerated failure makes room for the next task",
                    CallNestingChecks::a_tolerated_failure_frees_its_slot),
            new Row("tolerance", "limit per key", "a tolerated failure makes room for the next task of its key; "
                    + "a key function that throws fails its task",
                    CallNestingChecks::a_tolerated_failure_frees_the_slot_of_its_key),
            new Row("tolerance", "retry", "a task has failed after its last attempt, and counts once",
                    CallNestingChecks::only_the_failure_of_the_last_attempt_counts),
            new Row("tolerance", "hedge", "two attempts that fail count once",
                    CallNestingChecks::two_failed_attempts_of_a_hedged_task_count_once),
            new Row("tolerance", "permits", "a tolerated failure gives its permits back",
                    CallNestingChecks::a_tolerated_failure_releases_its_permits),
            new Row("tolerance", "rate", "a tolerated failure has used its turn up",
                    CallNestingChecks::a_tolerated_failure_still_consumes_its_token),
            new Row("tolerance", "timeout", "a task that exceeds its timeout counts",
                    CallNestingChecks::a_task_that_exceeds_its_timeout_counts_as_a_failure),
            new Row("limit", "limit per key", "both hold; a task that is set aside takes no slot",
                    SlotNestingChecks::a_deferred_task_takes_no_slot),
            new Row("limit", "retry", "the slot is kept during the backoff",
                    SlotNestingChecks::the_slot_is_kept_during_the_backoff),
            new Row("limit", "hedge", "the second attempt takes no slot",
                    SlotNestingChecks::the_second_attempt_takes_no_slot),
            new Row("limit", "permits", "the slot is kept while waiting for permits",
                    SlotNestingChecks::the_slot_is_kept_while_waiting_for_permits),
            new Row("limit", "rate", "the slot is kept while waiting for a turn",
                    SlotNestingChecks::the_slot_is_kept_while_waiting_for_a_token),
            new Row("limit", "timeout", "waiting for a slot does not count; it is kept until the task has ended, however late",
                    SlotNestingChecks::the_timeout_excludes_the_wait_for_a_slot_and_does_not_free_the_slot),
            new Row("limit per key", "retry", "the key's slot is kept during the backoff; tasks of other keys pass",
                    SlotNestingChecks::the_per_key_slot_is_kept_during_the_backoff),
            new Row("limit per key", "hedge", "the second attempt takes no slot of the key",
                    SlotNestingChecks::the_second_attempt_takes_no_per_key_slot),
            new Row("limit per key", "permits", "the key's slot is kept while waiting for permits",
                    SlotNestingChecks::the_per_key_slot_is_kept_while_waiting_for_permits),
            new Row("limit per key", "rate", "the key's slot is kept while waiting for a turn",
                    SlotNestingChecks::the_per_key_slot_is_kept_while_waiting_for_a_token),
            new Row("limit per key", "timeout", "being set aside does not count; "
                    + "the key's slot is kept until the task has ended, however late",
                    SlotNestingChecks::the_timeout_excludes_the_wait_for_a_per_key_slot_and_does_not_free_the_slot),
            new Row("retry", "hedge", "each attempt is hedged anew; it has failed when both have",
                    AttemptNestingChecks::each_attempt_is_hedged_separately),
            new Row("retry", "permits", "a backoff holds no permit",
                    AttemptNestingChecks::no_permit_is_held_during_a_backoff),
            new Row("retry", "rate", "each attempt takes a turn",
                    AttemptNestingChecks::each_attempt_consumes_a_token),
            new Row("retry", "timeout", "each attempt has the whole timeout, and one that exceeds it is tried again",
                    AttemptNestingChecks::each_attempt_gets_the_full_timeout),
            new Row("hedge", "permits", "the second attempt takes permits of its own",
                    AttemptNestingChecks::the_second_attempt_takes_its_own_permits),
            new Row("hedge", "rate", "the second attempt takes a turn of its own",
                    AttemptNestingChecks::the_second_attempt_consumes_its_own_token),
            new Row("hedge", "timeout", "the second attempt has a timeout of its own, from its own beginning",
                    AttemptNestingChecks::the_second_attempt_has_its_own_timeout),
            new Row("permits", "rate", "an attempt that waits for its turn yields its permits",
                    AttemptNestingChecks::an_attempt_releases_its_permits_while_it_waits_for_a_token),
            new Row("permits", "timeout", "waiting for permits does not count; they are held until the attempt has ended, however late",
                    AttemptNestingChecks::the_timeout_excludes_the_wait_for_permits_and_does_not_release_them),
            new Row("rate", "timeout", "waiting for a turn does not count",
                    AttemptNestingChecks::waiting_for_a_token_does_not_count_toward_the_timeout));

    static List<Row> table() {
        return TABLE;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("table")
    void each_pair_of_options_interacts_as_the_table_describes(Row row) {
        Simulation.inManySchedules(row.check());
    }

    @Test
    void the_table_lists_each_pair_of_options_once() {
        List<String> pairs = new ArrayList<>();
        for (int outer = 0; outer < FROM_OUTSIDE_IN.size(); outer++) {
            for (String inner : FROM_OUTSIDE_IN.subList(outer + 1, FROM_OUTSIDE_IN.size())) {
                pairs.add(FROM_OUTSIDE_IN.get(outer) + " around " + inner);
            }
        }

        assertThat(TABLE).extracting(Row::pair).containsExactlyElementsOf(pairs);
    }

    @Test
    void the_order_in_which_options_are_set_does_not_matter() {
        Permits permits = Permits.of(2);
        Rate rate = Rate.of(1, ofSeconds(5));

        FanOut one = FanOut.limit(1).withTaskTimeout(ofSeconds(1)).withRate(rate).withPermits(permits);
        FanOut other = FanOut.limit(1).withPermits(permits).withRate(rate).withTaskTimeout(ofSeconds(1));

        assertThat(one).isEqualTo(other);
    }
}

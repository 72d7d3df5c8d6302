package dev.braid.scope;

import static dev.braid.scope.PartPolicyTest.after;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Parts;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A part's task timeout and hedge delay stand still while it waits for another part. */
class PartWaitsTest {

    private static final FanOut PLAIN = FanOut.unlimited();
    private static final FanOut TIMED = PLAIN.withTaskTimeout(ofSeconds(4));

    /** Which policy has the options of the waiting part. */
    enum Owner { PAGE, PART }

    @ParameterizedTest
    @EnumSource
    void waiting_for_another_part_does_not_count_against_the_task_timeout(Owner owner) {
        inManySchedules(_ -> assertThat(dependent(owner, TIMED, user -> user.get() + after(3).call()).getOrThrow()).isEqualTo("103"));
    }

    @ParameterizedTest
    @EnumSource
    void the_time_before_and_after_a_wait_adds_up(Owner owner) {
        inManySchedules(simulation -> {
            Outcome<String> outcome = dependent(owner, TIMED, user -> {
                sleep(3);
                return user.get() + after(3).call();
            });

            assertThat(((Outcome.Failure<String>) outcome).exception()).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.seconds()).isEqualTo(11);
        });
    }

    @ParameterizedTest
    @EnumSource
    void P9_contexts_and_actions_from_before_a_wait_get_the_postponed_timeout(Owner owner) {
        inManySchedules(simulation -> {
            dependent(owner, TIMED, user -> {
                sleep(1);
                Context derived = Context.current().withTimeout(ofSeconds(60)).withCancel();
                derived.onCancel(_ -> simulation.note("cancelled"));
                return PLAIN.withTimeout(ofSeconds(60)).call(() -> {
                    user.get();
                    simulation.note(List.of(derived.remaining().orElseThrow(), Context.current().remaining().orElseThrow()));
                    return after(9).call();
                });
            });
            sleep(1); // the action runs on a callback thread

            assertThat(simulation.notes()).containsExactly("[PT3S, PT3S] at 10", "cancelled at 13");
        });
    }

    @ParameterizedTest
    @EnumSource
    void P9_deadlines_still_apply_during_a_wait(Owner owner) {
        inManySchedules(simulation -> {
            dependent(owner, TIMED, user -> {
                assertThatThrownBy(() -> PLAIN.withTimeout(ofSeconds(6)).call(user::get)).isInstanceOf(DeadlineExceededException.class);
                simulation.note("gave up");
                return "";
            });
            assertThat(simulation.notes()).containsExactly("gave up at 6");
        });
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> Context.current().withTimeout(ofSeconds(7)).call(() -> dependent(owner, TIMED, Parts.Required::get)))
                    .isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(7);
        });
    }

    @ParameterizedTest
    @EnumSource
    void the_hedge_delay_excludes_the_wait(Owner owner) {
        inManySchedules(simulation -> {
            dependent(owner, TIMED.withHedge(ofSeconds(2)), user -> {
                simulation.note("attempt");
                sleep(1);
                return user.get() + after(2).call();
            });

            assertThat(simulation.notes()).containsExactly("attempt at 0", "attempt at 11");
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_retry_can_wait_too(Owner owner) {
        inManySchedules(simulation -> {
            Outcome<String> outcome =
                    dependent(owner, TIMED.withRetry(Retry.times(1)), user -> simulation.seconds() == 0 ? after(9).call() : user.get());

            assertThat(outcome).isEqualTo(new Outcome.Success<>("10", 2));
        });
    }

    @Test
    void waiting_for_the_parts_of_a_nested_call_counts() {
        inManySchedules(_ -> assertThatThrownBy(
                        () -> TIMED.parts(page -> page.required("outer", () -> PLAIN.parts(inner -> inner.required("a", after(9)).get()))))
                .isInstanceOf(TaskTimeoutException.class));
    }

    @Test
    void P4_parts_that_wait_for_each_other_fail_at_once() {
        inManySchedules(_ -> assertThatThrownBy(() -> cycle(Parts.Required::get))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("deadlock", "part (a)", "part (b)"));
    }

    @Test
    void P4_a_cycle_through_nested_calls_times_out() {
        inManySchedules(_ -> assertThatThrownBy(() -> cycle(other -> PLAIN.call(other::get))).isInstanceOf(TaskTimeoutException.class));
    }

    @Test
    void a_cycle_that_a_race_resolves_is_not_a_deadlock() {
        inManySchedules(_ -> assertThat(cycle(other -> PLAIN.race(other::get, after(1)))).isEqualTo("1"));
    }

    @Test
    void P4_a_part_that_waits_for_a_part_without_a_slot_fails_at_once() {
        inManySchedules(_ -> assertThatThrownBy(
                        () -> TIMED.withLimit(1).parts(page -> page.required("a", () -> page.required("b", after(1)).get())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("concurrency limit"));
    }

    @Test
    void P4_a_part_times_out_if_the_slot_that_it_waits_for_is_queued_for_its_permit() {
        inManySchedules(_ -> assertThatThrownBy(() -> TIMED.withLimit(2).withPermits(Permits.of(1)).parts(page -> {
                    page.required("a", () -> after(2).call() + page.required("c", after(1)).get());
                    sleep(1);
                    return page.required("b", after(1));
                }))
                .isInstanceOf(TaskTimeoutException.class));
    }

    /** Runs a part that may wait for another one, which takes 10 s. */
    private static Outcome<String> dependent(Owner owner, FanOut policy, TaskFunction<Parts.Required<String>, String, Exception> recs)
            throws InterruptedException {
        FanOut patient = PLAIN.withTaskTimeout(ofSeconds(60)).withHedge(ofSeconds(60));
        return (owner == Owner.PAGE ? policy : PLAIN).parts(page -> {
            var user = page.required("user", patient, after(10));
            return owner == Owner.PAGE
                    ? page.<String>optional("recs", () -> recs.apply(user)).outcome()
                    : page.<String>optional("recs", policy, () -> recs.apply(user)).outcome();
        });
    }

    private static String cycle(TaskFunction<Parts.Required<String>, String, RuntimeException> wait) throws InterruptedException {
        List<Parts.Required<String>> parts = new ArrayList<>();
        return TIMED.parts(page -> {
            for (String name : List.of("a", "b")) {
                int other = 1 - parts.size();
                parts.add(page.required(name, () -> {
                    sleep(1);
                    return wait.apply(parts.get(other));
                }));
            }
            return parts.getFirst().get();
        });
    }
}

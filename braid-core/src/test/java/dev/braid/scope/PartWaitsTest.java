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
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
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

    /** How an optional part gives up its wait after 6 s. */
    enum Limit { TIMEOUT, DEADLINE, TASK_TIMEOUT, TASK_TIMEOUT_AROUND_NESTED_CALL, CONTEXT, NESTED_CALL }

    @ParameterizedTest
    @EnumSource
    void a_part_that_will_give_up_its_slot_is_not_in_a_deadlock(Limit limit) {
        for (int adsDelay : List.of(1, 3)) { // the ads wait before or after the cart does
            inManySchedules(_ -> {
                var user = new AtomicReference<Parts.Required<String>>();

                String answer = PLAIN.withLimit(2).withTimeout(ofSeconds(60)).parts(page -> {
                    var ads = givingUp(page, limit, adsDelay, () -> user.get().get());
                    var cart = page.required("cart", () -> after(2).call() + user.get().get());
                    user.set(page.required("user", () -> " for Ada"));
                    return cart.get() + ads.or(", no ads");
                });

                assertThat(answer).isEqualTo("2 for Ada, no ads");
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_cycle_with_a_part_that_will_give_up_is_not_a_deadlock(Limit limit) {
        for (int adsDelay : List.of(1, 3)) {
            inManySchedules(_ -> {
                var cart = new AtomicReference<Parts.Required<String>>();

                String answer = PLAIN.parts(page -> {
                    var ads = givingUp(page, limit, adsDelay, () -> cart.get().get());
                    cart.set(page.required("cart", () -> after(2).call() + ads.or(", no ads")));
                    return cart.get().get();
                });

                assertThat(answer).isEqualTo("2, no ads");
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMEOUT", "TASK_TIMEOUT"})
    void a_required_part_does_not_time_out_while_an_optional_part_breaks_a_deadlock(Limit limit) {
        inManySchedules(_ -> {
            var cart = new AtomicReference<Parts.Required<String>>();

            String answer = TIMED.parts(page -> {
                var ads = givingUp(page, limit, 1, () -> cart.get().get());
                cart.set(page.required("cart", () -> after(2).call() + ads.or(", no ads")));
                return cart.get().get();
            });

            assertThat(answer).isEqualTo("2, no ads");
        });
    }

    @Test
    void an_optional_part_that_only_waits_for_a_cycle_keeps_its_task_timeout_paused() {
        inManySchedules(_ -> {
            var cart = new AtomicReference<Parts.Required<String>>();

            String answer = PLAIN.parts(page -> {
                var ads = givingUp(page, Limit.TASK_TIMEOUT, 1, () -> cart.get().get());
                cart.set(page.required("cart", () -> after(2).call() + ads.or(", no ads")));
                return page.optional("total", TIMED, cart.get()::get).or("no total");
            });

            assertThat(answer).isEqualTo("2, no ads");
        });
    }

    @Test
    void P4_a_deadlock_is_reported_if_only_the_deadline_of_the_whole_call_would_break_it() {
        inManySchedules(_ -> assertThatThrownBy(() -> PLAIN.withLimit(1).withTimeout(ofSeconds(60)).parts(
                        page -> page.required("a", PLAIN.withTimeout(ofSeconds(90)), () -> page.required("b", after(1)).get())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("concurrency limit"));
    }

    @Test
    void P4_a_deadline_outside_of_a_cycle_does_not_hide_the_deadlock() {
        inManySchedules(_ -> assertThatThrownBy(() -> PLAIN.parts(page -> {
                    var b = new AtomicReference<Parts.Required<String>>();
                    var a = page.required("a", () -> after(2).call() + b.get().get());
                    b.set(page.required("b", a::get));
                    return givingUp(page, Limit.TIMEOUT, 1, a::get).or("");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("part (a)", "part (b)"));
    }

    private static Parts.Optional<String> givingUp(Parts page, Limit limit, int delay, TaskCallable<String, RuntimeException> wait) {
        Duration patience = ofSeconds(6);
        FanOut policy = switch (limit) {
            case TIMEOUT -> PLAIN.withTimeout(patience);
            case DEADLINE -> PLAIN.withDeadline(Context.current().withTimeout(patience).deadline().orElseThrow());
            case TASK_TIMEOUT, TASK_TIMEOUT_AROUND_NESTED_CALL -> PLAIN.withTaskTimeout(patience);
            case CONTEXT, NESTED_CALL -> PLAIN;
        };
        return page.optional("ads", policy, () -> {
            sleep(delay);
            return switch (limit) {
                case TIMEOUT, DEADLINE, TASK_TIMEOUT -> wait.call();
                case TASK_TIMEOUT_AROUND_NESTED_CALL -> PLAIN.call(wait);
                case CONTEXT -> Context.current().withTimeout(patience).call(wait);
                case NESTED_CALL -> PLAIN.withTimeout(patience).call(wait);
            };
        });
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

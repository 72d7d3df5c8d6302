package dev.braid.policy;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;

/**
 * Checks used by {@link NestingTableTest}. They cover the options that apply to the whole call: the deadline, partial outcomes and failure
 * tolerance.
 */
final class CallNestingChecks {

    private static final FanOut ANY = FanOut.unlimited();

    /** A policy that times out after ten seconds and then returns partial outcomes. */
    private static final FanOut PARTIAL = ANY.withTimeout(ofSeconds(10)).withPartialOnDeadline();

    /** Returns a function that records its argument and then sleeps for that many seconds. */
    private static TaskFunction<Integer, Integer, RuntimeException> sleeping(Simulation simulation) {
        return task -> {
            simulation.note(task);
            sleep(task);
            return task;
        };
    }

    private static <R> void assertCancelled(Outcome<R> outcome, int attempts) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Cancelled.class, cancelled -> {
            assertThat(cancelled.cause()).isInstanceOf(DeadlineExceededException.class);
            assertThat(cancelled.attempts()).isEqualTo(attempts);
        });
    }

    // Options nested inside the deadline

    static void the_call_returns_outcomes_at_the_deadline_but_throws_on_any_other_cancellation(Simulation simulation) throws Exception {
        List<Outcome<Integer>> outcomes = PARTIAL.outcomes(List.of(1, 20), sleeping(simulation));

        assertThat(outcomes.getFirst()).isEqualTo(new Outcome.Success<>(1));
        assertCancelled(outcomes.getLast(), 1);
        assertThat(simulation.seconds()).isEqualTo(10);

        CancellableContext context = Context.current().withCancel();
        simulation.runConcurrently(() -> {
            sleep(5);
            context.cancel();
        });
        assertThatThrownBy(() -> context.run(() -> PARTIAL.outcomes(List.of(1, 20), sleeping(simulation))))
                .isInstanceOf(CancelledException.class);
        assertThat(simulation.seconds()).isEqualTo(15);
    }

    static void a_missed_deadline_is_never_tolerated(Simulation simulation) {
        assertThatThrownBy(() -> ANY.withTimeout(ofSeconds(10)).toleratingAll().map(List.of(1, 20), sleeping(simulation)))
                .isInstanceOf(DeadlineExceededException.class);
    }

    static void a_task_still_waiting_for_a_slot_at_the_deadline_never_starts(Simulation simulation) {
        assertThatThrownBy(() -> FanOut.limit(1).withTimeout(ofSeconds(10)).map(List.of(20, 1), sleeping(simulation)))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.notes()).containsExactly("20 at 0");
    }

    static void a_task_still_deferred_at_the_deadline_never_starts(Simulation simulation) {
        FanOut policy = ANY.withTimeout(ofSeconds(10)).withLimitPer(Integer::signum, 1);

        assertThatThrownBy(() -> policy.map(List.of(20, 1), sleeping(simulation))).isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.notes()).containsExactly("20 at 0");

        assertThatThrownBy(() -> policy.forEach(List.of(30, 2).iterator(), task -> {
                    simulation.note(task + (Context.current().isCancelled() ? " cancelled" : ""));
                    sleep(task);
                }))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.notes()).containsExactly("20 at 0", "30 at 10");
    }

    // Options nested inside partial outcomes

    static void a_task_cancelled_by_the_deadline_does_not_count_as_a_failure(Simulation simulation) throws Exception {
        FanOut none = PARTIAL.tolerating(0);

        List<Outcome<Integer>> outcomes = none.outcomes(List.of(1, 20), sleeping(simulation));

        assertThat(outcomes.getFirst()).isEqualTo(new Outcome.Success<>(1));
        assertCancelled(outcomes.getLast(), 1);
        assertThatThrownBy(() -> none.outcomes(List.of(1, 20), task -> {
                    if (task == 1) {
                        throw new IOException("no");
                    }
                    sleep(task);
                    return task;
                }))
                .isInstanceOf(IOException.class);
        assertThat(simulation.seconds()).isEqualTo(10); // no more time has passed, so the second call failed immediately
    }

    static void a_task_that_never_gets_a_slot_is_cancelled_after_0_attempts(Simulation simulation) throws Exception {
        List<Outcome<Integer>> outcomes = PARTIAL.withLimit(1).outcomes(List.of(20, 1), sleeping(simulation));

        assertCancelled(outcomes.getFirst(), 1);
        assertCancelled(outcomes.getLast(), 0);
        assertThat(simulation.notes()).containsExactly("20 at 0");
    }

    static void a_deferred_task_is_cancelled_after_0_attempts(Simulation simulation) throws Exception {
        List<Outcome<Integer>> outcomes =
                PARTIAL.withLimitPer(Integer::signum, 1).outcomes(List.of(20, 1), sleeping(simulation));

        assertCancelled(outcomes.getFirst(), 1);
        assertCancelled(outcomes.getLast(), 0);
        assertThat(simulation.notes()).containsExactly("20 at 0");

        List<Outcome<Integer>> taken =
                PARTIAL.withLimitPer(Integer::signum, 1).outcomes(List.of(20, 1).iterator(), sleeping(simulation));
        assertCancelled(taken.getLast(), 0);
    }

    static void the_deadline_cancels_an_attempt_but_a_task_with_no_time_for_its_backoff_fails(Simulation simulation) throws Exception {
        FanOut policy = PARTIAL.withRetry(Retry.times(9).backoff(ofSeconds(4)));

        List<Outcome<String>> outcomes = policy.outcomes(List.of("sleeps", "fails"), task -> {
            simulation.note(task);
            if (task.equals("sleeps") && simulation.seconds() == 4) {
                sleep(20);
            }
            throw new IOException("no");
        });

        assertCancelled(outcomes.getFirst(), 2);
        assertThat(outcomes.getLast()).isInstanceOfSatisfying(Outcome.Failure.class, failure -> {
            assertThat(failure.exception()).isInstanceOf(IOException.class);
            assertThat(failure.attempts()).isEqualTo(3);
        });
        assertThat(simulation.notes()).containsExactly("fails at 0", "sleeps at 0", "fails at 4", "sleeps at 4", "fails at 8");
    }

    static void two_cancelled_attempts_yield_one_outcome(Simulation simulation) throws Exception {
        List<Outcome<Integer>> outcomes = PARTIAL.withHedge(ofSeconds(3)).outcomes(List.of(20), task -> {
            simulation.note("begun");
            try {
                sleep(task);
                return task;
            } finally {
                simulation.note("ended");
            }
        });

        assertThat(outcomes).singleElement().satisfies(outcome -> assertCancelled(outcome, 1));
        assertThat(simulation.notes()).containsExactly("begun at 0", "begun at 3", "ended at 10", "ended at 10");
    }

    static void a_task_waiting_for_permits_is_cancelled_without_acquiring_any(Simulation simulation) throws Exception {
        Permits permits = Permits.of(1);

        List<Outcome<Integer>> outcomes = PARTIAL.withPermits(permits).outcomes(List.of(1, 1), task -> {
            simulation.note("has one");
            sleep(20);
            return task;
        });

        assertThat(outcomes).hasSize(2).allSatisfy(outcome -> assertCancelled(outcome, 1));
        assertThat(simulation.notes()).containsExactly("has one at 0");
        assertThat(permits.available()).isEqualTo(1);
    }

    static void a_task_waiting_for_a_token_is_cancelled_without_consuming_it(Simulation simulation) throws Exception {
        Rate rate = Rate.of(1, ofSeconds(20));

        List<Outcome<Integer>> outcomes = PARTIAL.withRate(rate).outcomes(List.of(1, 1), task -> task);
        ANY.withRate(rate).forEach(List.of("next"), simulation::note);

        assertThat(outcomes.stream().filter(new Outcome.Success<>(1)::equals)).hasSize(1);
        assertThat(outcomes.stream().filter(Outcome.Cancelled.class::isInstance))
                .singleElement()
                .satisfies(outcome -> assertCancelled(outcome, 1));
        assertThat(simulation.notes()).containsExactly("next at 20");
    }

    /** With a limit of 1, the first task exceeds its timeout after 5 seconds; the deadline cancels the second task after 10 seconds. */
    static void a_timeout_before_the_deadline_is_a_failure(Simulation simulation) throws Exception {
        FanOut policy = PARTIAL.withLimit(1).withTaskTimeout(ofSeconds(5));

        List<Outcome<Integer>> outcomes = policy.outcomes(List.of(20, 20), sleeping(simulation));

        assertThat(outcomes.getFirst()).isInstanceOfSatisfying(Outcome.Failure.class, failure -> assertThat(failure.exception())
                .isInstanceOf(TaskTimeoutException.class));
        assertCancelled(outcomes.getLast(), 1);
        assertThat(simulation.notes()).containsExactly("20 at 0", "20 at 5");
    }

    // Options nested inside failure tolerance

    /** Sleeps for {@code abs(task)} seconds, and then fails if {@code task} is negative. */
    private static Integer failing(int task) throws IOException, InterruptedException {
        sleep(Math.abs(task));
        if (task < 0) {
            throw new IOException("task " + task);
        }
        return task;
    }

    static void a_tolerated_failure_frees_its_slot(Simulation simulation) throws Exception {
        FanOut.limit(1).tolerating(1).forEach(List.of(-2, 3), task -> {
            simulation.note(task);
            failing(task);
        });

        assertThat(simulation.notes()).containsExactly("-2 at 0", "3 at 2");
    }

    static void a_tolerated_failure_frees_the_slot_of_its_key(Simulation simulation) throws Exception {
        FanOut policy = ANY.tolerating(2).withLimitPer((Integer task) -> 10 / (task - 4), 1);

        policy.forEach(List.of(-6, 4, -6 + 20, 5), task -> { // the key function divides by zero for 4, which fails that task
            simulation.note(task);
            failing(task);
        });
        assertThat(simulation.notes()).containsExactly("-6 at 0", "14 at 0", "5 at 0");
        assertThatThrownBy(() -> policy.tolerating(0).forEach(List.of(4), simulation::note)).isInstanceOf(ArithmeticException.class);

        ANY.tolerating(1).withLimitPer((Integer task) -> "one", 1).forEach(List.of(-2, 3), task -> {
            simulation.note("same key " + task);
            failing(task);
        });
        assertThat(simulation.notes()).endsWith("same key -2 at 14", "same key 3 at 16");
    }

    static void only_the_failure_of_the_last_attempt_counts(Simulation simulation) throws Exception {
        FanOut policy = ANY.withRetry(Retry.times(2));

        policy.tolerating(1).forEach(List.of(-1, 1), task -> {
            simulation.note(task);
            failing(task);
        });
        assertThat(simulation.notes()).containsExactly("-1 at 0", "1 at 0", "-1 at 1", "-1 at 2");

        policy.tolerating(0).forEach(List.of(1), task -> {
            if (simulation.seconds() == 3) {
                failing(-1);
            }
        });
        assertThat(simulation.seconds()).isEqualTo(4);
    }

    static void two_failed_attempts_of_a_hedged_task_count_once(Simulation simulation) throws Exception {
        List<Integer> results = ANY.tolerating(1).withHedge(ofSeconds(1)).map(List.of(-2, 3), task -> {
            simulation.note(task);
            return failing(task);
        });

        assertThat(results).containsExactly(3);
        assertThat(simulation.notes()).containsExactly("-2 at 0", "3 at 0", "-2 at 1", "3 at 1");
    }

    static void a_tolerated_failure_releases_its_permits(Simulation simulation) throws Exception {
        Permits permits = Permits.of(2);

        ANY.tolerating(1).withPermits(permits.weighing(2)).forEach(List.of(-2, -2, 3), task -> {
            simulation.note("begun");
            if (simulation.seconds() < 2) {
                failing(-2);
            }
        });

        assertThat(simulation.notes()).containsExactly("begun at 0", "begun at 2", "begun at 2");
        assertThat(permits.available()).isEqualTo(2);
    }

    static void a_tolerated_failure_still_consumes_its_token(Simulation simulation) throws Exception {
        ANY.tolerating(1).withRate(Rate.of(1, ofSeconds(5))).forEach(List.of(1, 2), task -> {
            simulation.note("begun");
            if (simulation.seconds() == 0) {
                throw new IOException("no");
            }
        });

        assertThat(simulation.notes()).containsExactly("begun at 0", "begun at 5");
    }

    static void a_task_that_exceeds_its_timeout_counts_as_a_failure(Simulation simulation) throws Exception {
        FanOut policy = ANY.withTaskTimeout(ofSeconds(5));

        assertThat(policy.tolerating(1).map(List.of(20, 1), sleeping(simulation))).containsExactly(1);
        assertThat(simulation.seconds()).isEqualTo(5);
        assertThatThrownBy(() -> policy.tolerating(1).map(List.of(20, 1, 20), sleeping(simulation)))
                .isInstanceOf(TaskTimeoutException.class);
    }
}

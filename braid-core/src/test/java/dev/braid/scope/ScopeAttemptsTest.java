package dev.braid.scope;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskConsumer;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Per-attempt options and context propagation apply to every fork, including nested forks, and to {@code all} and {@code race}. */
class ScopeAttemptsTest {

    private static final FanOut ANY = FanOut.unlimited().withName("any");
    private static final ScopedValue<String> USER = ScopedValue.newInstance();
    private static final ThreadLocal<@Nullable String> LOCAL = new ThreadLocal<>();

    /** Forks a task for the first name, which in turn forks a task for the second name, and so on. */
    private static void forkEach(Scope<RuntimeException> scope, TaskConsumer<String, RuntimeException> body, List<String> names) {
        scope.forkRun(names.getFirst(), name -> {
            if (names.size() > 1) {
                forkEach(scope, body, names.subList(1, names.size()));
            }
            body.accept(name);
        });
    }

    // Permits

    @Test
    void P8_nested_forks_wait_for_permits() {
        Simulation.inManySchedules(simulation -> {
            Permits permits = Permits.of(2);

            ANY.withPermits(permits).scopeRun((Scope<RuntimeException> scope) -> forkEach(scope, name -> {
                simulation.note(name);
                sleep(10);
            }, List.of("a", "b", "c")));

            assertThat(simulation.notes()).containsExactly("a at 0", "b at 0", "c at 10");
            assertThat(permits.available()).isEqualTo(2);
        });
    }

    @Test
    void P8_a_nested_scope_is_rejected_if_its_enclosing_fork_holds_the_same_permits() {
        FanOut policy = ANY.withPermits(Permits.of(2).withName("database"));

        assertThatThrownBy(() -> policy.scopeRun(scope -> scope.forkRun(() -> policy.scopeRun(inner -> inner.forkRun(() -> {})))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("permits \"database\": 1 of 2 already held by an enclosing task");
    }

    @Test
    void P4_cancelling_the_scope_cancels_forks_waiting_for_permits_without_leaking_permits() {
        Simulation.inManySchedules(simulation -> {
            Permits permits = Permits.of(1);

            Fork<?> waiting = ANY.withPermits(permits).scope((Scope<RuntimeException> scope) -> {
                Fork<?> first = scope.forkRun(() -> sleep(20));
                Fork<?> second = scope.forkRun(() -> sleep(20));
                sleep(5);
                scope.cancel(new IOException("enough"));
                return first.state() == Fork.State.WAITING ? first : second;
            });

            assertThat(waiting.state()).isEqualTo(Fork.State.CANCELLED);
            assertThat(simulation.seconds()).isEqualTo(5);
            assertThat(permits.available()).isEqualTo(1);
        });
    }

    // Rate limits

    @Test
    void nested_forks_obey_the_rate_limit() {
        Simulation.inManySchedules(simulation -> {
            ANY.withRate(Rate.of(1, ofSeconds(5)))
                    .scopeRun((Scope<RuntimeException> scope) -> forkEach(scope, simulation::note, List.of("a", "b", "c")));

            assertThat(simulation.notes()).containsExactly("a at 0", "b at 5", "c at 10");
        });
    }

    // Hedging

    @Test
    void P1_a_slow_fork_is_hedged_and_the_losing_attempt_finishes_before_the_fork_completes() {
        Simulation.inManySchedules(simulation -> {
            Fork<Long> fork = ANY.withHedge(ofSeconds(3)).scope((Scope<RuntimeException> scope) -> scope.fork(() -> {
                long begunAt = simulation.seconds();
                try {
                    sleep(begunAt == 0 ? 100 : 4);
                    return begunAt;
                } finally {
                    simulation.note("begun at " + begunAt + ", ended");
                }
            }));

            assertThat(fork.get()).isEqualTo(3);
            assertThat(simulation.notes()).containsExactly("begun at 0, ended at 7", "begun at 3, ended at 7");
        });
    }

    @Test
    void both_attempts_of_a_hedged_fork_can_fork_more_tasks() {
        Simulation.inManySchedules(simulation -> {
            ANY.withHedge(ofSeconds(3)).scopeRun((Scope<RuntimeException> scope) -> scope.forkRun(() -> {
                scope.forkRun(() -> simulation.note("forked"));
                sleep(5);
            }));

            assertThat(simulation.notes()).containsExactly("forked at 0", "forked at 3");
        });
    }

    // Task timeouts

    @Test
    void P6_each_fork_has_its_own_task_timeout_and_fails_when_that_timeout_expires() {
        Simulation.inManySchedules(simulation -> {
            FanOut policy = ANY.withTaskTimeout(ofSeconds(5)).toleratingAll();

            List<Fork<?>> forks = policy.scope((Scope<RuntimeException> scope) -> {
                Fork<Fork<?>> outer = scope.fork(() -> {
                    sleep(4);
                    Fork<?> inner = scope.forkRun(() -> {
                        simulation.note("inner");
                        sleep(20);
                    });
                    return inner;
                });
                scope.join();
                return List.of(outer, outer.get());
            });

            assertThat(forks.getFirst().state()).isEqualTo(Fork.State.SUCCEEDED);
            assertThat(forks.getLast().cause()).get().isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.notes()).containsExactly("inner at 4");
            assertThat(simulation.seconds()).isEqualTo(9);
        });
    }

    // Observers

    @Test
    void observers_are_notified_of_the_retries_and_hedges_of_nested_forks() {
        Simulation.inManySchedules(simulation -> {
            var observer = new Observer() {
                @Override
                public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
                    simulation.note(task.name() + " retried after attempt " + attempt.attempts() + ", in " + backOff.toSeconds() + " s");
                }

                @Override
                public void taskHedged(Task task, Duration after) {
                    simulation.note(task.name() + " hedged after " + after.toSeconds() + " s");
                }

                @Override
                public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                    simulation.note(task.name() + " ended in attempt " + outcome.attempts());
                }
            };
            FanOut policy = ANY.withObserver(observer).withRetry(Retry.times(1).backoff(ofSeconds(10))).withHedge(ofSeconds(2));

            policy.scopeRun((Scope<IOException> scope) -> scope.forkRun(() -> scope.forkRun(() -> {
                if (simulation.seconds() == 0) {
                    throw new IOException("no");
                }
                sleep(3);
            })));

            assertThat(simulation.notes()).containsExactly(
                    "any/0 ended in attempt 1 at 0",
                    "any/1 retried after attempt 1, in 10 s at 0",
                    "any/1 hedged after 2 s at 12",
                    "any/1 ended in attempt 2 at 13");
        });
    }

    // Propagated values

    @Test
    void P11_each_attempt_of_a_fork_sees_the_values_that_were_bound_when_fork_was_called() {
        Simulation.inManySchedules(simulation -> {
            FanOut policy = ANY.withScopedValues(USER)
                    .withPropagator(Propagator.of(LOCAL))
                    .withRetry(Retry.times(1).backoff(ofSeconds(1)))
                    .withHedge(ofSeconds(5));

            LOCAL.set("block");
            ScopedValue.where(USER, "ada").call(() -> {
                policy.scopeRun((Scope<IOException> scope) -> scope.forkRun(() -> {
                    simulation.note(USER.get() + " " + LOCAL.get());
                    LOCAL.set("task");
                    ScopedValue.where(USER, "eve").run(() -> scope.forkRun(() -> {
                        simulation.note(USER.get() + " " + LOCAL.get());
                        if (simulation.seconds() == 0) {
                            throw new IOException("no");
                        }
                        sleep(6); // long enough for a hedge
                    }));
                }));
                return true;
            });

            assertThat(LOCAL.get()).isEqualTo("block");
            assertThat(simulation.notes())
                    .containsExactly("ada block at 0", "eve task at 0", "eve task at 1", "eve task at 6");
        });
    }

    // all and race

    @Test
    void FanOut_all_applies_the_policy() {
        Simulation.inManySchedules(simulation -> {
            Permits permits = Permits.of(1);
            FanOut policy = ANY.withRetry(Retry.times(1).backoff(ofSeconds(10)))
                    .withPermits(permits)
                    .withScopedValues(USER)
                    .withTaskTimeout(ofSeconds(3));

            String both = ScopedValue.where(USER, "ada").call(() -> policy.all(
                    () -> {
                        simulation.note("first " + permits.available());
                        sleep(simulation.seconds() < 10 ? 20 : 1);
                        return USER.get();
                    },
                    () -> {
                        simulation.note("second " + permits.available());
                        sleep(1);
                        return 2;
                    },
                    (user, number) -> user + number));

            assertThat(both).isEqualTo("ada2");
            assertThat(simulation.notes()).hasSize(3).allSatisfy(note -> assertThat(note).contains(" 0 at "));
            assertThat(simulation.notes().getLast()).isIn("first 0 at 13", "first 0 at 14"); // depends on which call got the permit first
        });
    }

    @Test
    void race_applies_the_policy() {
        Simulation.inManySchedules(simulation -> {
            FanOut policy = ANY.withRate(Rate.of(1, ofSeconds(2))).withRetry(Retry.times(5).backoff(ofSeconds(10)));

            String winner = policy.race(
                    () -> {
                        simulation.note("begun");
                        throw new IOException("never");
                    },
                    () -> {
                        simulation.note("begun");
                        if (simulation.seconds() < 12) {
                            throw new IOException("not yet");
                        }
                        return "second";
                    });

            assertThat(winner).isEqualTo("second");
            assertThat(simulation.notes()).startsWith("begun at 0", "begun at 2", "begun at 10", "begun at 12");
        });
    }

    @Test
    void P2_FanOut_all_fails_even_if_the_policy_tolerates_failures() {
        assertThatThrownBy(() -> ANY.toleratingAll().all(
                        () -> {
                            throw new IOException("no first");
                        },
                        () -> 2,
                        (first, second) -> second))
                .isInstanceOf(IOException.class)
                .hasMessage("no first");
    }

    @Test
    void race_returns_a_success_even_if_the_policy_tolerates_no_failures() throws Exception {
        assertThat(ANY.tolerating(0).<Integer, IOException, IOException>race(
                        () -> {
                            throw new IOException("no");
                        },
                        () -> 2))
                .isEqualTo(2);
    }
}

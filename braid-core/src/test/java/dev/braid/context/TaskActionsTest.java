package dev.braid.context;

import static dev.braid.support.Blocking.untilCancelled;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An {@code onCancel} action on a task's own context ends with the task, and one that is due runs exactly once. */
class TaskActionsTest {

    private static final FanOut TWO = FanOut.limit(2);

    static Stream<FanOut> policies() {
        return Stream.of(
                TWO,
                TWO.withRetry(Retry.times(1).on(IllegalStateException.class)),
                TWO.withTaskTimeout(ofHours(1)),
                TWO.withHedge(ofHours(1)),
                TWO.withPermits(Permits.of(2)),
                TWO.withRate(Rate.of(100, ofSeconds(1))));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void a_failure_runs_the_actions_of_running_tasks_but_not_of_finished_ones(FanOut policy) {
        Simulation.inManySchedules(_ -> {
            List<String> undone = new ArrayList<>();

            assertThatThrownBy(() -> policy.forEach(List.of("running", "finished", "also finished", "failing"), task -> {
                if (task.equals("failing")) {
                    sleep(1);
                    throw new IOException("disk full");
                }
                Context.current().onCancel(_ -> undone.add(task));
                sleep(task.equals("running") ? 60 : 1);
            })).hasMessage("disk full");

            assertThat(undone).containsExactly("running");
        });
    }

    @ParameterizedTest
    @MethodSource("policies")
    void the_winner_of_a_race_is_not_undone(FanOut policy) {
        Simulation.inManySchedules(_ -> {
            List<Integer> undone = new ArrayList<>();

            policy.firstSuccess(List.of(1, 60), seconds -> {
                Context.current().onCancel(_ -> undone.add(seconds));
                sleep(seconds);
                return seconds;
            });

            assertThat(undone).containsExactly(60);
        });
    }

    @Test
    void an_action_ends_with_its_task_even_if_another_thread_has_registered_it() {
        Simulation.inManySchedules(_ -> {
            List<Throwable> causes = new ArrayList<>();

            assertThatThrownBy(() -> FanOut.limit(1).forEach(List.of(1, 2), task -> {
                if (task == 2) {
                    throw new IOException("disk full");
                }
                Context own = Context.current();
                TWO.run(() -> own.onCancel(causes::add));
            })).hasMessage("disk full");

            assertThat(causes).isEmpty();
        });
    }

    @Test
    void actions_on_other_contexts_outlive_the_task_that_registered_them() {
        Simulation.inManySchedules(_ -> {
            List<String> ran = new ArrayList<>();

            TWO.scopeRun((Scope<Exception> scope) -> {
                Context ofScope = Context.current();
                scope.forkRun(() -> {
                    ofScope.onCancel(_ -> ran.add("scope"));
                    Context.current().withTimeout(ofHours(1)).onCancel(_ -> ran.add("derived"));
                    Context.current().onCancel(_ -> ran.add("own"));
                });
                scope.join();
                scope.cancel(new IllegalStateException("no longer needed"));
            });

            assertThat(ran).containsExactlyInAnyOrder("scope", "derived");
        });
    }

    @Test
    void an_action_of_the_input_lasts_as_long_as_the_run() {
        Simulation.inManySchedules(_ -> {
            List<Throwable> causes = new ArrayList<>();
            Stream<Integer> input = Stream.of(1, 2, 3).peek(element -> {
                if (element == 2) {
                    Context.current().onCancel(causes::add);
                }
            });

            Throwable thrown = catchThrowable(() -> FanOut.limit(1).forEach(input, task -> {
                if (task == 3) {
                    throw new IOException("disk full");
                }
            }));

            assertThat(causes).containsExactly(thrown);
        });
    }

    @Test
    void the_context_of_a_finished_task_still_shows_that_its_run_was_cancelled() {
        Simulation.inFewSchedules(_ -> {
            List<Context> contexts = new ArrayList<>();
            List<Context.Registration> registrations = new ArrayList<>();
            List<Throwable> causes = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> FanOut.limit(1).forEach(List.of(1, 2), task -> {
                if (task == 2) {
                    throw new IOException("disk full");
                }
                contexts.add(Context.current());
                registrations.add(Context.current().onCancel(causes::add));
            }));
            registrations.getFirst().close();

            assertThat(contexts.getFirst().cause()).containsSame(thrown);
            assertThat(causes).isEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("policies")
    void an_action_runs_once_even_if_the_interrupted_task_closes_its_registration_first(FanOut policy) {
        Simulation.inManySchedules(_ -> {
            List<Integer> killed = new ArrayList<>();

            assertThatThrownBy(() -> policy.withTimeout(ofSeconds(1)).forEach(List.of(1, 2), process -> {
                try (var _ = Context.current().onCancel(_ -> killed.add(process))) {
                    untilCancelled();
                }
            })).isInstanceOf(DeadlineExceededException.class);

            assertThat(killed).containsExactlyInAnyOrder(1, 2);
        });
    }

    @Test
    void closing_runs_an_action_that_is_queued_behind_a_slow_one_and_does_not_wait_for_that_one() {
        Simulation.inManySchedules(simulation -> {
            CancellableContext context = Context.current().withCancel();
            Context.Registration slow = context.onCancel(_ -> {
                simulation.sleepUninterruptibly(10);
                simulation.note("slow");
            });
            Context.Registration queued = context.onCancel(_ -> simulation.note("queued"));
            simulation.runConcurrently(context::cancel);
            sleep(1);

            slow.close();
            queued.close();
            simulation.note("closed");
            Simulation.awaitOthers();

            assertThat(simulation.notes()).containsExactly("closed at 1", "queued at 1", "slow at 10");
        });
    }
}

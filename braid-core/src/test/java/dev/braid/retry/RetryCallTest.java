package dev.braid.retry;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.FailureNote;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests {@code Retry.call} and {@code Retry.run}, which retry on the calling thread. */
class RetryCallTest {

    private static final Retry RETRY = Retry.times(3).backoff(ofSeconds(10));

    @Test
    void every_attempt_runs_on_the_calling_thread_with_its_locks() throws Exception {
        var lock = new ReentrantLock();
        List<Boolean> held = new ArrayList<>();

        lock.lock();
        try {
            Retry.times(2).run(() -> {
                held.add(lock.isHeldByCurrentThread());
                if (held.size() < 3) {
                    throw new IOException();
                }
            });
        } finally {
            lock.unlock();
        }

        assertThat(held).containsExactly(true, true, true);
    }

    @Test
    void a_call_makes_the_same_attempts_at_the_same_times_as_a_policy() {
        for (long seed = 0; seed < 500; seed++) {
            List<String> ofPolicy = history(seed, retry -> block -> FanOut.limit(1).withRetry(retry).call(block));

            assertThat(history(seed, retry -> retry::call)).as("seed %d", seed).isEqualTo(ofPolicy);
        }
    }

    @Test
    void a_block_without_a_result_is_not_tested_for_one() throws Exception {
        var attempts = new AtomicInteger();

        Retry.times(2).onResult(_ -> true).run(attempts::incrementAndGet);

        assertThat(attempts).hasValue(1);
    }

    @Test
    void a_call_gives_up_at_once_if_the_delay_would_outlast_the_deadline() {
        inFewSchedules(simulation -> {
            assertThatThrownBy(() -> Context.current().withTimeout(ofSeconds(15)).run(() -> RETRY.run(() -> fail(simulation))))
                    .isInstanceOf(IOException.class)
                    .hasStackTraceContaining("a wait of 10 s would outlast the deadline");

            assertThat(simulation.notes()).containsExactly("attempt at 0", "attempt at 10");
            assertThat(simulation.seconds()).isEqualTo(10);
        });
    }

    @Test
    void no_retry_follows_an_attempt_that_has_passed_the_deadline() {
        inFewSchedules(simulation -> {
            Throwable thrown = catchThrowable(() -> Context.current().withTimeout(ofSeconds(5)).run(() -> Retry.times(3).run(() -> {
                simulation.sleepUninterruptibly(6);
                fail(simulation);
            })));

            assertThat(thrown).isInstanceOf(DeadlineExceededException.class).hasSuppressedException(new IOException("down"));
            assertThat(simulation.notes()).containsExactly("attempt at 6");
        });
    }

    @Test
    void cancellation_aborts_the_backoff() {
        inManySchedules(simulation -> {
            CancellableContext session = Context.current().withCancel();
            simulation.runConcurrently(() -> {
                sleep(3);
                session.cancel();
            });

            assertThatThrownBy(() -> session.run(() -> RETRY.run(() -> fail(simulation))))
                    .isInstanceOf(CancelledException.class)
                    .hasSuppressedException(new IOException("down"));
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @Test
    void P3_no_attempt_starts_in_a_cancelled_context_except_in_a_shield() {
        inFewSchedules(simulation -> {
            CancellableContext session = Context.current().withCancel();
            session.cancel();

            session.run(() -> {
                assertThatThrownBy(() -> RETRY.run(() -> simulation.note("unshielded"))).isInstanceOf(CancelledException.class);
                assertThatThrownBy(() -> Context.shielded().run(() -> RETRY.run(() -> fail(simulation)))).isInstanceOf(IOException.class);
            });

            assertThat(simulation.notes()).containsExactly("attempt at 0", "attempt at 10", "attempt at 20", "attempt at 30");
        });
    }

    @Test
    void a_pending_interrupt_stops_the_retries_before_the_budget_or_a_listener_learns_of_one() {
        inFewSchedules(simulation -> {
            RetryBudget budget = RetryBudget.of(0, 5);
            Retry retry = Retry.times(3).within(budget).onRetry((_, _, _) -> simulation.note("listener"));

            assertThatThrownBy(() -> retry.run(() -> {
                Thread.currentThread().interrupt();
                fail(simulation);
            })).isInstanceOf(InterruptedException.class).hasSuppressedException(new IOException("down"));

            assertThat(simulation.notes()).containsExactly("attempt at 0");
            assertThat(budget.available()).isEqualTo(5);
        });
    }

    @Test
    void a_task_that_hides_its_interrupt_is_not_retried_after_its_timeout() {
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> FanOut.limit(1).withTaskTimeout(ofSeconds(1)).run(() -> Retry.times(3).run(() -> {
                simulation.note("attempt");
                throw new IOException(catchThrowable(() -> sleep(5)).toString());
            }))).isInstanceOf(TaskTimeoutException.class);

            assertThat(simulation.notes()).containsExactly("attempt at 0");
        });
    }

    @Test
    void a_drain_stops_a_batch_inside_the_block_which_is_then_not_retried() {
        inManySchedules(simulation -> {
            CancellableContext session = Context.current().withCancel();

            assertThatThrownBy(() -> session.run(() -> RETRY.run(() -> FanOut.limit(1).forEach(List.of(1, 2, 3), element -> {
                session.drain();
                sleep(1);
                simulation.note(element);
            })))).isInstanceOf(CancelledException.class);

            assertThat(simulation.notes()).containsExactly("1 at 1");
            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void a_drain_does_not_stop_the_retries() {
        inFewSchedules(simulation -> {
            CancellableContext session = Context.current().withCancel();
            session.drain();

            assertThatThrownBy(() -> session.run(() -> RETRY.run(() -> fail(simulation)))).isInstanceOf(IOException.class);

            assertThat(simulation.notes()).hasSize(4);
        });
    }

    private static void fail(Simulation simulation) throws IOException {
        simulation.note("attempt");
        throw new IOException("down");
    }

    /** Retries a random sequence of outcomes under a random rule, and returns what the caller and the callbacks see. */
    private static List<String> history(long seed, Function<Retry, TaskFunction<TaskCallable<String, Exception>, String, Exception>> form) {
        List<String> history = new ArrayList<>();
        withSchedule(1, simulation -> {
            var random = new Random(seed * 7_919);
            Retry retry = randomRule(random)
                    .onResult(result -> !history.add("tested " + result))
                    .onRetry((number, outcome, delay) -> history.add(number + ": " + outcome + ", " + delay));
            try {
                history.add(Context.current().withTimeout(ofSeconds(8)).call(() -> form.apply(retry).apply(() -> {
                    history.add("attempt at " + simulation.seconds());
                    return randomOutcome(random);
                })));
            } catch (Throwable thrown) {
                Stream.concat(Stream.of(thrown), Stream.of(thrown.getSuppressed()))
                        .filter(each -> !(each instanceof FailureNote)) // names the task that failed
                        .forEach(each -> history.add(each.toString()));
            }
        });
        return history;
    }

    private static Retry randomRule(Random random) {
        List<UnaryOperator<Retry>> options = List.of(
                retry -> retry.backoff(ofSeconds(1), 3),
                retry -> retry.on(IOException.class),
                retry -> retry.unless(IllegalStateException.class),
                retry -> retry.onResult("busy"::equals),
                retry -> retry.onResult(result -> Integer.parseInt(String.valueOf(result).substring(1)) > 0),
                retry -> retry.delayFrom(IOException.class, _ -> Optional.of(ofSeconds(3))),
                retry -> retry.within(RetryBudget.of(0, 2)),
                Retry::returningLastResult);
        Retry retry = Retry.times(random.nextInt(5));
        for (UnaryOperator<Retry> option : options) {
            retry = random.nextBoolean() ? option.apply(retry) : retry;
        }
        return retry;
    }

    private static String randomOutcome(Random random) throws Exception {
        return switch (random.nextInt(12)) {
            case 0 -> "v0";
            case 1, 2, 3 -> "busy";
            case 4 -> throw new IllegalStateException();
            case 5 -> throw new ExecutionException(new IOException());
            case 6 -> throw new CancellationException();
            case 7 -> throw new LinkageError();
            default -> throw new IOException();
        };
    }
}

package dev.braid.retry;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.Timer;
import dev.braid.support.AutoAdvancingHost;
import dev.braid.support.ManualHost;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how often a task is retried, which outcomes trigger a retry, and how long each retry is delayed. */
class RetryTest {

    private final AutoAdvancingHost host = new AutoAdvancingHost();
    private final AtomicInteger attempts = new AtomicInteger();

    /** Returns a function that fails the first {@code times} times and then returns the number of the attempt. */
    private TaskFunction<Integer, Integer, IOException> failing(int times) {
        return task -> {
            int attempt = attempts.incrementAndGet();
            if (attempt <= times) {
                throw new IOException("attempt " + attempt);
            }
            return attempt;
        };
    }

    private static FanOut with(Retry retry) {
        return FanOut.limit(1).withName("crawl").withRetry(retry);
    }

    @Test
    void a_task_is_retried_until_it_succeeds() throws Exception {
        assertThat(with(Retry.times(3)).map(List.of(1), failing(2))).containsExactly(3);
        assertThat(with(Retry.times(3)).outcomes(List.of(1), failing(5))).containsExactly(new Outcome.Success<>(6, 3));
    }

    @Test
    void P2_the_last_failure_is_thrown_with_the_earlier_ones_suppressed() {
        Throwable thrown = catchThrowable(() -> with(Retry.times(3)).map(List.of(1), failing(9)));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessage("attempt 4");
        assertThat(thrown.getSuppressed()).extracting(Throwable::getMessage).startsWith("attempt 1", "attempt 2", "attempt 3");
        assertThat(attempts).hasValue(4);
    }

    @Test
    void P2_at_most_sixteen_earlier_failures_are_suppressed() {
        Throwable thrown = catchThrowable(() -> with(Retry.times(100)).map(List.of(1), failing(200)));

        assertThat(thrown).hasMessage("attempt 101");
        assertThat(thrown.getSuppressed()).hasSize(16);
    }

    @Test
    void P2_an_exception_shared_by_all_attempts_is_rethrown_with_at_most_16_suppressed_exceptions() {
        var constant = new IOException("no");

        for (int call = 0; call < 20; call++) {
            assertThatThrownBy(() -> with(Retry.times(3)).map(List.of(1), task -> {
                        throw constant;
                    }))
                    .isSameAs(constant);
        }
        assertThat(constant.getSuppressed()).hasSizeLessThanOrEqualTo(16);
    }

    @Test
    void exponential_backoff_grows_by_its_factor_up_to_its_maximum() throws Exception {
        host.call(() -> with(Retry.times(5).backoff(ofMillis(50), 2.0, ofMillis(300))).map(List.of(1), failing(5)));

        assertThat(host.waits()).containsExactly(ofMillis(50), ofMillis(100), ofMillis(200), ofMillis(300), ofMillis(300));
    }

    @Test
    void a_backoff_of_zero_means_no_delay() throws Exception {
        Retry slow = Retry.times(3).backoff(ofSeconds(9)).jitter(0.5);
        Duration zero = Duration.ZERO;

        for (Retry retry : List.of(
                slow.backoff(zero), slow.backoff(zero, 2), slow.backoff(zero, 2, zero), slow.backoff(zero, 2, ofSeconds(1)))) {
            attempts.set(0);
            assertThat(host.call(() -> with(retry).map(List.of(1), failing(3)))).containsExactly(4);
            assertThat(retry).hasToString("3 retries, jitter 0.5");
        }
        assertThat(host.waits()).isEmpty();
    }

    @Test
    void fixed_backoff_is_constant() throws Exception {
        host.call(() -> with(Retry.times(3).backoff(ofMillis(50))).map(List.of(1), failing(3)));

        assertThat(host.waits()).containsExactly(ofMillis(50), ofMillis(50), ofMillis(50));
    }

    @Test
    void jitter_varies_the_delay_by_up_to_the_given_fraction() throws Exception {
        host.call(() -> with(Retry.times(200).backoff(ofMillis(100)).jitter(0.2)).map(List.of(1), failing(200)));

        assertThat(host.waits()).hasSize(200).allSatisfy(wait -> assertThat(wait).isBetween(ofMillis(80), ofMillis(120)));
        assertThat(host.waits()).anySatisfy(wait -> assertThat(wait).isLessThan(ofMillis(85)));
        assertThat(host.waits()).anySatisfy(wait -> assertThat(wait).isGreaterThan(ofMillis(115)));
    }

    @Test
    void a_decorrelated_delay_is_at_most_three_times_the_previous_delay() throws Exception {
        Duration first = ofMillis(50);
        Duration longest = ofSeconds(2);
        host.call(() -> with(Retry.times(200).decorrelated(first, longest)).map(List.of(1), failing(200)));

        Duration last = first;
        for (Duration wait : host.waits()) {
            assertThat(wait).isBetween(first, longest).isLessThanOrEqualTo(last.multipliedBy(3));
            last = wait;
        }
        assertThat(host.waits()).hasSize(200).anySatisfy(wait -> assertThat(wait).isGreaterThan(ofSeconds(1)));
    }

    @Test
    void random_delays_come_from_the_host_so_they_are_reproducible() throws Exception {
        var other = new AutoAdvancingHost();
        FanOut policy = with(Retry.times(9).decorrelated(ofMillis(50), ofSeconds(9)).jitter(0.5));

        host.call(() -> policy.map(List.of(1), failing(9)));
        attempts.set(0);
        other.call(() -> policy.map(List.of(1), failing(9)));

        assertThat(other.waits()).isEqualTo(host.waits());
    }

    @Test
    void huge_delays_do_not_overflow() throws Exception {
        Duration huge = ofSeconds(Long.MAX_VALUE);
        for (Retry retry : List.of(
                Retry.times(3).backoff(huge, 1e300).jitter(1),
                Retry.times(3).decorrelated(huge, huge),
                Retry.times(Integer.MAX_VALUE).backoff(ofMillis(1), Double.MAX_VALUE))) {
            var machine = new AutoAdvancingHost();
            attempts.set(0);

            assertThat(machine.call(() -> with(retry).map(List.of(1), failing(1)))).containsExactly(2);
            assertThat(machine.waits()).hasSize(1).allSatisfy(wait -> assertThat(wait).isPositive());
        }
    }

    // Requested delays

    /** An exception that specifies when to retry. */
    private static final class BusyException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final @Nullable Duration delay;

        BusyException(@Nullable Duration delay) {
            this.delay = delay;
        }

        Optional<Duration> delay() {
            return Optional.ofNullable(delay);
        }
    }

    /** Runs a task whose attempts throw or return the elements of {@code ends} in turn, and returns the delays between the attempts. */
    private List<Duration> pausesBetween(Retry retry, Object... ends) throws Exception {
        host.call(() -> with(retry).call(() -> {
            Object end = ends[attempts.getAndIncrement()];
            if (end instanceof Exception exception) {
                throw exception;
            }
            return end;
        }));
        return host.waits();
    }

    @Test
    void a_delay_requested_by_the_exception_or_the_result_overrides_the_backoff() throws Exception {
        Retry retry = Retry.times(9)
                .backoff(ofMillis(100), 2)
                .onResult(Duration.class::isInstance)
                .delayFrom(BusyException.class, BusyException::delay)
                .delayFrom(Duration.class, Optional::of);

        assertThat(pausesBetween(
                        retry, new BusyException(ofSeconds(7)), new IOException(), new BusyException(null), ofSeconds(3), "done"))
                .containsExactly(ofSeconds(7), ofMillis(200), ofMillis(400), ofSeconds(3));
    }

    @Test
    void the_first_delay_function_that_returns_a_value_wins() throws Exception {
        Retry retry = Retry.times(9)
                .delayFrom(IllegalStateException.class, _ -> Optional.empty())
                .delayFrom(RuntimeException.class, _ -> Optional.of(ofSeconds(1)))
                .delayFrom(Exception.class, _ -> Optional.of(ofSeconds(2)));

        assertThat(pausesBetween(retry, new IllegalStateException(), new IOException(), "done"))
                .containsExactly(ofSeconds(1), ofSeconds(2));
    }

    @Test
    void a_nonpositive_requested_delay_causes_an_immediate_retry_and_a_huge_delay_is_accepted() throws Exception {
        Retry retry = Retry.times(9).backoff(ofSeconds(1)).jitter(1).delayFrom(BusyException.class, BusyException::delay);

        assertThat(pausesBetween(
                        retry,
                        new BusyException(Duration.ZERO),
                        new BusyException(ofSeconds(-5)),
                        new BusyException(ofSeconds(Long.MIN_VALUE)),
                        "done"))
                .isEmpty();
        assertThat(new AutoAdvancingHost().call(() -> with(retry).call(() -> {
            if (attempts.getAndIncrement() == 4) {
                throw new BusyException(ofSeconds(Long.MAX_VALUE));
            }
            return "done";
        }))).isEqualTo("done");
    }

    @Test
    void jitter_never_makes_a_requested_delay_shorter() throws Exception {
        Retry retry = Retry.times(200).jitter(0.2).delayFrom(IOException.class, _ -> Optional.of(ofMillis(100)));

        host.call(() -> with(retry).map(List.of(1), failing(200)));

        assertThat(host.waits()).hasSize(200).allSatisfy(wait -> assertThat(wait).isBetween(ofMillis(100), ofMillis(120)));
        assertThat(host.waits()).anySatisfy(wait -> assertThat(wait).isGreaterThan(ofMillis(115)));
    }

    @Test
    void P9_a_task_fails_immediately_if_its_requested_delay_would_outlast_the_deadline() {
        Retry retry = Retry.times(9).delayFrom(IOException.class, _ -> Optional.of(ofSeconds(60)));

        Throwable thrown = catchThrowable(
                () -> new ManualHost().call(() -> with(retry).withTimeout(ofSeconds(5)).map(List.of(1), failing(9))));

        assertThat(thrown).hasMessage("attempt 1");
        assertThat(thrown.getSuppressed())
                .extracting(Throwable::getMessage)
                .contains("not retried after attempt 1: a wait of 60 s would outlast the deadline");
    }

    @Test
    void P2_an_exception_from_the_delay_function_fails_the_task_with_earlier_failures_suppressed() {
        Retry throwing = Retry.times(3).delayFrom(IOException.class, _ -> {
            throw new IllegalStateException("no idea");
        });

        assertThatThrownBy(() -> with(throwing).call(() -> failing(9).apply(1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no idea")
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).extracting(Throwable::getMessage).contains("attempt 1"));
        assertThat(attempts).hasValue(1);
    }

    @Test
    @SuppressWarnings("NullAway") // returns null on purpose
    void a_delay_function_that_returns_null_fails_with_a_clear_message() {
        Retry retry = Retry.times(3).delayFrom(IOException.class, _ -> null);

        assertThatThrownBy(() -> with(retry).call(() -> failing(9).apply(1)))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("the function passed to Retry.delayFrom returned null; return an empty Optional to use the backoff");
    }

    // What is retried

    @Test
    void onTimeout_retries_timeouts_and_can_be_combined_with_other_rules() throws Exception {
        Throwable timeout = Exceptions.taskTimeout("too slow", ofSeconds(1));

        assertThat(attemptsOf(Retry.times(3).onTimeout(), timeout)).isEqualTo(4);
        assertThat(attemptsOf(Retry.times(3).onTimeout(), new IOException())).isEqualTo(1);
        assertThat(attemptsOf(Retry.times(3).on(IOException.class).onTimeout(), timeout)).isEqualTo(4);
        assertThat(attemptsOf(Retry.times(3).onTimeout().on(IOException.class), new IOException())).isEqualTo(4);
        assertThat(attemptsOf(Retry.times(3).onTimeout().unless(TaskTimeoutException.class), timeout)).isEqualTo(1);
    }

    @Test
    void only_the_listed_exception_types_are_retried() throws Exception {
        Retry retry = Retry.times(3).on(IOException.class).on(IllegalStateException.class).unless(FileNotFoundException.class);

        assertThat(attemptsOf(retry, new IOException())).isEqualTo(4);
        assertThat(attemptsOf(retry, new IllegalStateException())).isEqualTo(4);
        assertThat(attemptsOf(retry, new FileNotFoundException())).isEqualTo(1);
        assertThat(attemptsOf(retry, new IllegalArgumentException())).isEqualTo(1);
        assertThat(attemptsOf(Retry.times(3).unless(IOException.class), new FileNotFoundException())).isEqualTo(1);
    }

    private static final class HttpFailure extends IOException {

        private static final long serialVersionUID = 1;

        private final int status;

        HttpFailure(int status) {
            this.status = status;
        }
    }

    @Test
    void P2_a_predicate_that_throws_does_not_hide_the_failure() {
        var failure = new IOException("HTTP 500");
        Retry broken = Retry.times(3).on(_ -> {
            throw new IllegalStateException("no rule");
        });

        assertThatThrownBy(() -> with(broken).run(() -> {
                    throw failure;
                }))
                .hasMessage("no rule")
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).contains(failure));
    }

    @Test
    void a_predicate_decides_which_exceptions_are_retried() throws Exception {
        Retry onServerError = Retry.times(3).on(thrown -> thrown instanceof HttpFailure http && http.status >= 500);

        assertThatThrownBy(() -> with(onServerError).map(List.of(500, 503, 404, 500).iterator(), status -> {
                    attempts.incrementAndGet();
                    throw new HttpFailure(status);
                }))
                .isInstanceOf(HttpFailure.class);
        assertThat(attempts).hasValue(4);
        assertThatThrownBy(() -> with(onServerError).run(() -> {
                    attempts.incrementAndGet();
                    throw new HttpFailure(404);
                }))
                .isInstanceOf(HttpFailure.class);
        assertThat(attempts).hasValue(5);
        assertThat(with(onServerError.on(FileNotFoundException.class)).call(() -> {
                    if (attempts.incrementAndGet() == 6) {
                        throw new FileNotFoundException();
                    }
                    return "found";
                }))
                .isEqualTo("found");
    }

    @Test
    void onCause_matches_an_exception_anywhere_in_the_cause_chain() throws Exception {
        Retry retry = Retry.times(1).onCause(IOException.class);
        var end = new IllegalStateException("a");
        var circle = new IllegalStateException("b", end);
        end.initCause(circle);

        assertThat(attemptsUntilFailure(retry, new UncheckedIOException(new IOException("reset")))).isEqualTo(2);
        assertThat(attemptsUntilFailure(retry, new IOException("reset"))).isEqualTo(2);
        assertThat(attemptsUntilFailure(retry, new IllegalStateException("no"))).isEqualTo(1);
        assertThat(attemptsUntilFailure(retry, circle)).isEqualTo(1);
    }

    @Test
    void unlessCause_matches_a_wrapped_exception() throws Exception {
        Retry retry = Retry.times(1).unlessCause(FileNotFoundException.class);

        assertThat(attemptsUntilFailure(retry, new UncheckedIOException(new FileNotFoundException("page")))).isEqualTo(1);
        assertThat(attemptsUntilFailure(retry, new UncheckedIOException(new IOException("reset")))).isEqualTo(2);
    }

    /** Returns the number of attempts made by a task that always throws {@code thrown}. */
    private static int attemptsUntilFailure(Retry retry, Exception thrown) throws InterruptedException {
        return with(retry)
                .outcomes(List.of(1), _ -> {
                    throw thrown;
                })
                .getFirst()
                .attempts();
    }

    @Test
    void an_Error_is_retried_only_if_its_type_is_listed() throws Exception {
        assertThat(attemptsOf(Retry.times(3), new StackOverflowError())).isEqualTo(1);
        assertThat(attemptsOf(Retry.times(3).on(StackOverflowError.class), new StackOverflowError())).isEqualTo(4);
    }

    @Test
    void P6_a_CancellationException_or_InterruptedException_is_never_retried() throws Exception {
        Retry all = Retry.times(3).on(Throwable.class);

        assertThat(attemptsOf(all, new CancellationException())).isEqualTo(1);
        assertThat(attemptsOf(all, new CancelledException("another was"))).isEqualTo(1);
        assertThat(attemptsOf(all, new InterruptedException("of its own"))).isEqualTo(1);
    }

    private int attemptsOf(Retry retry, Throwable failure) throws Exception {
        Outcome<Integer> outcome = with(retry)
                .<Integer, Integer>outcomes(List.of(1), task -> {
                    throw Exceptions.<RuntimeException>sneakyThrow(failure);
                })
                .getFirst();
        assertThat(outcome).isInstanceOf(Outcome.Failure.class);
        return outcome.attempts();
    }

    @Test
    void a_result_can_trigger_a_retry_and_returningLastResult_returns_the_last_one() throws Exception {
        Retry retry = Retry.times(3).onResult(result -> result == null || result.equals(2)).returningLastResult();

        TaskFunction<Integer, @Nullable Integer, RuntimeException> function = task -> {
            int attempt = attempts.incrementAndGet();
            return task == 2 ? Integer.valueOf(2) : attempt == 1 ? null : Integer.valueOf(attempt);
        };

        assertThat(with(retry).outcomes(List.of(1, 2), function)).containsExactly(new Outcome.Success<>(3, 3), new Outcome.Success<>(2, 4));
    }

    @Test
    void the_result_predicate_receives_values_rather_than_entries_when_the_input_is_a_map() throws Exception {
        Retry retry = Retry.times(3).onResult(Integer.valueOf(1)::equals);

        assertThat(with(retry).map(Map.of("key", 0), _ -> attempts.incrementAndGet())).containsExactly(Map.entry("key", 2));
    }

    @Test
    void P4_an_exception_from_the_result_predicate_fails_the_task() {
        Retry retry = Retry.times(3).onResult(result -> {
            throw new IllegalStateException("cannot tell");
        });

        assertThatThrownBy(() -> with(retry).map(List.of(1), failing(0)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("cannot tell");
        assertThat(attempts).hasValue(1);
    }

    // Cancellation, deadlines and interrupts

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P4_cancelling_the_run_aborts_a_backoff(boolean interrupts) {
        var waiting = new CountDownLatch(1);
        List<Outcome<?>> outcomes = Collections.synchronizedList(new ArrayList<>());
        FanOut policy = FanOut.limit(2)
                .withRetry(Retry.times(3).backoff(Duration.ofDays(1)).on(IllegalStateException.class))
                .withObserver(new Observer() {
                    @Override
                    public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
                        waiting.countDown();
                    }

                    @Override
                    public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                        outcomes.add(outcome);
                    }
                });

        Throwable thrown = catchThrowable(
                () -> (interrupts ? policy : policy.withoutInterrupts()).map(List.of(0, 1), task -> {
                    if (task == 0) {
                        waiting.await();
                        throw new IOException("disk on fire");
                    }
                    throw new IllegalStateException("again");
                }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(outcomes).anySatisfy(outcome -> {
            assertThat(outcome).isInstanceOf(Outcome.Cancelled.class);
            if (outcome instanceof Outcome.Cancelled<?>(var cause, var reason, var count)) {
                assertThat(cause).isSameAs(thrown);
                assertThat(count).isEqualTo(1);
                assertThat(reason.orElseThrow().getSuppressed()).hasExactlyElementsOfTypes(IllegalStateException.class);
            }
        });
    }

    @Test
    void P3_a_task_is_not_retried_after_its_run_was_cancelled() {
        var context = Context.current().withCancel();

        assertThatThrownBy(() -> context.call(() -> with(Retry.times(3)).map(List.of(1), task -> {
                    attempts.incrementAndGet();
                    context.cancel();
                    throw new IOException("after that");
                })))
                .isInstanceOf(CancelledException.class);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void P3_cancellation_at_the_end_of_a_backoff_prevents_the_next_attempt() throws InterruptedException {
        var cancelled = new CompletableFuture<CancellableContext>();
        var cancelling = new ManualHost() {
            private boolean waited;

            @Override
            public synchronized Timer schedule(long delayNanos, Runnable action) {
                if (!waited) {
                    waited = true;
                    action.run();
                    cancelled.join().cancel();
                }
                return () -> {};
            }
        };
        CancellableContext context = cancelling.call(() -> Context.current().withCancel());
        cancelled.complete(context);

        assertThatThrownBy(() -> context.run(() -> with(Retry.times(3).backoff(ofMillis(1))).map(List.of(1), failing(9))))
                .isInstanceOf(CancelledException.class);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void P9_a_task_fails_immediately_if_its_backoff_would_outlast_the_deadline() {
        var manualHost = new ManualHost();
        FanOut policy = with(Retry.times(9).backoff(ofSeconds(2), 2)).withTimeout(ofSeconds(5));

        Throwable thrown = catchThrowable(() -> manualHost.call(() -> policy.map(List.of(1), task -> {
            manualHost.advance(ofSeconds(3));
            throw new IOException("attempt " + attempts.incrementAndGet());
        })));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessage("attempt 1");
        assertThat(thrown.getSuppressed())
                .extracting(Throwable::getMessage)
                .contains("not retried after attempt 1: a wait of 2 s would outlast the deadline");
        assertThat(manualHost.pendingTimers()).isZero();
    }

    @Test
    void P5_an_interrupt_flag_left_by_an_attempt_does_not_reach_the_next_attempt() throws Exception {
        List<Integer> results = host.call(() -> with(Retry.times(3).backoff(ofMillis(1))).map(List.of(1), task -> {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            Thread.currentThread().interrupt();
            return failing(2).apply(task);
        }));

        assertThat(results).containsExactly(3);
    }

    // Budgets

    @Test
    void a_budget_limits_the_retries_of_all_calls_that_share_it() throws Exception {
        RetryBudget budget = RetryBudget.of(0.1, 5);
        List<Integer> tasks = IntStream.range(0, 1_000).boxed().toList();
        TaskFunction<Integer, Integer, Exception> down = task -> {
            attempts.incrementAndGet();
            throw new IOException("down");
        };

        for (FanOut policy : List.of(FanOut.limit(8), FanOut.unlimited())) {
            assertThat(policy.withRetry(Retry.times(3).within(budget)).outcomes(tasks, down))
                    .allMatch(Outcome.Failure.class::isInstance);
        }

        assertThat(attempts.get()).as("attempts: 2,000 tasks, plus a budget of 200 earned and 5 initial retries").isBetween(2_150, 2_205);
    }

    @Test
    void the_exception_reports_that_the_retry_budget_is_exhausted() {
        Retry retry = Retry.times(9).within(RetryBudget.of(0, 2));

        Throwable thrown = catchThrowable(() -> with(retry).map(List.of(1), failing(9)));

        assertThat(thrown).hasMessage("attempt 3");
        assertThat(thrown.getSuppressed())
                .extracting(Throwable::getMessage)
                .contains("not retried after attempt 3: the retry budget is exhausted");
    }

    // Observers

    @Test
    void observers_receive_each_attempt_that_is_retried() throws Exception {
        List<String> received = new ArrayList<>();
        FanOut policy = with(Retry.times(3).backoff(ofMillis(50), 2).onResult(Integer.valueOf(2)::equals))
                .withObserver(new Observer() {
                    @Override
                    public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
                        String how = switch (attempt) {
                            case Outcome.Success<?>(var value, _) -> "returned " + value;
                            case Outcome.Failure<?>(var exception, _) -> exception.getMessage();
                            case Outcome.Cancelled<?> cancelled -> "cancelled";
                        };
                        received.add(task.name() + " " + attempt.attempts() + " " + how + " " + backOff);
                    }

                    @Override
                    public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                        received.add(task.name() + " " + outcome + " " + elapsed);
                    }
                });

        host.call(() -> policy.map(List.of(1), failing(1)));

        assertThat(received)
                .containsExactly(
                        "crawl/0 1 attempt 1 PT0.05S",
                        "crawl/0 2 returned 2 PT0.1S",
                        "crawl/0 Success[value=3, attempts=3] PT0.15S");
    }

    // Invalid input

    @Test
    void zero_retries_means_a_single_attempt() throws InterruptedException {
        var failure = new IOException("reset");

        List<Outcome<Object>> outcomes = FanOut.limit(1).withRetry(Retry.times(0)).outcomes(List.of(1), _ -> {
            throw failure;
        });

        assertThat(outcomes).containsExactly(new Outcome.Failure<>(failure, 1));
    }

    @Test
    void invalid_numbers_and_delays_are_rejected_and_the_message_includes_the_value() {
        Retry retry = Retry.times(1);
        for (int times : new int[] {-1, Integer.MIN_VALUE}) {
            assertThatThrownBy(() -> Retry.times(times)).hasMessageStartingWith("Retry.times(" + times + "): ");
        }
        for (Duration delay : List.of(Duration.ZERO, ofSeconds(-1))) {
            assertThatThrownBy(() -> retry.decorrelated(delay, ofSeconds(1)))
                    .hasMessageStartingWith("Retry.decorrelated(" + delay + "): ");
        }
        for (double factor : new double[] {0.99, 0, -2, Double.NaN, Double.POSITIVE_INFINITY}) {
            assertThatThrownBy(() -> retry.backoff(ofMillis(1), factor))
                    .hasMessage("Retry.backoff(PT0.001S, " + factor + "): the factor must be finite and at least 1");
        }
        for (double fraction : new double[] {-0.1, 1.1, Double.NaN}) {
            assertThatThrownBy(() -> retry.jitter(fraction))
                    .hasMessage("Retry.jitter(" + fraction + "): the fraction must be between 0 and 1");
            assertThatThrownBy(() -> RetryBudget.of(fraction, 1))
                    .hasMessage("RetryBudget.of(" + fraction + ", 1): the fraction must be between 0 and 1");
        }
        assertThatThrownBy(() -> RetryBudget.of(0.1, 0))
                .hasMessage("RetryBudget.of(0.1, 0): the budget must hold at least 1 retry");
        assertThatThrownBy(() -> retry.backoff(ofSeconds(2), 2, ofSeconds(1)))
                .hasMessage("Retry.backoff: the longest delay, PT1S, must not be shorter than the first, PT2S");
        assertThatThrownBy(retry::on).hasMessage("Retry.on(): pass at least one exception type");
        assertThatThrownBy(retry::unless).hasMessage("Retry.unless(): pass at least one exception type");
    }

    @Test
    void P6_only_a_cancelled_outcome_can_have_zero_attempts() {
        assertThatThrownBy(() -> new Outcome.Success<>(1, 0)).hasMessageContaining("0 attempts");
        assertThatThrownBy(() -> new Outcome.Failure<>(new IOException(), 0)).hasMessageContaining("0 attempts");
        assertThat(new Outcome.Cancelled<>(new IOException(), Optional.empty()).attempts()).isZero();
    }

    @Test
    void P2_an_exception_from_the_result_predicate_carries_earlier_failures_as_suppressed_exceptions() {
        var first = new IOException("first");
        var attempts = new AtomicInteger();
        Retry retry = Retry.times(3).onResult(result -> {
            throw new IllegalStateException("no idea");
        });

        assertThatThrownBy(() -> FanOut.unlimited().withRetry(retry).map(List.of("task"), task -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw first;
                    }
                    return task;
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no idea")
                .hasSuppressedException(first);
    }
}

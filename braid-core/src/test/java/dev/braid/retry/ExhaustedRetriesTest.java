package dev.braid.retry;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what happens when {@code onResult} rejects a result and no further retry is possible. */
class ExhaustedRetriesTest {

    private static final Retry WHILE_BUSY = Retry.times(2).onResult(result -> result instanceof Reply reply && reply.status == 503);
    private static final Retry POLLING = WHILE_BUSY.returningLastResult();

    private final List<String> events = new CopyOnWriteArrayList<>();

    /** Not serializable, like most responses. */
    record Reply(int status, int attempt) {}

    private final Observer observer = new Observer() {
        @Override
        public OfRun observe(Run run) {
            return new OfRun() {
                @Override
                public OfTask taskStarted(Task task) {
                    return new OfTask() {
                        @Override
                        public void exhausted(RetriesExhaustedException reason) {
                            events.add("exhausted by " + reason.lastResult());
                        }

                        @Override
                        public void ended(Outcome<?> outcome, Duration elapsed) {
                            events.add(outcome.getClass().getSimpleName());
                        }
                    };
                }
            };
        }
    };

    /** Returns a service that replies with these statuses, and then keeps repeating the last one. */
    private static TaskCallable<Reply, RuntimeException> replying(int... statuses) {
        var attempts = new AtomicInteger();
        return () -> {
            int attempt = attempts.incrementAndGet();
            return new Reply(statuses[Math.min(attempt, statuses.length) - 1], attempt);
        };
    }

    /** Runs one task using a particular form, and returns the task's result or throws its failure. */
    interface Form {
        Object call(FanOut policy, TaskCallable<Reply, RuntimeException> task) throws Throwable;
    }

    static Stream<Named<Form>> forms() {
        return Stream.of(
                Named.of("call", FanOut::call),
                Named.of("hedged call", (policy, task) -> policy.withHedge(ofHours(1)).call(task)),
                Named.of("race", (policy, task) -> policy.firstSuccess(List.of(1), _ -> task.call())),
                Named.of("scope", (policy, task) -> policy.<Reply, RuntimeException>scope(scope -> {
                    Fork<Reply> fork = scope.fork(task);
                    scope.join();
                    return fork.get();
                })),
                Named.of("pipeline", (policy, task) -> Pipeline.of(1).parallel(policy, _ -> task.call()).toList().getFirst()),
                Named.of("executor", ExhaustedRetriesTest::submit));
    }

    private static Reply submit(FanOut policy, TaskCallable<Reply, RuntimeException> task) throws Throwable {
        try (ExecutorService executor = policy.executor()) {
            return executor.submit(task::call).get();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }

    // With returningLastResult

    @Test
    void the_predicate_is_not_applied_to_the_result_of_the_last_attempt() throws Exception {
        List<Object> tested = new ArrayList<>();

        Reply last = FanOut.limit(1).withRetry(Retry.times(1).onResult(tested::add).returningLastResult()).call(replying(503));

        assertThat(last).isEqualTo(new Reply(503, 2));
        assertThat(tested).containsExactly(new Reply(503, 1));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void with_adaptive_permits_an_observer_learns_that_the_returned_result_was_rejected(Form form) throws Throwable {
        FanOut policy = FanOut.limit(1).withPermits(Permits.adaptive(1, 2)).withRetry(POLLING).withObserver(observer);

        Object last = form.call(policy, replying(503));

        assertThat(last).isEqualTo(new Reply(503, 3));
        assertThat(events).containsExactly("exhausted by " + last, "Success");
    }

    @Test
    void a_good_result_from_the_last_attempt_is_an_ordinary_success() throws Exception {
        FanOut policy = FanOut.limit(1).withRetry(WHILE_BUSY).withObserver(observer);

        assertThat(policy.call(replying(503, 503, 200))).isEqualTo(new Reply(200, 3));
        assertThat(events).containsExactly("Success");
    }

    @Test
    void adding_an_observer_does_not_make_the_predicate_consume_the_final_response_body() throws Exception {
        Retry retry = Retry.times(2)
                .onResult(result -> result instanceof ByteArrayInputStream body && body.readAllBytes().length > 0)
                .returningLastResult();

        var last = FanOut.limit(1).withRetry(retry).withObserver(observer).call(() -> new ByteArrayInputStream(new byte[5]));

        assertThat(last.readAllBytes()).hasSize(5);
        assertThat(events).containsExactly("Success");
    }

    @Test
    void retries_count_as_exhausted_when_the_budget_runs_out() throws Exception {
        FanOut.limit(1).withRetry(POLLING.within(RetryBudget.of(0, 1))).withObserver(observer).call(replying(503));

        assertThat(events).containsExactly("exhausted by " + new Reply(503, 2), "Success");
    }

    @Test
    void retries_count_as_exhausted_when_the_backoff_would_outlast_the_deadline() {
        Simulation.withSchedule(0, _ -> FanOut.limit(1)
                .withTimeout(ofSeconds(5))
                .withRetry(POLLING.backoff(ofSeconds(10)))
                .withObserver(observer)
                .call(replying(503)));

        assertThat(events).containsExactly("exhausted by " + new Reply(503, 1), "Success");
    }

    // By default

    @ParameterizedTest
    @MethodSource("forms")
    void the_last_result_is_discarded_once_and_included_in_the_exception(Form form) {
        FanOut policy = FanOut.limit(1)
                .withRetry(WHILE_BUSY)
                .handlingDiscarded(Reply.class, reply -> events.add("discarded " + reply.attempt))
                .withObserver(observer);

        var failure = catchThrowableOfType(RetriesExhaustedException.class, () -> form.call(policy, replying(503)));

        assertThat(failure.lastResult()).isEqualTo(new Reply(503, 3));
        assertThat(failure.attempts()).isEqualTo(3);
        assertThat(events).containsExactly("discarded 1", "discarded 2", "discarded 3", "Failure");
    }

    @ParameterizedTest
    @MethodSource("forms")
    void a_task_fails_if_its_last_result_is_rejected(Form form) {
        assertThatThrownBy(() -> form.call(FanOut.limit(1).withRetry(WHILE_BUSY), replying(503)))
                .isInstanceOf(RetriesExhaustedException.class);
    }

    @Test
    void a_task_fails_if_the_budget_prevents_a_retry() {
        assertThatThrownBy(() -> FanOut.limit(1).withRetry(WHILE_BUSY.within(RetryBudget.of(0, 1))).call(replying(503)))
                .isInstanceOf(RetriesExhaustedException.class)
                .hasMessageStartingWith("gave up after 2 attempts because the retry budget is exhausted");
    }

    @Test
    void a_second_onResult_adds_to_the_first() throws Exception {
        Retry retry = WHILE_BUSY.onResult(result -> result instanceof Reply reply && reply.status == 429);

        assertThat(FanOut.limit(1).withRetry(retry).call(replying(503, 429, 200))).isEqualTo(new Reply(200, 3));
    }

    @Test
    @SuppressWarnings("NullAway") // returns null on purpose
    void a_stage_polls_for_null_even_if_an_earlier_predicate_cannot_handle_null() throws Exception {
        Retry retry = Retry.times(2).onResult(result -> requireNonNull(result).equals("busy")).onResult(Objects::isNull);
        Iterator<String> replies = Arrays.asList(null, "busy", "ready").iterator();

        assertThat(Pipeline.of(1).parallel(FanOut.limit(1).withRetry(retry), _ -> replies.next()).toList()).containsExactly("ready");
    }

    @Test
    void the_exception_explains_why_retries_stopped_early_and_keeps_earlier_exceptions() {
        var refused = new IOException("connection refused");
        var attempts = new AtomicInteger();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(15)).withRetry(WHILE_BUSY.backoff(ofSeconds(10)));

        Simulation.withSchedule(0, _ -> {
            var failure = catchThrowableOfType(RetriesExhaustedException.class, () -> policy.call(() -> {
                if (attempts.incrementAndGet() == 1) {
                    throw refused;
                }
                return new Reply(503, 2);
            }));

            assertThat(failure)
                    .hasMessageStartingWith("gave up after 2 attempts because a wait of 10 s would outlast the deadline: returned a ")
                    .hasSuppressedException(refused);
        });
    }

    @Test
    void if_the_last_attempt_throws_the_task_fails_with_that_exception() {
        var refused = new IOException("connection refused");

        assertThatThrownBy(() -> FanOut.limit(1).withRetry(WHILE_BUSY).call(() -> {
                    throw refused;
                }))
                .isSameAs(refused);
    }

    @Test
    void a_rejected_result_that_arrives_after_the_deadline_is_not_a_partial_success() {
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1)).withPartialOnDeadline().withRetry(WHILE_BUSY);

        Simulation.inManySchedules(simulation -> assertThat(policy.outcomes(List.of(1), _ -> {
                    simulation.sleepUninterruptibly(2);
                    return new Reply(503, 1);
                }))
                .singleElement()
                .isInstanceOf(Outcome.Cancelled.class));
    }

    @Test
    void P2_a_rejected_result_from_a_cancelled_task_is_not_attached_to_the_real_failure() {
        Simulation.inManySchedules(simulation -> {
            var failure = new AssertionError("the real failure");

            assertThatThrownBy(() -> FanOut.limit(2).withRetry(WHILE_BUSY).map(List.of(1, 2), task -> {
                        simulation.sleepUninterruptibly(task);
                        if (task == 1) {
                            throw failure;
                        }
                        return new Reply(503, 1);
                    }))
                    .isSameAs(failure);

            assertThat(failure.getSuppressed()).noneMatch(Exception.class::isInstance);
        });
    }

    @Test
    void P3_no_other_task_starts_when_the_failed_task_releases_its_permits() {
        Simulation.inManySchedules(_ -> {
            var started = new AtomicInteger();
            FanOut policy = FanOut.limit(4).withPermits(Permits.of(1)).withRetry(Retry.times(0).onResult(_ -> true));

            assertThatThrownBy(() -> policy.map(List.of(1, 2, 3, 4), _ -> started.incrementAndGet()))
                    .isInstanceOf(RetriesExhaustedException.class);

            assertThat(started).hasValue(1);
        });
    }

    @Test
    void the_discard_handler_can_acquire_the_permits_that_the_attempt_held() {
        Simulation.withSchedule(0, _ -> {
            Permits connection = Permits.of(1);
            FanOut policy = FanOut.limit(1)
                    .withPermits(connection)
                    .withRetry(WHILE_BUSY)
                    .handlingDiscarded(Reply.class, reply -> connection.run(() -> events.add("undone " + reply.attempt)));

            assertThatThrownBy(() -> policy.call(replying(503))).isInstanceOf(RetriesExhaustedException.class);
        });

        assertThat(events).containsExactly("undone 1", "undone 2", "undone 3");
    }

    @Test
    void the_result_is_not_serialized_with_the_failure() throws Exception {
        var bytes = new ByteArrayOutputStream();
        var failure = new RetriesExhaustedException("still busy", new Reply(503, 3), 3);
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(failure);
        }

        var copy = (RetriesExhaustedException) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        assertThat(copy).hasMessage(failure.getMessage());
        assertThat(copy.attempts()).isEqualTo(3);
        assertThat(copy.lastResult()).isNull();
    }

    @Test
    void the_message_includes_the_result_only_if_the_result_cannot_contain_a_secret() {
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(0).onResult(_ -> true));

        assertThatThrownBy(() -> policy.call(() -> false)).hasMessage("retries exhausted after 1 attempt: returned false");
        assertThatThrownBy(() -> policy.call(() -> 4711)).hasMessageEndingWith(": returned a java.lang.Integer");
        assertThatThrownBy(() -> policy.call(() -> "token=abc")).hasMessageEndingWith(": returned a java.lang.String");
    }
}

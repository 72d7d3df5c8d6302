package dev.braid.test;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.engine.RemoteFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which late results are kept, and which timed-out attempts are retried, in every form. */
class LateResultRulesTest {

    private static final Duration TIMEOUT = ofSeconds(2);
    private static final FanOut CALLS = FanOut.limit(4);
    private static final FanOut TIMED = CALLS.withTaskTimeout(TIMEOUT);
    private static final FanOut PARTIAL = CALLS.withTimeout(TIMEOUT).withPartialOnDeadline();

    /** Counts the calls of a {@link Task}. It is static, because cluster members get a copy of the function. */
    private static final AtomicInteger ATTEMPTS = new AtomicInteger();

    /** What a task does when it outlasts its timeout. */
    enum Task {
        CUT_SHORT(false, true),
        POLLS_ITS_CONTEXT(false, true),
        STORES_HALF_IN_A_SHIELD(false, false),
        CUT_SHORT_AFTER_A_SHIELD(false, false),
        CUT_SHORT_AFTER_A_DISCARD_ACTION(false, true),
        CUT_SHORT_AFTER_PARTIAL_RESULTS(false, true),
        FALLS_BACK(true, true),
        PAYS_IN_A_SHIELD(true, false);

        final boolean isKept;
        final boolean isRepeatable;

        Task(boolean isKept, boolean isRepeatable) {
            this.isKept = isKept;
            this.isRepeatable = isRepeatable;
        }

        String call() throws InterruptedException {
            ATTEMPTS.incrementAndGet();
            switch (this) {
                case CUT_SHORT -> download();
                case POLLS_ITS_CONTEXT -> {
                    while (!Context.current().isCancelled()) {
                        VirtualTime.spend(ofSeconds(1));
                    }
                }
                case STORES_HALF_IN_A_SHIELD -> {
                    download();
                    shieldFor(1);
                }
                case CUT_SHORT_AFTER_A_SHIELD -> {
                    shieldFor(1);
                    download();
                }
                case CUT_SHORT_AFTER_A_DISCARD_ACTION -> {
                    CALLS.handlingDiscarded(Integer.class, _ -> Context.sleep(ofSeconds(3)))
                            .firstSuccess(List.of(0, 1), loser -> Context.shielded().call(() -> sleep(loser * 10 + 10, loser)));
                    download();
                }
                case CUT_SHORT_AFTER_PARTIAL_RESULTS -> {
                    PARTIAL.withTimeout(ofSeconds(1)).outcomes(List.of(1), each -> sleep(60_000, each));
                    download();
                }
                case FALLS_BACK -> {
                    download();
                    boolean _ = Thread.interrupted();
                }
                case PAYS_IN_A_SHIELD -> shieldFor(3);
            }
            return "late";
        }
    }

    /** The ways to run one task. Each returns the task's result or throws its failure. */
    enum Form {
        CALL,
        MAP,
        KEYED_ITERATOR,
        OUTCOMES,
        COLLECT,
        STREAM,
        FIRST_SUCCESS,
        HEDGED,
        SCOPE,
        REQUIRED_PART,
        OPTIONAL_PART,
        STAGE,
        SUBMIT,
        COMPLETION_SERVICE,
        CLUSTER;

        String run(FanOut policy, RemoteFunction<Integer, String, InterruptedException> function) throws Exception {
            List<Integer> one = List.of(1);
            return switch (this) {
                case CALL -> policy.call(() -> function.apply(1));
                case MAP -> policy.map(one, function).getFirst();
                case KEYED_ITERATOR -> policy.withLimitPer(each -> each, 1).map(one.iterator(), function).getFirst();
                case OUTCOMES -> policy.outcomes(one, function).getFirst().getOrThrow();
                case COLLECT -> policy.collect(one, function, Collectors.joining());
                case STREAM -> {
                    try (Stream<String> results = policy.stream(one, function)) {
                        yield results.toList().getFirst();
                    }
                }
                case FIRST_SUCCESS -> policy.firstSuccess(one, function);
                case HEDGED -> CALL.run(policy.withHedge(ofHours(1)), function);
                case SCOPE -> policy.scope((Scope<InterruptedException> scope) -> {
                    Fork<String> fork = scope.fork(1, function);
                    scope.join();
                    return fork.get();
                });
                case REQUIRED_PART -> policy.parts(parts -> parts.required("part", () -> function.apply(1)).get());
                case OPTIONAL_PART -> policy.parts(parts -> parts.optional("part", () -> function.apply(1)).outcome()).getOrThrow();
                case STAGE -> Pipeline.from(one).parallel(policy, function).toList().getFirst();
                case SUBMIT, COMPLETION_SERVICE -> {
                    try (ExecutorService executor = policy.executor()) {
                        yield submit(executor, function).get();
                    } catch (ExecutionException e) {
                        throw e.getCause() instanceof Exception cause ? cause : e;
                    }
                }
                case CLUSTER -> policy.on(TestCluster.of("a")).map(one, function).getFirst();
            };
        }

        Future<String> submit(ExecutorService executor, RemoteFunction<Integer, String, InterruptedException> function) {
            return this == COMPLETION_SERVICE
                    ? new ExecutorCompletionService<String>(executor).submit(() -> function.apply(1))
                    : executor.submit(() -> function.apply(1));
        }
    }

    /** Returns early when interrupted, as {@code FileChannel.transferFrom} does. */
    private static String download() {
        try {
            return sleep(3_600_000, "whole");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "half";
        }
    }

    private static <R> R sleep(int millis, R result) throws InterruptedException {
        Context.sleep(Duration.ofMillis(millis));
        return result;
    }

    private static void shieldFor(int seconds) throws InterruptedException {
        Context.shielded().run(() -> Context.sleep(ofSeconds(seconds)));
    }

    private static void inSchedules(TaskRunnable<Exception> test) throws Exception {
        for (long seed = 0; seed < 5; seed++) {
            ATTEMPTS.set(0);
            VirtualTime.withSeed(seed).run(test);
        }
    }

    static Stream<Arguments> formsAndTasks() {
        return Stream.of(Form.values()).flatMap(form -> Stream.of(Task.values()).map(task -> Arguments.of(form, task)));
    }

    @ParameterizedTest
    @MethodSource("formsAndTasks")
    void P6_a_late_result_is_kept_only_if_the_task_has_dealt_with_its_timeout(Form form, Task task) throws Exception {
        inSchedules(() -> {
            List<String> discarded = new CopyOnWriteArrayList<>();
            FanOut policy = TIMED.handlingDiscarded(String.class, discarded::add);

            for (FanOut each : List.of(TIMED, policy)) {
                if (task.isKept) {
                    assertThat(form.run(each, _ -> task.call())).isEqualTo("late");
                } else {
                    assertThatThrownBy(() -> form.run(each, _ -> task.call()))
                            .isInstanceOf(TaskTimeoutException.class)
                            .hasMessageContaining("keepingLateResults()");
                }
            }

            assertThat(discarded).isEqualTo(task.isKept ? List.of() : List.of("late"));
        });
    }

    @ParameterizedTest
    @MethodSource("formsAndTasks")
    void P6_keepingLateResults_keeps_every_late_result(Form form, Task task) throws Exception {
        inSchedules(() -> assertThat(form.run(TIMED.discardingLateResults().keepingLateResults(), _ -> task.call())).isEqualTo("late"));
    }

    @ParameterizedTest
    @MethodSource("formsAndTasks")
    void P6_discardingLateResults_keeps_no_late_result(Form form, Task task) throws Exception {
        inSchedules(() -> assertThatThrownBy(() -> form.run(TIMED.keepingLateResults().discardingLateResults(), _ -> task.call()))
                .isInstanceOf(TaskTimeoutException.class));
    }

    @ParameterizedTest
    @MethodSource("formsAndTasks")
    void a_discarded_attempt_is_retried_unless_it_has_run_a_shield(Form form, Task task) throws Exception {
        inSchedules(() -> {
            Throwable thrown = catchThrowable(() -> form.run(TIMED.withRetry(Retry.times(1)), _ -> task.call()));

            assertThat(thrown == null).isEqualTo(task.isKept);
            assertThat(ATTEMPTS).hasValue(!task.isKept && task.isRepeatable && form != Form.COMPLETION_SERVICE ? 2 : 1);
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COMPLETION_SERVICE")
    void an_attempt_whose_timeout_expired_in_a_shield_is_never_retried(Form form) throws Exception {
        FanOut retrying = TIMED.withRetry(Retry.times(3).onResult(_ -> true));
        inSchedules(() -> {
            for (FanOut policy : List.of(retrying, retrying.keepingLateResults(), retrying.discardingLateResults())) {
                assertThatThrownBy(() -> form.run(policy, _ -> sleep(1, Task.PAYS_IN_A_SHIELD.call())))
                        .isInstanceOf(TaskTimeoutException.class)
                        .hasStackTraceContaining("a retry would repeat its shielded or committed work");
            }
            assertThatThrownBy(() -> form.run(retrying.discardingLateResults(), _ -> Task.PAYS_IN_A_SHIELD.call()))
                    .isInstanceOf(TaskTimeoutException.class);
            assertThatThrownBy(() -> form.run(retrying, _ -> Task.PAYS_IN_A_SHIELD.call())).isInstanceOf(RetriesExhaustedException.class);

            assertThat(ATTEMPTS).as("one payment per call").hasValue(5);
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"SUBMIT", "COMPLETION_SERVICE"})
    void an_attempt_whose_timeout_expired_in_the_shield_of_a_nested_call_is_not_retried(Form nested) throws Exception {
        FanOut retrying = TIMED.withRetry(Retry.times(3));
        inSchedules(() -> {
            var _ = catchThrowable(() -> retrying.call(() -> nested.run(CALLS, _ -> Task.PAYS_IN_A_SHIELD.call())));

            assertThat(ATTEMPTS).hasValue(1);
        });
    }

    @VirtualTimeTest(schedules = 20)
    void an_attempt_whose_timeout_expired_in_the_shield_of_a_sequential_stage_is_not_retried() {
        ATTEMPTS.set(0);

        assertThatThrownBy(() -> TIMED.withRetry(Retry.times(3)).call(Pipeline.of(Task.PAYS_IN_A_SHIELD).map(Task::call)::toList))
                .isInstanceOf(TaskTimeoutException.class);

        assertThat(ATTEMPTS).hasValue(1);
    }

    @VirtualTimeTest(schedules = 20)
    void a_nested_call_that_cleans_up_in_a_shield_does_not_prevent_a_retry() {
        ATTEMPTS.set(0);

        assertThatThrownBy(() -> TIMED.withRetry(Retry.times(1)).call(() -> CALLS.call(Task.STORES_HALF_IN_A_SHIELD::call)))
                .isInstanceOf(TaskTimeoutException.class);

        assertThat(ATTEMPTS).hasValue(2);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COMPLETION_SERVICE")
    void a_timeout_outside_of_the_shields_is_retried_if_the_attempt_throws(Form form) throws Exception {
        inSchedules(() -> {
            assertThatThrownBy(() -> form.run(TIMED.withRetry(Retry.times(1)), _ -> {
                        ATTEMPTS.incrementAndGet();
                        shieldFor(1);
                        try {
                            return sleep(60_000, "never");
                        } finally {
                            shieldFor(1);
                        }
                    }))
                    .isInstanceOf(TaskTimeoutException.class);

            assertThat(ATTEMPTS).hasValue(2);
        });
    }

    @VirtualTimeTest(schedules = 20)
    void a_shielded_task_does_not_prevent_the_retries_of_the_next_task_on_its_thread() throws Exception {
        FanOut policy = TIMED.withLimit(1).withRetry(Retry.times(1));

        List<Outcome<String>> outcomes = policy.outcomes(List.of(Task.CUT_SHORT_AFTER_A_SHIELD, Task.CUT_SHORT), Task::call);

        assertThat(outcomes).extracting(Outcome::attempts).containsExactly(1, 2);
    }

    @VirtualTimeTest(schedules = 20)
    void a_hedge_that_loses_inside_a_shield_does_not_prevent_a_retry() throws Exception {
        var calls = new AtomicInteger();
        FanOut policy = CALLS.withHedge(ofSeconds(1)).withRetry(Retry.times(1).onResult("busy"::equals));

        String reply = policy.call(() -> Context.shielded().call(() -> switch (calls.incrementAndGet()) {
            case 1 -> sleep(5_000, "busy");
            case 2 -> "busy";
            default -> "done";
        }));

        assertThat(reply).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void P6_at_a_deadline_a_result_is_kept_by_the_same_rule(Task task) throws Exception {
        inSchedules(() -> {
            for (Outcome<String> outcome : List.of(
                    PARTIAL.outcomes(List.of(task), Task::call).getFirst(),
                    PARTIAL.on(TestCluster.of("a")).outcomes(List.of(task), Task::call).getFirst(),
                    PARTIAL.parts(parts -> parts.optional("part", task::call).outcome()))) {
                if (task.isKept) {
                    assertThat(outcome.getOrThrow()).isEqualTo("late");
                } else {
                    assertThat(outcome).isInstanceOf(Outcome.Cancelled.class);
                    assertThat(Outcomes.failures(List.of(outcome)).getFirst()).hasMessageContaining("keepingLateResults()");
                }
            }
        });
    }

    @VirtualTimeTest(schedules = 20)
    void a_timeout_that_discards_nothing_does_not_name_keepingLateResults() {
        assertThatThrownBy(() -> TIMED.call(() -> sleep(60_000, "never"))).hasMessageEndingWith("exceeded its timeout of 2 s");
    }

    @VirtualTimeTest(schedules = 20)
    void P6_a_task_without_interrupts_keeps_its_result() throws Exception {
        assertThat(TIMED.withoutInterrupts().call(Task.POLLS_ITS_CONTEXT::call)).isEqualTo("late");
    }

    @VirtualTimeTest(schedules = 20)
    void P6_a_task_that_has_only_interrupted_itself_keeps_its_result() throws Exception {
        assertThat(TIMED.call(() -> {
                    Thread.currentThread().interrupt();
                    return "done";
                }))
                .isEqualTo("done");
    }

    @VirtualTimeTest(schedules = 100)
    void P6_partial_results_of_nested_calls_reach_the_caller() throws Exception {
        FanOut details = CALLS.withPartialOnDeadline();

        List<List<Integer>> found = PARTIAL.parts(page -> {
            var products = page.optional("products", () -> Outcomes.successes(details.outcomes(List.of(1, 60_000), n -> sleep(n, n))));
            var reviews = page.optional("reviews", () -> CALLS.parts(parts -> parts.optional("all", () -> sleep(60_000, 7)).or(0)));
            return List.of(products.or(List.of()), List.of(reviews.or(-1)));
        });

        assertThat(found).containsExactly(List.of(1), List.of(0));
    }

    @VirtualTimeTest(schedules = 50)
    void P6_only_the_fork_that_cancels_its_scope_keeps_its_result() throws Exception {
        List<Outcome<String>> outcomes = CALLS.scope((Scope<InterruptedException> scope) -> scope.joinOutcomes(List.of(
                scope.fork(() -> {
                    Context.sleep(ofSeconds(1));
                    scope.cancel(new CancelledException("found"));
                    return "found";
                }),
                scope.fork(() -> {
                    String data = download();
                    scope.cancel(new CancelledException("too late"));
                    return data;
                }))));

        assertThat(Outcomes.successes(outcomes)).containsExactly("found");
    }

    @VirtualTimeTest(schedules = 50)
    void P6_an_optional_part_that_cancels_the_optional_parts_keeps_its_result() throws Exception {
        List<String> page = CALLS.parts(parts -> {
            var slow = parts.optional("slow", LateResultRulesTest::download);
            var quick = parts.optional("quick", () -> {
                Context.sleep(ofSeconds(1));
                parts.cancelOptional();
                return "enough";
            });
            return List.of(quick.or("missing"), slow.or("missing"));
        });

        assertThat(page).containsExactly("enough", "missing");
    }

    @ParameterizedTest
    @EnumSource(names = {"SUBMIT", "COMPLETION_SERVICE"})
    void P6_only_the_task_that_shuts_down_its_executor_keeps_its_result(Form form) throws Exception {
        for (FanOut policy : List.of(CALLS, CALLS.withTaskTimeout(ofHours(2)))) {
            inSchedules(() -> {
                try (ExecutorService executor = policy.executor()) {
                    Future<String> slow = form.submit(executor, _ -> download());
                    Future<String> finder = form.submit(executor, _ -> {
                        Context.sleep(ofSeconds(1));
                        return executor.shutdownNow().isEmpty() ? "found" : "dropped a task";
                    });

                    assertThat(finder.get()).isEqualTo("found");
                    assertThatThrownBy(slow::get).hasCauseInstanceOf(CancelledException.class);
                }
            });
        }
    }

    @VirtualTimeTest(schedules = 20)
    void a_CompletableFuture_that_returns_late_does_not_hold_its_executor_for_a_retry() throws Exception {
        long start = VirtualTime.elapsed().toSeconds();
        try (ExecutorService executor = TIMED.withRetry(Retry.times(3).backoff(ofSeconds(10))).executor()) {
            var _ = CompletableFuture.supplyAsync(LateResultRulesTest::download, executor);
        }

        assertThat(VirtualTime.elapsed().toSeconds() - start).isEqualTo(2);
    }
}

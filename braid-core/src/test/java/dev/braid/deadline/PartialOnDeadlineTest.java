package dev.braid.deadline;

import static dev.braid.support.Blocking.awaitOrFail;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the result of {@code outcomes} when the deadline passes, using a manual clock. */
class PartialOnDeadlineTest {

    private static final FanOut PARTIAL =
            FanOut.limit(2).withName("crawl").withTimeout(ofSeconds(3)).withPartialOnDeadline();
    private static final List<Integer> TASKS = List.of(0, 1, 2, 3, 4, 5);

    private final ManualHost host = new ManualHost();

    /** The number of tasks that are running. */
    private final AtomicInteger running = new AtomicInteger();

    @AfterEach
    void P1_no_timer_and_no_task_remain() {
        assertThat(host.pendingTimers()).isZero();
        assertThat(running).hasValue(0);
    }

    /** Task 1 fails. Tasks 2 and up block until the deadline interrupts them. Task 3 swallows the interrupt and returns a result. */
    private Integer work(Integer task, CountDownLatch blocked) throws Exception {
        running.incrementAndGet();
        try {
            if (task == 1) {
                throw new IllegalStateException("no");
            }
            if (task >= 2) {
                blocked.countDown();
                new CountDownLatch(1).await();
            }
            return task;
        } catch (InterruptedException e) {
            if (task == 3) {
                return task;
            }
            throw e;
        } finally {
            running.decrementAndGet();
        }
    }

    private <A> A atDeadline(Call<A> call) throws Exception {
        var blocked = new CountDownLatch(2);
        Thread clock = Thread.ofPlatform().start(() -> {
            awaitOrFail(blocked);
            host.advance(ofSeconds(3));
        });
        A result = host.call(() -> call.of(task -> work(task, blocked)));
        clock.join();
        return result;
    }

    private interface Call<A> {
        A of(TaskFunction<Integer, Integer, Exception> function) throws Exception;
    }

    private static void assertPartial(List<Outcome<Integer>> outcomes) {
        assertThat(outcomes.get(0)).isEqualTo(new Outcome.Success<>(0));
        assertThat(outcomes.get(1)).isInstanceOf(Outcome.Failure.class);
        assertThat(outcomes.get(3)).as("the outcome of a task that succeeded").isEqualTo(new Outcome.Success<>(3));
        for (int index = 2; index < outcomes.size(); index += index == 2 ? 2 : 1) {
            assertThat(outcomes.get(index)).as("task " + index).isInstanceOf(Outcome.Cancelled.class);
            if (outcomes.get(index) instanceof Outcome.Cancelled<Integer>(Throwable cause, Optional<Throwable> thrown, _)) {
                assertThat(cause)
                        .isInstanceOf(DeadlineExceededException.class)
                        .hasMessageStartingWith("crawl: ")
                        .hasMessageContaining("still running: crawl/");
                assertThat(thrown.isPresent()).as("only the task that had started must have an exception").isEqualTo(index == 2);
                thrown.ifPresent(t -> assertThat(t).isInstanceOf(InterruptedException.class));
            }
        }
    }

    @Test
    void P1_P6_P9_outcomes_are_returned_in_order_and_unfinished_tasks_are_cancelled() throws Exception {
        List<Outcome<Integer>> outcomes = atDeadline(function -> PARTIAL.outcomes(TASKS, function));

        assertThat(outcomes).hasSize(6);
        assertPartial(outcomes);
    }

    @Test
    void tasks_in_a_map_keep_their_keys() throws Exception {
        Map<String, Integer> tasks = new LinkedHashMap<>();
        TASKS.forEach(task -> tasks.put("key " + task, task));

        Map<String, Outcome<Integer>> outcomes = atDeadline(function -> PARTIAL.outcomes(tasks, function));

        assertThat(outcomes.keySet()).containsExactlyElementsOf(tasks.keySet());
        assertPartial(new ArrayList<>(outcomes.values()));
    }

    @Test
    void one_more_cancelled_outcome_stands_for_the_unread_input() throws Exception {
        List<Outcome<Integer>> ofIterator = atDeadline(function -> PARTIAL.outcomes(TASKS.iterator(), function));
        List<Outcome<Integer>> ofStream = atDeadline(function -> PARTIAL.outcomes(TASKS.stream(), function));

        assertThat(List.of(ofIterator, ofStream)).allSatisfy(outcomes -> {
            assertThat(outcomes).hasSize(5);
            assertPartial(outcomes);
        });
    }

    @Test
    void outcomes_do_not_look_complete_if_every_task_that_was_read_has_succeeded() throws Exception {
        List<Outcome<Integer>> outcomes = host.call(() -> PARTIAL.withLimit(1).keepingLateResults().outcomes(TASKS.stream(), task -> {
            host.advance(ofSeconds(3));
            return task;
        }));

        assertThat(Outcomes.successes(outcomes)).containsExactly(0);
        assertThat(Outcomes.failures(outcomes)).singleElement().isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> Outcomes.getOrThrow(outcomes))
                .isInstanceOf(CancelledException.class)
                .hasCauseInstanceOf(DeadlineExceededException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3_000})
    void if_the_iterator_blocks_there_is_an_outcome_for_each_element_read_and_one_for_the_rest(int given) throws Exception {
        var inside = new CountDownLatch(1);
        Iterator<Integer> tasks = IntStream.iterate(0, i -> i + 1)
                .peek(i -> {
                    if (i == given) {
                        inside.countDown();
                        try {
                            new CountDownLatch(1).await();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                })
                .iterator();
        Thread clock = Thread.ofPlatform().start(() -> {
            awaitOrFail(inside);
            host.advance(ofSeconds(3));
        });

        List<Outcome<Integer>> outcomes = host.call(() -> PARTIAL.outcomes(tasks, task -> {
            if (task == 0) {
                inside.await();
            }
            return task;
        }));

        clock.join();
        assertThat(outcomes).hasSize(given + 1).allMatch(
                outcome -> outcome instanceof Outcome.Success || outcome instanceof Outcome.Cancelled);
    }

    @Test
    void the_outcomes_of_an_exhausted_iterator_include_deferred_tasks() throws Exception {
        List<Outcome<Integer>> outcomes = atDeadline(function -> PARTIAL.withLimitPer((Integer task) -> task < 4 ? task : 2, 1)
                .outcomes(TASKS.iterator(), function));

        assertPartial(outcomes);
    }

    @Test
    void P9_an_enclosing_deadline_also_yields_partial_outcomes() throws Exception {
        FanOut policy = FanOut.limit(2).withName("crawl").withPartialOnDeadline();

        assertPartial(atDeadline(function ->
                Context.current().withTimeout(ofSeconds(3)).call(() -> policy.outcomes(TASKS, function))));
    }

    @Test
    void P3_if_the_deadline_has_passed_before_the_call_nothing_runs_and_all_tasks_are_cancelled() throws Exception {
        host.call(() -> {
            Context past = Context.current().withTimeout(ofSeconds(3));
            host.advance(ofSeconds(3));
            List<Outcome<Integer>> outcomes = past.call(() -> PARTIAL.outcomes(TASKS, task -> running.incrementAndGet()));
            assertThat(outcomes).hasSize(6).allMatch(Outcome.Cancelled.class::isInstance);
            assertThat(past.call(() -> PARTIAL.outcomes(List.<Integer>of(), task -> task))).isEmpty();
            return outcomes;
        });
    }

    @Test
    void P9_no_result_is_lost_if_the_deadline_passes_just_before_the_last_task_returns() throws Exception {
        List<Outcome<Integer>> outcomes = host.call(() -> PARTIAL.outcomes(List.of(0), task -> {
            host.advance(ofSeconds(3));
            Thread.interrupted();
            return task;
        }));

        assertThat(outcomes).containsExactly(new Outcome.Success<>(0));
    }

    @Test
    void P5_an_interrupted_caller_gets_InterruptedException_both_before_and_after_the_deadline() throws Exception {
        for (UnaryOperator<FanOut> interruption : List.<UnaryOperator<FanOut>>of(UnaryOperator.identity(), FanOut::withoutInterrupts)) {
            for (boolean after : new boolean[] {true, false}) {
                Thread caller = Thread.currentThread();
                var started = new CountDownLatch(1);
                var passed = new CountDownLatch(1);
                Thread clock = Thread.ofPlatform().start(() -> {
                    awaitOrFail(started);
                    if (after) {
                        host.advance(ofSeconds(3));
                    }
                    caller.interrupt();
                    passed.countDown();
                });

                Throwable thrown = catchThrowable(() -> host.call(() -> interruption.apply(PARTIAL).outcomes(List.of(0), task -> {
                    started.countDown();
                    while (passed.getCount() > 0 || !Context.current().isCancelled()) {
                        Polling.pause();
                    }
                    while (caller.isInterrupted()) {
                        Thread.onSpinWait(); // spins until the caller has noticed the interrupt
                    }
                    return task;
                })));

                assertThat(thrown).isInstanceOf(InterruptedException.class);
                clock.join();
            }
        }
    }

    @Test
    void the_call_still_throws_if_it_is_cancelled_for_another_reason() throws Exception {
        var reason = new IllegalStateException("enough");

        Throwable thrown = catchThrowable(() -> host.call(() -> {
            CancellableContext context = Context.current().withCancel();
            return context.call(() -> PARTIAL.outcomes(TASKS, task -> {
                context.cancel(reason);
                return task;
            }));
        }));

        assertThat(thrown).isInstanceOf(CancelledException.class).hasCause(reason);
    }

    @Test
    void a_failure_beyond_the_tolerance_is_thrown() throws Exception {
        Throwable thrown = catchThrowable(() -> host.call(() -> PARTIAL.tolerating(0).outcomes(TASKS, task -> {
            throw new IllegalStateException("no");
        })));

        assertThat(thrown).hasMessage("no");
    }

    /** Visits page 0, and then forks a visit to page 1 that misses the deadline. */
    private void crawl(Scope<RuntimeException> scope, Collection<Integer> visited) {
        visited.add(0);
        scope.forkRun(() -> {
            host.advance(ofSeconds(3));
            new CountDownLatch(1).await();
            visited.add(1);
        });
    }

    @Test
    void a_scope_returns_normally_at_the_deadline() throws Exception {
        List<Integer> visited = new CopyOnWriteArrayList<>();

        host.run(() -> PARTIAL.scopeRun(scope -> crawl(scope, visited)));
        String result = host.call(() -> PARTIAL.scope(scope -> {
            crawl(scope, visited);
            scope.join();
            return "joined";
        }));

        assertThat(visited).containsExactly(0, 0);
        assertThat(result).isEqualTo("joined");
    }

    @Test
    void get_throws_DeadlineExceededException_for_a_fork_that_missed_the_deadline() {
        Throwable thrown = catchThrowable(() -> host.run(() -> PARTIAL.scopeRun(scope -> {
            Fork<Integer> done = scope.fork(() -> 7);
            Fork<Integer> late = scope.fork(() -> {
                while (!done.state().isEnded()) {
                    Polling.pause();
                }
                host.advance(ofSeconds(3));
                new CountDownLatch(1).await();
                return 8;
            });
            scope.join();
            assertThat(done.get()).isEqualTo(7);
            late.get();
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class).hasMessageStartingWith("crawl: deadline of 3 s passed");
    }

    @Test
    void a_fork_has_no_result_if_it_is_cancelled_because_a_sibling_missed_a_nested_deadline() {
        var waiting = new CountDownLatch(1);
        var cancelled = new AtomicReference<Fork<Integer>>();

        Throwable thrown = catchThrowable(() -> host.run(() -> PARTIAL.scopeRun(scope -> {
            cancelled.set(scope.fork(() -> {
                waiting.countDown();
                new CountDownLatch(1).await();
                return 7;
            }));
            scope.forkRun(() -> FanOut.unlimited().withTimeout(ofSeconds(1)).run(() -> {
                waiting.await();
                host.advance(ofSeconds(1));
                new CountDownLatch(1).await();
            }));
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> cancelled.get().get())
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void other_forms_still_throw_DeadlineExceededException() throws Exception {
        Throwable thrown = catchThrowable(() -> atDeadline(function -> PARTIAL.toleratingAll().map(TASKS, function)));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(catchThrowable(() -> atDeadline(function -> PARTIAL.quorum(6, TASKS, task -> {
            Integer result = task == 1 ? task : function.apply(task);
            return result;
        })))).isInstanceOf(DeadlineExceededException.class);
        assertThat(catchThrowable(() -> atDeadline(
                        function -> PARTIAL.toleratingAll().stream(TASKS, function).toList())))
                .isInstanceOf(DeadlineExceededException.class);
    }

    /** The deadline also interrupts the outer task. */
    @Test
    void P5_P9_a_nested_call_returns_partial_outcomes_and_the_outer_task_stays_interrupted() throws Exception {
        var interrupted = new AtomicBoolean();
        FanOut inner = FanOut.limit(2).withName("crawl").withPartialOnDeadline();

        List<Outcome<List<Outcome<Integer>>>> outcomes =
                atDeadline(function -> PARTIAL.outcomes(List.of("outer"), outer -> {
                    List<Outcome<Integer>> result = inner.outcomes(TASKS, function);
                    interrupted.set(Thread.currentThread().isInterrupted());
                    return result;
                }));

        assertThat(outcomes).hasSize(1);
        if (outcomes.getFirst() instanceof Outcome.Success<List<Outcome<Integer>>>(List<Outcome<Integer>> result, _)) {
            assertPartial(result);
        }
        assertThat(outcomes.getFirst()).isInstanceOf(Outcome.Success.class);
        assertThat(interrupted.get()).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void P5_a_nested_call_throws_InterruptedException_if_the_outer_run_fails() throws Exception {
        var thrownInTask = new AtomicReference<Throwable>();
        var failing = new CountDownLatch(1);

        Throwable thrown = catchThrowable(() -> host.call(() -> PARTIAL.map(List.of(0, 1), outer -> {
            if (outer == 0) {
                failing.await();
                throw new IllegalStateException("no");
            }
            try {
                return PARTIAL.outcomes(TASKS, task -> {
                    failing.countDown();
                    new CountDownLatch(1).await();
                    return task;
                });
            } catch (InterruptedException e) {
                thrownInTask.set(e);
                throw e;
            }
        })));

        assertThat(thrown).hasMessage("no");
        assertThat(thrownInTask.get()).isInstanceOf(InterruptedException.class);
    }
}

package dev.braid.deadline;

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

/** The result of {@code outcomes} when the deadline passes, on a clock that the test moves. */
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

    /** Task 1 fails. Tasks 2 and later run until the deadline, when task 3 still returns a result. */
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
            await(blocked);
            host.advance(ofSeconds(3));
        });
        A result = host.call(() -> call.of(task -> work(task, blocked)));
        clock.join();
        return result;
    }

    private interface Call<A> {
        A of(TaskFunction<Integer, Integer, Exception> function) throws Exception;
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void assertPartial(List<Outcome<Integer>> outcomes) {
        assertThat(outcomes.get(0)).isEqualTo(new Outcome.Success<>(0));
        assertThat(outcomes.get(1)).isInstanceOf(Outcome.Failure.class);
        assertThat(outcomes.get(3)).as("a success stays a success").isEqualTo(new Outcome.Success<>(3));
        for (int index = 2; index < outcomes.size(); index += index == 2 ? 2 : 1) {
            assertThat(outcomes.get(index)).as("task " + index).isInstanceOf(Outcome.Cancelled.class);
            if (outcomes.get(index) instanceof Outcome.Cancelled<Integer>(Throwable cause, Optional<Throwable> thrown, _)) {
                assertThat(cause)
                        .isInstanceOf(DeadlineExceededException.class)
                        .hasMessageStartingWith("crawl: ")
                        .hasMessageContaining("still running: crawl/");
                assertThat(thrown.isPresent()).as("the task had started").isEqualTo(index == 2);
                thrown.ifPresent(t -> assertThat(t).isInstanceOf(InterruptedException.class));
            }
        }
    }

    @Test
    void P1_P6_P9_finished_tasks_are_returned_in_order_and_the_others_are_cancelled() throws Exception {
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
    void for_an_iterator_the_result_has_the_tasks_taken_before_the_deadline() throws Exception {
        assertPartial(atDeadline(function -> {
            List<Outcome<Integer>> outcomes = PARTIAL.outcomes(TASKS.iterator(), function);
            assertThat(outcomes).hasSize(4);
            return outcomes;
        }));
        assertPartial(atDeadline(function -> {
            List<Outcome<Integer>> outcomes = PARTIAL.outcomes(TASKS.stream(), function);
            assertThat(outcomes).hasSize(4);
            return outcomes;
        }));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3_000})
    void for_an_iterator_that_blocks_the_result_has_the_tasks_it_returned(int given) throws Exception {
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
            await(inside);
            host.advance(ofSeconds(3));
        });

        List<Outcome<Integer>> outcomes = host.call(() -> PARTIAL.outcomes(tasks, task -> {
            if (task == 0) {
                inside.await();
            }
            return task;
        }));

        clock.join();
        assertThat(outcomes).hasSize(given).allMatch(
                outcome -> outcome instanceof Outcome.Success || outcome instanceof Outcome.Cancelled);
    }

    @Test
    void for_an_iterator_that_had_ended_the_result_has_all_tasks_even_those_set_aside() throws Exception {
        List<Outcome<Integer>> outcomes = atDeadline(function -> PARTIAL.withLimitPer((Integer task) -> task < 4 ? task : 2, 1)
                .outcomes(TASKS.iterator(), function));

        assertPartial(outcomes);
    }

    @Test
    void P9_a_surrounding_deadline_also_returns_partial_outcomes() throws Exception {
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
    void P9_a_deadline_that_passes_after_the_last_task_removes_no_result() throws Exception {
        List<Outcome<Integer>> outcomes = host.call(() -> PARTIAL.outcomes(List.of(0), task -> {
            host.advance(ofSeconds(3));
            Thread.interrupted();
            return task;
        }));

        assertThat(outcomes).containsExactly(new Outcome.Success<>(0));
    }

    @Test
    void P5_an_interrupt_of_the_caller_is_thrown_before_and_after_the_deadline() throws Exception {
        for (UnaryOperator<FanOut> interruption : List.<UnaryOperator<FanOut>>of(UnaryOperator.identity(), FanOut::withoutInterrupts)) {
            for (boolean after : new boolean[] {true, false}) {
                Thread caller = Thread.currentThread();
                var started = new CountDownLatch(1);
                var passed = new CountDownLatch(1);
                Thread clock = Thread.ofPlatform().start(() -> {
                    await(started);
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
                        Thread.onSpinWait(); // until the caller has noticed the interrupt
                    }
                    return task;
                })));

                assertThat(thrown).isInstanceOf(InterruptedException.class);
                clock.join();
            }
        }
    }

    @Test
    void any_other_cancel_is_thrown() throws Exception {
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

    /** Visits page 0, then one that is answered too late. */
    private void crawl(Scope<RuntimeException> scope, Collection<Integer> visited) {
        visited.add(0);
        scope.forkRun(() -> {
            host.advance(ofSeconds(3));
            new CountDownLatch(1).await();
            visited.add(1);
        });
    }

    @Test
    void a_scope_returns_what_its_tasks_have_done_by_the_deadline() throws Exception {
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
    void a_fork_that_the_deadline_ended_throws_it_when_its_result_is_wanted() {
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
    void a_fork_that_was_cancelled_because_another_ones_deadline_passed_has_no_result() {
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
    void other_forms_throw_the_deadline() throws Exception {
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
    void P5_P9_a_task_that_calls_outcomes_under_the_same_deadline_gets_the_outcomes_and_stays_interrupted() throws Exception {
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
    void P5_a_task_that_calls_outcomes_and_is_cancelled_for_another_reason_gets_an_InterruptedException() throws Exception {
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

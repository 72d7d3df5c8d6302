package dev.braid.test;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CompletionQueue;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A late result is discarded once, and not at all if the caller receives the same object or an equal ID. */
class LateResultOwnershipTest {

    /** The tasks in these tests are their own durations, in milliseconds. */
    private static final int FAST = 500;

    private static final int LATE = 2_500;

    /** The ways to run tasks and receive the results of those that succeed. */
    enum Form {
        OUTCOMES,
        FIRST_SUCCESS,
        SCOPE,
        COMPLETION_QUEUE,
        INVOKE_ALL,
        INVOKE_ANY;

        List<Object> run(FanOut policy, List<Integer> tasks, TaskFunction<Integer, Object, Exception> function) throws Exception {
            List<Callable<Object>> calls = tasks.stream().<Callable<Object>>map(task -> () -> function.apply(task)).toList();
            return switch (this) {
                case OUTCOMES -> policy.toleratingAll().map(tasks, function);
                case FIRST_SUCCESS -> List.of(policy.firstSuccess(tasks, function));
                case SCOPE -> policy.toleratingAll().scope((Scope<Exception> scope) -> scope
                        .joinOutcomes(tasks.stream().map(task -> scope.<Integer, Object>fork(task, function)).toList())
                        .stream()
                        .filter(Outcome.Success.class::isInstance)
                        .map(outcome -> outcome.orElseGet(Throwable::toString))
                        .toList());
                case COMPLETION_QUEUE -> policy.toleratingAll().scope((Scope<Exception> scope) -> takeAll(scope, tasks, function));
                case INVOKE_ALL -> {
                    try (var executor = policy.executor()) {
                        List<Future<Object>> futures = executor.invokeAll(calls);
                        yield futures.stream().filter(future -> future.state() == Future.State.SUCCESS).map(Future::resultNow).toList();
                    }
                }
                case INVOKE_ANY -> {
                    try (var executor = policy.executor()) {
                        Object winner = executor.invokeAny(calls);
                        awaitLosers();
                        yield List.of(winner);
                    }
                }
            };
        }
    }

    /** A pool of one connection, which its users return by closing it. */
    private static final class Pool implements AutoCloseable {

        private final Semaphore free = new Semaphore(1);

        Pool query(int millis) {
            assertThat(free.tryAcquire()).as("the connection is free").isTrue();
            return after(millis, this);
        }

        @Override
        public void close() {
            free.release();
        }
    }

    private static FanOut discardingInto(List<Object> discarded) {
        return FanOut.limit(4).withTaskTimeout(ofSeconds(2)).handlingDiscarded(Object.class, discarded::add);
    }

    private static FanOut closing() {
        return FanOut.limit(1).withTaskTimeout(ofSeconds(2)).closingDiscarded();
    }

    /** Returns {@code result} after the given time. If the task is cancelled meanwhile, its interrupt is left pending. */
    private static <R> R after(int millis, R result) {
        Duration end = VirtualTime.elapsed().plusMillis(millis);
        boolean interrupted = false;
        while (VirtualTime.elapsed().compareTo(end) < 0) {
            try {
                Context.detached().run(() -> Context.sleep(end.minus(VirtualTime.elapsed())));
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return result;
    }

    /** Waits in virtual time, because an executor's {@code close()} would wait in real time. */
    private static void awaitLosers() throws InterruptedException {
        Context.sleep(ofSeconds(60));
    }

    /** An idempotent write, which returns an equal ID on every call. */
    private static Object upsert(int millis) {
        return after(millis, String.valueOf("row".toCharArray()));
    }

    private static List<Object> takeAll(Scope<Exception> scope, List<Integer> tasks, TaskFunction<Integer, Object, Exception> function)
            throws Exception {
        CompletionQueue<Object, Exception> queue = scope.completionQueue();
        tasks.forEach(task -> queue.fork(task, function));
        List<Object> taken = new ArrayList<>();
        while (queue.hasNext()) {
            taken.add(queue.next());
        }
        return taken;
    }

    @ParameterizedTest
    @EnumSource
    void a_late_id_does_not_undo_an_equal_id_that_the_caller_receives(Form form) throws Exception {
        for (int limit : List.of(1, 2)) {
            for (List<Integer> tasks : List.of(List.of(LATE, FAST), List.of(FAST, LATE))) {
                VirtualTime.explore(10, () -> {
                    List<Object> undone = new CopyOnWriteArrayList<>();

                    assertThat(form.run(discardingInto(undone).withLimit(limit), tasks, millis -> upsert(millis))).containsExactly("row");
                    assertThat(undone).as("%s with limit %d", tasks, limit).isEmpty();
                });
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COMPLETION_QUEUE")
    void an_object_that_is_returned_late_and_then_in_time_is_not_discarded(Form form) throws Exception {
        VirtualTime.explore(10, () -> {
            List<Object> discarded = new CopyOnWriteArrayList<>();
            var shared = new Object();

            assertThat(form.run(discardingInto(discarded).withLimit(1), List.of(LATE, FAST), millis -> after(millis, shared)))
                    .containsExactly(shared);
            assertThat(discarded).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COMPLETION_QUEUE")
    void an_object_that_several_tasks_return_late_is_discarded_once(Form form) throws Exception {
        VirtualTime.explore(10, () -> {
            List<Object> discarded = new CopyOnWriteArrayList<>();
            var shared = new Object();

            form.run(discardingInto(discarded), List.of(LATE, LATE + 100, FAST), millis -> after(millis, millis == FAST ? "ok" : shared));

            assertThat(discarded).containsExactly(shared);
        });
    }

    @ParameterizedTest
    @EnumSource
    void each_of_several_late_ids_is_discarded(Form form) throws Exception {
        VirtualTime.explore(10, () -> {
            List<Object> discarded = new CopyOnWriteArrayList<>();

            assertThat(form.run(discardingInto(discarded), List.of(LATE, LATE + 1, FAST), millis -> after(millis, millis)))
                    .containsExactly(FAST);
            assertThat(discarded).containsExactlyInAnyOrder(LATE, LATE + 1);
        });
    }

    @VirtualTimeTest(schedules = 20)
    void an_object_that_several_cancelled_tasks_return_is_discarded_once() {
        List<Object> discarded = new CopyOnWriteArrayList<>();
        FanOut policy = discardingInto(discarded).withTimeout(ofSeconds(1));
        List<Integer> tasks = List.of(1_100, 1_200, 1_300);
        TaskFunction<Integer, Object, Exception> function = millis -> after(millis, policy);

        assertThatThrownBy(() -> policy.map(tasks, function)).isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> Form.SCOPE.run(policy, tasks, function)).isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> policy.collect(tasks, function, Collectors.toList())).isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> Pipeline.from(tasks).parallel(policy, function).toList()).isInstanceOf(DeadlineExceededException.class);

        assertThat(discarded).as("one for each call").hasSize(4);
    }

    @ParameterizedTest
    @EnumSource
    void a_retry_does_not_undo_an_id_that_another_task_is_about_to_return(Form form) throws Exception {
        VirtualTime.explore(10, () -> {
            List<Object> undone = new CopyOnWriteArrayList<>();
            FanOut policy = discardingInto(undone).withLimit(1).withRetry(Retry.times(1).onTimeout());

            assertThat(form.run(policy, List.of(LATE, FAST), millis -> upsert(millis))).containsExactly("row");
            assertThat(undone).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FIRST_SUCCESS", "INVOKE_ANY"})
    void a_retried_loser_does_not_discard_the_winners_object(Form race) throws Exception {
        VirtualTime.explore(10, () -> {
            List<Object> discarded = new CopyOnWriteArrayList<>();
            FanOut policy = discardingInto(discarded).withLimit(1).withRetry(Retry.times(1).onTimeout());

            assertThat(race.run(policy, List.of(LATE, FAST), millis -> after(millis, race))).containsExactly(race);
            assertThat(discarded).isEmpty();
        });
    }

    @VirtualTimeTest(schedules = 20)
    void a_rejected_result_that_the_hedge_returns_late_too_is_discarded_once() throws Exception {
        List<Object> discarded = new CopyOnWriteArrayList<>();
        FanOut policy = discardingInto(discarded).withHedge(ofSeconds(1)).withRetry(Retry.times(1).onResult("row"::equals));
        var calls = new AtomicInteger();

        assertThat(policy.call(() -> calls.incrementAndGet() <= 2 ? upsert(1_500) : "ok")).isEqualTo("ok");
        assertThat(discarded).containsExactly("row");
    }

    @VirtualTimeTest(schedules = 20)
    void the_late_attempt_of_a_hedge_does_not_undo_the_winners_id() throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();
        FanOut policy = discardingInto(undone).withHedge(ofSeconds(1));
        var calls = new AtomicInteger();
        TaskFunction<Integer, Object, Exception> slowFirst = _ -> upsert(calls.incrementAndGet() % 2 == 1 ? 2_100 : 1_500);

        assertThat(policy.map(List.of(1), slowFirst)).containsExactly("row");
        assertThat(policy.stream(List.of(1), slowFirst)).containsExactly("row");
        assertThat(Pipeline.of(1).parallel(policy, slowFirst).toList()).containsExactly("row");
        assertThat(undone).isEmpty();
    }

    @VirtualTimeTest(schedules = 20)
    void a_late_id_does_not_undo_an_equal_id_that_distinct_keeps() throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();
        FanOut policy = discardingInto(undone).withLimit(1).toleratingAll();

        assertThat(Pipeline.of(LATE, FAST, LATE).parallel(policy, millis -> upsert(millis)).distinct().toList()).containsExactly("row");
        assertThat(undone).isEmpty();
    }

    @VirtualTimeTest(schedules = 20)
    void a_result_that_the_next_stage_passes_on_late_is_discarded_once() throws Exception {
        List<Object> discarded = new CopyOnWriteArrayList<>();
        FanOut policy = discardingInto(discarded).toleratingAll();

        Pipeline<Object> rows = Pipeline.of(FAST).parallel(policy, millis -> upsert(millis));

        assertThat(rows.parallel(policy, row -> after(LATE, row)).toList()).isEmpty();
        assertThat(discarded).containsExactly("row");
    }

    @VirtualTimeTest(schedules = 20)
    void a_task_that_returns_its_own_element_late_is_retried_with_that_element_intact() throws Exception {
        List<Object> discarded = new CopyOnWriteArrayList<>();
        FanOut policy = discardingInto(discarded).withRetry(Retry.times(1).onTimeout());
        var calls = new AtomicInteger();
        TaskFunction<AtomicInteger, Object, Exception> lateFirst = count -> after(count.incrementAndGet() % 2 == 1 ? LATE : FAST, count);

        assertThat(policy.map(List.of(calls), lateFirst)).containsExactly(calls);
        assertThat(policy.map(Map.of("key", calls), lateFirst)).containsEntry("key", calls);
        assertThat(discarded).isEmpty();
    }

    @VirtualTimeTest(schedules = 20)
    void a_late_connection_returns_to_its_pool_before_the_retry() throws Exception {
        var pool = new Pool();
        var calls = new AtomicInteger();

        closing().withRetry(Retry.times(2).onTimeout()).call(() -> pool.query(calls.incrementAndGet() < 3 ? LATE : FAST)).close();

        assertThat(pool.free.availablePermits()).isEqualTo(1);
    }

    @VirtualTimeTest(schedules = 20)
    void a_stream_or_stage_that_tolerates_timeouts_does_not_accumulate_late_connections() throws Exception {
        var pool = new Pool();
        FanOut policy = closing().toleratingAll().withWindow(1);
        List<Integer> tasks = List.of(LATE, LATE, LATE, FAST);

        try (Stream<Pool> results = policy.stream(tasks, pool::query)) {
            assertThat(results.peek(Pool::close).toList()).hasSize(1);
        }
        assertThat(Pipeline.from(tasks).parallel(policy, pool::query).peek(Pool::close).toList()).hasSize(1);

        assertThat(pool.free.availablePermits()).isEqualTo(1);
    }

    @VirtualTimeTest(schedules = 20)
    void a_long_lived_scope_returns_late_connections_whenever_its_block_has_waited() throws Exception {
        var pool = new Pool();

        closing().toleratingAll().scopeRun((Scope<Exception> scope) -> {
            var inTime = scope.fork(FAST, pool::query);
            scope.join();
            inTime.get().close();
            for (int round = 0; round < 2; round++) {
                var _ = scope.fork(LATE, pool::query);
                scope.join();
                assertThat(pool.free.availablePermits()).isEqualTo(1);
                assertThat(takeAll(scope, List.of(LATE), pool::query)).isEmpty();
                assertThat(pool.free.availablePermits()).isEqualTo(1);
            }
        });

        assertThat(pool.free.availablePermits()).isEqualTo(1);
    }

    @VirtualTimeTest(schedules = 20)
    void a_late_part_returns_its_connection_once_the_block_has_asked_for_it() throws Exception {
        var pool = new Pool();

        int free = closing().parts(parts -> {
            assertThat(parts.optional("late", () -> pool.query(LATE)).outcome()).isInstanceOf(Outcome.Failure.class);
            return pool.free.availablePermits();
        });

        assertThat(free).isEqualTo(1);
    }

    @VirtualTimeTest(schedules = 20)
    void a_loser_of_invokeAny_returns_a_connection_that_the_caller_had_returned_first() throws Exception {
        var pool = new Pool();
        List<Callable<Pool>> queries = List.of(() -> pool.query(FAST), () -> after(1_000, pool).query(FAST));

        try (var executor = closing().withLimit(2).executor()) {
            executor.invokeAny(queries).close();
            awaitLosers();
        }

        assertThat(pool.free.availablePermits()).isEqualTo(1);
    }

    /** The first task's connection is discarded while the second task, which then borrows it, is still running. */
    @VirtualTimeTest(schedules = 20)
    void an_interrupted_invokeAll_returns_a_connection_each_time_that_it_is_borrowed() throws Exception {
        FanOut plain = FanOut.limit(2).handlingDiscarded(Pool.class, pool -> {
            pool.close();
            Context.sleep(ofSeconds(1));
        });
        for (FanOut policy : List.of(plain, plain.discardingLateResults(), plain.keepingLateResults(), plain.withTimeout(ofSeconds(60)))) {
            var pool = new Pool();
            Thread caller = Thread.currentThread();
            List<Callable<Pool>> queries = List.of(() -> pool.query(FAST), () -> {
                after(1_000, caller).interrupt();
                return after(500, pool).query(0);
            });

            try (var executor = policy.executor()) {
                assertThatThrownBy(() -> executor.invokeAll(queries.reversed())).isInstanceOf(InterruptedException.class);
                awaitLosers();
            }

            assertThat(pool.free.availablePermits()).as("%s", policy).isEqualTo(1);
        }
    }

    @VirtualTimeTest(schedules = 20)
    void a_completion_service_discards_the_result_of_a_cancelled_future() throws Exception {
        List<Object> discarded = new CopyOnWriteArrayList<>();
        try (var executor = discardingInto(discarded).executor()) {
            Future<Object> future = new ExecutorCompletionService<>(executor).submit(() -> upsert(1_000));
            Context.sleep(ofMillis(FAST));
            assertThat(future.cancel(false)).isTrue();
            awaitLosers();
        }

        assertThat(discarded).containsExactly("row");
    }

    @VirtualTimeTest(schedules = 1)
    void an_endless_scope_forgets_only_its_oldest_ids() throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();

        discardingInto(undone).withLimit(1).toleratingAll().scopeRun((Scope<Exception> scope) -> {
            assertThat(takeAll(scope, IntStream.rangeClosed(0, 8_192).boxed().toList(), id -> id)).hasSize(8_193);
            assertThat(takeAll(scope, List.of(0, 8_192), id -> after(LATE, id))).isEmpty();
        });

        assertThat(undone).containsExactly(0);
    }

    @VirtualTimeTest(schedules = 1)
    void an_endless_scope_remembers_long_strings_like_short_ones() throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();
        String page = "x".repeat(1 << 17);

        discardingInto(undone).withLimit(1).toleratingAll().scopeRun((Scope<Exception> scope) -> {
            assertThat(takeAll(scope, IntStream.rangeClosed(0, 9).boxed().toList(), id -> id + page)).hasSize(10);
            assertThat(takeAll(scope, List.of(0, 9), id -> after(LATE, id + page))).isEmpty();
        });

        assertThat(undone).isEmpty();
    }

    @VirtualTimeTest(schedules = 20)
    void an_invokeAny_without_a_winner_discards_the_late_results() {
        List<Object> discarded = new CopyOnWriteArrayList<>();
        List<Callable<Object>> writes = List.of(() -> upsert(LATE), () -> upsert(LATE));

        try (var executor = discardingInto(discarded).executor()) {
            assertThatThrownBy(() -> executor.invokeAny(writes)).isInstanceOf(ExecutionException.class);
            assertThat(discarded).containsExactly("row");
        }
    }
}

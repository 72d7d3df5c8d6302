package dev.braid.test;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CompletionQueue;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.channel.Channel;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.ManualHost;
import dev.braid.support.StalledServer;
import dev.braid.test.internal.CallerThreadHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link CallerThread}, which runs all tasks on the calling thread. */
class CallerThreadTest {

    private static final FanOut ALL = FanOut.unlimited().withName("all");

    private final List<Integer> log = new ArrayList<>(); // need not be thread-safe, because only the caller writes to it

    private Thread caller = Thread.currentThread();

    private final ManualHost clock = new ManualHost();

    /** Like {@link #run}, but uses a manual clock that only {@link #waitPast} advances. */
    private void runOnClock(TaskRunnable<InterruptedException> block) throws InterruptedException {
        ScopedValue.where(Host.CURRENT, clock).call(() -> {
            run(block);
            return true;
        });
    }

    /** Waits until the calling task is interrupted, while another thread advances the clock. */
    private void waitPast(Duration time) throws InterruptedException {
        Thread.startVirtualThread(() -> clock.advance(time));
        new CountDownLatch(1).await();
    }

    /** Runs {@code block}, and then checks that the thread has its original name and is not interrupted. */
    private <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        caller = Thread.currentThread();
        String name = caller.getName();
        try {
            CallerThread.run(block);
        } finally {
            assertThat(Thread.interrupted()).isFalse();
            assertThat(caller.getName()).isEqualTo(name);
        }
    }

    private Integer inThisThread(Integer task) {
        assertThat(Thread.currentThread()).isSameAs(caller);
        log.add(task);
        return task;
    }

    /** The ways to run tasks, each applied to the elements 1 to 5. */
    enum Form {
        MAP((policy, function) -> policy.map(List.of(1, 2, 3, 4, 5), function)),
        FOR_EACH((policy, function) -> policy.forEach(List.of(1, 2, 3, 4, 5), function::apply)),
        COLLECT((policy, function) -> policy.collect(List.of(1, 2, 3, 4, 5), function, Collectors.toList())),
        OUTCOMES((policy, function) -> assertThat(policy.outcomes(List.of(1, 2, 3, 4, 5), function))
                .hasOnlyElementsOfType(Outcome.Success.class)),
        QUORUM((policy, function) -> policy.quorum(5, List.of(1, 2, 3, 4, 5), function)),
        ITERATOR((policy, function) -> policy.forEach(List.of(1, 2, 3, 4, 5).iterator(), function::apply)),
        STREAM((policy, function) -> {
            try (Stream<Integer> stream = policy.stream(List.of(1, 2, 3, 4, 5), function)) {
                assertThat(stream).hasSize(5);
            }
        }),
        SCOPE((policy, function) -> policy.scopeRun(scope -> {
            for (int task = 1; task <= 5; task++) {
                scope.forkRun(task, function::apply);
            }
        })),
        JOINED_SCOPE((policy, function) -> policy.scopeRun(scope -> {
            for (int task = 1; task <= 5; task++) {
                scope.fork(task, function);
                scope.join();
            }
        }));

        interface Call {
            void call(FanOut policy, TaskFunction<Integer, Integer, RuntimeException> function) throws InterruptedException;
        }

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas are stateless
        final Call call;

        Form(Call call) {
            this.call = call;
        }
    }

    static final List<FanOut> POLICIES = List.of(
            ALL,
            FanOut.limit(2),
            FanOut.perCore(),
            ALL.threadPerTask(),
            ALL.withoutInterrupts(),
            FanOut.limit(3).withPermits(Permits.of(1)),
            ALL.withRate(Rate.of(1_000, ofSeconds(1))),
            ALL.withRetry(Retry.times(1)).withTaskTimeout(ofMinutes(1)).withTimeout(ofMinutes(1)),
            ALL.withHedge(ofMinutes(1)),
            ALL.withLimitPer((Integer task) -> task % 2, 1));

    @ParameterizedTest
    @EnumSource
    void all_tasks_run_on_the_calling_thread_in_order(Form form) throws InterruptedException {
        run(() -> form.call.call(ALL, this::inThisThread));

        assertThat(log).containsExactly(1, 2, 3, 4, 5);
    }

    @ParameterizedTest
    @FieldSource("POLICIES")
    void tasks_run_on_the_calling_thread_under_every_policy(FanOut policy) throws InterruptedException {
        for (Form form : Form.values()) {
            log.clear();
            run(() -> form.call.call(policy, this::inThisThread));
            assertThat(log).as("%s", form).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        }
    }

    @Test
    void a_nested_run_finishes_before_the_next_outer_task_starts() throws InterruptedException {
        run(() -> ALL.forEach(List.of(10, 20, 30), outer -> {
            inThisThread(outer);
            ALL.forEach(List.of(1, 2), inner -> inThisThread(outer + inner));
            inThisThread(outer + 9);
        }));

        assertThat(log).containsExactly(10, 11, 12, 19, 20, 21, 22, 29, 30, 31, 32, 39);
    }

    // Failures, timeouts and cancellation

    @Test
    void P3_no_task_starts_after_the_first_failure() {
        assertThatThrownBy(() -> run(() -> ALL.forEach(List.of(1, 2, 3), task -> {
                    if (inThisThread(task) == 2) {
                        throw new IOException("disk on fire");
                    }
                })))
                .isInstanceOf(IOException.class)
                .hasMessage("disk on fire");

        assertThat(log).containsExactly(1, 2);
    }

    @Test
    void a_nested_call_does_not_clear_what_a_propagator_has_set_for_the_enclosing_task() throws InterruptedException {
        var tenant = new ThreadLocal<Integer>();
        FanOut policy = ALL.withPropagator(() -> () -> {
            tenant.set(7);
            return tenant::remove;
        });

        run(() -> policy.run(() -> {
            ALL.run(() -> log.add(tenant.get()));
            log.add(tenant.get());
        }));

        assertThat(log).containsExactly(7, 7);
    }

    @Test
    void P9_a_deadline_interrupts_the_running_task_and_no_further_task_starts() {
        assertThatThrownBy(() -> runOnClock(() -> ALL.withTimeout(ofMillis(20)).forEach(List.of(1, 2, 3), task -> {
                    inThisThread(task);
                    waitPast(ofMillis(20));
                })))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(log).containsExactly(1);
    }

    @Test
    void a_task_timeout_interrupts_an_attempt_and_the_task_is_retried() throws InterruptedException {
        FanOut policy = ALL.withTaskTimeout(ofMillis(20)).withRetry(Retry.times(1).on(TaskTimeoutException.class));
        runOnClock(() -> policy.forEach(List.of(1, 2), task -> {
            inThisThread(task);
            if (log.size() == 1) {
                waitPast(ofMillis(20));
            }
        }));

        assertThat(log).containsExactly(1, 1, 2);
    }

    @Test
    void a_task_can_cancel_its_scope() throws InterruptedException {
        run(() -> ALL.scopeRun(scope -> {
            scope.forkRun(() -> scope.cancel(new IOException("enough")));
            scope.forkRun(() -> inThisThread(1));
        }));

        assertThat(log).isEmpty();
    }

    @Test
    void a_hedged_attempt_starts_after_the_original_attempt_has_failed() throws InterruptedException {
        VirtualTime.run(() -> run(() -> ALL.withHedge(Hedge.after(ofMillis(1))).forEach(List.of(1), task -> {
            inThisThread(task);
            if (log.size() == 1) {
                Context.sleep(ofMillis(20)); // long enough for the hedged attempt to become due
                throw new IllegalStateException("busy");
            }
        })));

        assertThat(log).containsExactly(1, 1);
    }

    @Test
    void backoff_uses_the_virtual_clock_inside_VirtualTime() throws InterruptedException {
        VirtualTime.run(() -> run(() -> {
            ALL.withRetry(Retry.times(1).backoff(ofMinutes(1), 2)).forEach(List.of(1, 2), task -> {
                inThisThread(task);
                if (log.size() == 1) {
                    throw new IllegalStateException("busy");
                }
            });
            assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(1));
        }));

        assertThat(log).containsExactly(1, 1, 2);
    }

    @Test
    void a_pipeline_without_parallel_stages_runs_in_the_callers_thread() throws InterruptedException {
        run(() -> assertThat(Pipeline.from(List.of(1, 2, 3)).map(this::inThisThread).toList()).containsExactly(1, 2, 3));
    }

    @Test
    void the_stages_of_a_small_pipeline_run_one_after_another() throws InterruptedException {
        run(() -> assertThat(Pipeline.from(List.of(1, 2, 3)).parallel(ALL, this::inThisThread).buffer(10).map(this::inThisThread).toList())
                .containsExactly(1, 2, 3));
    }

    @Test
    void a_parallel_sink_and_forEachOnCaller_run_in_the_callers_thread() throws InterruptedException {
        run(() -> Pipeline.of(1, 2).forEach(ALL, this::inThisThread));
        run(() -> Pipeline.of(3, 4).parallel(ALL, task -> task).forEachOnCaller(this::inThisThread));

        assertThat(log).containsExactly(1, 2, 3, 4);
    }

    // Limitations

    @Test
    void P4_tasks_that_wait_for_each_other_fail_with_a_deadlock_error() {
        var barrier = new CyclicBarrier(2);
        assertDeadlock(() -> ALL.forEach(List.of(1, 2), task -> barrier.await()), "CyclicBarrier.await");

        Channel<Integer> channel = Channel.rendezvous();
        assertDeadlock(() -> ALL.forEach(List.of(1, 2), task -> {
            if (task == 1) {
                channel.receive();
            } else {
                channel.send(task);
            }
        }), "Exchange");

        var forked = new CountDownLatch(1);
        assertDeadlock(() -> ALL.scopeRun(scope -> {
            scope.forkRun(forked::countDown);
            forked.await();
        }), "CountDownLatch.await");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100})
    void P4_a_pipeline_reports_a_deadlock_if_its_elements_do_not_fit_in_its_buffers(int buffer) {
        List<Integer> numbers = IntStream.range(0, 200).boxed().toList();
        assertDeadlock(() -> Pipeline.from(numbers).map(task -> task).buffer(buffer).toList(), "pipeline");
    }

    private static void assertDeadlock(TaskRunnable<Exception> block, String place) {
        try (var host = new CallerThreadHost(SystemHost.INSTANCE, ofMillis(200))) {
            assertThatThrownBy(() -> CallerThread.callOn(host, () -> {
                        block.run();
                        return "";
                    }))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageStartingWith("caller thread: a task is blocked, possibly on other tasks that cannot start because all tasks run"
                            + " sequentially on this thread; use VirtualTime to test tasks that wait for each other:\n")
                    .hasMessageContaining(place);
        }
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void a_task_that_waits_for_a_silent_server_is_interrupted_as_blocked() throws Exception {
        try (var server = new StalledServer()) {
            var test = new FutureTask<>(() -> {
                try (var host = new CallerThreadHost(SystemHost.INSTANCE, ofMillis(200))) {
                    return CallerThread.callOn(host, () -> ALL.map(List.of(1, 2), _ -> server.download()));
                }
            });
            Thread.startVirtualThread(test);

            assertThatThrownBy(test::get).cause().hasMessageStartingWith("caller thread: a task is blocked");
        }
    }

    @Test
    void a_task_may_wait_for_other_threads_once_all_tasks_have_started() throws InterruptedException {
        try (var host = new CallerThreadHost(SystemHost.INSTANCE, ofMillis(100))) {
            CallerThread.callOn(host, () -> ALL.map(IntStream.range(0, 3).boxed().toList(), task -> {
                if (task == 2) {
                    Thread.startVirtualThread(() -> {}).join();
                    var late = new CountDownLatch(1);
                    Thread.startVirtualThread(() -> {
                        LockSupport.parkNanos(300_000_000);
                        late.countDown();
                    });
                    late.await();
                }
                return task;
            }));
        }
    }

    @Test
    void a_fork_cannot_join_its_scope() {
        assertThatThrownBy(() -> run(() -> ALL.scopeRun((Scope<InterruptedException> scope) -> scope.forkRun(scope::join))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("which would wait for itself");
    }

    @Test
    void CallerThread_run_is_rejected_inside_a_task() {
        assertThatThrownBy(() -> ALL.forEach(List.of(1), task -> CallerThread.run(() -> {})))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("CallerThread.run cannot be called inside a task or Context.call; wrap the whole run");
    }

    @Test
    void an_executor_runs_each_task_during_submission() throws Exception {
        run(() -> {
            for (FanOut policy : List.of(ALL, ALL.withTaskTimeout(Duration.ofMinutes(1)))) {
                try (ExecutorService executor = policy.executor()) {
                    assertThat(executor.submit(() -> inThisThread(1)).get()).isEqualTo(1);
                    assertThat(CompletableFuture.supplyAsync(() -> inThisThread(2), executor).join()).isEqualTo(2);
                }
            }
        });

        assertThat(log).containsExactly(1, 2, 1, 2);
    }

    @Test
    void waiting_for_a_part_runs_the_pending_parts_on_the_calling_thread() throws Exception {
        Thread caller = Thread.currentThread();

        String page = CallerThread.call(() -> FanOut.unlimited().parts(parts -> {
            var product = parts.required("product", () -> "tea");
            var reviews = parts.optional("reviews", () -> product.get() + (Thread.currentThread() == caller ? " is good" : " is bad"));
            return reviews.or("no reviews");
        }));

        assertThat(page).isEqualTo("tea is good");
    }

    @Test
    void waiting_for_a_completion_queue_runs_its_forks() throws Exception {
        List<Integer> depths = new ArrayList<>();

        CallerThread.run(() -> FanOut.limit(4).scopeRun(scope -> {
            CompletionQueue<Integer, RuntimeException> queue = scope.completionQueue();
            queue.fork(() -> 1);
            while (queue.hasNext()) {
                int depth = queue.next();
                depths.add(depth);
                if (depth < 3) {
                    queue.fork(() -> depth + 1);
                }
            }
        }));

        assertThat(depths).containsExactly(1, 2, 3);
    }
}

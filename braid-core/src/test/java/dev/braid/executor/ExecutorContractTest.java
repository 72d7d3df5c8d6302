package dev.braid.executor;

import static java.time.Duration.ofHours;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the documented contract of {@link ExecutorService} and its futures, method by method. The tests also run against the JDK's own
 * executor, to confirm that their expectations are correct.
 */
@ParameterizedClass
@EnumSource(ExecutorContractTest.Kind.class)
class ExecutorContractTest {

    enum Kind {
        JDK {
            @Override
            ExecutorService create() {
                return Executors.newVirtualThreadPerTaskExecutor();
            }
        },
        UNLIMITED {
            @Override
            ExecutorService create() {
                return FanOut.unlimited().executor();
            }
        },
        LIMITED {
            @Override
            ExecutorService create() {
                return FanOut.limit(3).withWindow(1).executor();
            }
        },
        LIMITED_BY_KEY {
            @Override
            ExecutorService create() {
                return FanOut.unlimited().withLimitPer(Object::getClass, 3).executor();
            }
        },
        WITH_CALLS {
            @Override
            ExecutorService create() {
                return FanOut.unlimited()
                        .withTimeout(ofHours(1))
                        .withPermits(Permits.of(3))
                        .withObserver(new Observer() {})
                        .executor();
            }
        };

        abstract ExecutorService create();
    }

    private final Kind kind;

    ExecutorContractTest(Kind kind) {
        this.kind = kind;
    }

    private static final class Blocker implements Callable<String>, Runnable {

        final CountDownLatch started = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);
        final CountDownLatch interrupted = new CountDownLatch(1);

        @Override
        public String call() throws InterruptedException {
            started.countDown();
            try {
                released.await();
                return "done";
            } catch (InterruptedException e) {
                interrupted.countDown();
                throw e;
            }
        }

        @Override
        public void run() {
            try {
                call();
            } catch (InterruptedException _) {
                // an interrupt just stops the task
            }
        }
    }

    // execute

    @Test
    void execute_runs_the_command_in_another_thread() throws InterruptedException {
        var thread = new AtomicReference<Thread>();
        try (ExecutorService executor = kind.create()) {
            executor.execute(() -> thread.set(Thread.currentThread()));
        }

        assertThat(thread.get()).isNotNull().isNotSameAs(Thread.currentThread());
    }

    @Test
    void an_exception_from_a_command_goes_to_the_uncaught_exception_handler_of_its_thread() throws Exception {
        var uncaught = new CompletableFuture<Throwable>();
        var failure = new IllegalStateException("disk on fire");
        try (ExecutorService executor = kind.create()) {
            executor.execute(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> uncaught.complete(thrown));
                throw failure;
            });

            assertThat(uncaught.get()).isSameAs(failure);
        }
    }

    @Test
    @SuppressWarnings("NullAway")
    void null_is_rejected() {
        try (ExecutorService executor = kind.create()) {
            assertThatThrownBy(() -> executor.execute(null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.submit((Runnable) null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.submit(null, 1)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.submit((Callable<?>) null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.invokeAll(null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.invokeAll(Arrays.asList(() -> 1, null))).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.invokeAny(null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> executor.invokeAny(Arrays.asList((Callable<?>) null))).isInstanceOf(NullPointerException.class);
        }
    }

    // submit and Future

    @Test
    void submit_returns_the_result() throws Exception {
        try (ExecutorService executor = kind.create()) {
            assertThat(executor.submit(() -> "text").get()).isEqualTo("text");
            assertThat(executor.submit(() -> {}, "given").get()).isEqualTo("given");
            assertThat(executor.submit(() -> {}).get()).isNull();
        }
    }

    @Test
    void the_failure_of_a_submitted_task_is_reported_through_its_future() throws Exception {
        var failure = new IOException("disk on fire");
        try (ExecutorService executor = kind.create()) {
            Future<?> future = executor.submit(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> {
                    throw new AssertionError(thrown);
                });
                throw failure;
            });

            assertThatThrownBy(future::get).isInstanceOf(ExecutionException.class).cause().isSameAs(failure);
            assertThat(future.isDone()).isTrue();
            assertThat(future.isCancelled()).isFalse();
            assertThat(future.state()).isEqualTo(Future.State.FAILED);
            assertThat(future.exceptionNow()).isSameAs(failure);
            assertThatThrownBy(future::resultNow).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void a_future_is_done_when_its_task_finishes() throws Exception {
        var task = new Blocker();
        try (ExecutorService executor = kind.create()) {
            Future<String> future = executor.submit((Callable<String>) task);
            task.started.await();

            assertThat(future.isDone()).isFalse();
            assertThat(future.state()).isEqualTo(Future.State.RUNNING);
            assertThatThrownBy(() -> future.get(1, MILLISECONDS)).isInstanceOf(TimeoutException.class);
            assertThatThrownBy(future::resultNow).isInstanceOf(IllegalStateException.class);

            task.released.countDown();
            assertThat(future.get(1, HOURS)).isEqualTo("done");
            assertThat(future.isDone()).isTrue();
            assertThat(future.state()).isEqualTo(Future.State.SUCCESS);
            assertThat(future.resultNow()).isEqualTo("done");
            assertThat(future.cancel(true)).isFalse();
            assertThat(future.isCancelled()).isFalse();
        }
    }

    @Test
    void get_throws_if_its_caller_is_interrupted() throws Exception {
        var task = new Blocker();
        try (ExecutorService executor = kind.create()) {
            Future<String> future = executor.submit((Callable<String>) task);
            Thread.currentThread().interrupt();

            assertThatThrownBy(future::get).isInstanceOf(InterruptedException.class);
            assertThat(future.isDone()).isFalse();
            task.released.countDown();
        }
    }

    @Test
    void cancel_interrupts_a_running_task() throws Exception {
        var task = new Blocker();
        try (ExecutorService executor = kind.create()) {
            Future<String> future = executor.submit((Callable<String>) task);
            task.started.await();

            assertThat(future.cancel(true)).isTrue();
            assertThat(future.cancel(true)).isFalse();
            assertThat(future.isCancelled()).isTrue();
            assertThat(future.isDone()).isTrue();
            assertThat(future.state()).isEqualTo(Future.State.CANCELLED);
            assertThatThrownBy(future::get).isInstanceOf(CancellationException.class);
            task.interrupted.await();
        }
    }

    @Test
    void cancel_without_interrupt_leaves_a_running_task_alone() throws Exception {
        var task = new Blocker();
        Future<String> future;
        try (ExecutorService executor = kind.create()) {
            future = executor.submit((Callable<String>) task);
            task.started.await();

            assertThat(future.cancel(false)).isTrue();
            assertThatThrownBy(future::get).isInstanceOf(CancellationException.class);
            task.released.countDown();
        }
        assertThat(task.interrupted.getCount()).isEqualTo(1);
        assertThat(future.isCancelled()).isTrue();
    }

    @Test
    void a_completion_service_returns_futures_in_completion_order_and_supports_cancellation() throws Exception {
        var slow = new Blocker();
        try (ExecutorService executor = kind.create()) {
            var service = new ExecutorCompletionService<String>(executor);
            Future<String> first = service.submit(slow);
            Future<String> second = service.submit(() -> "quick");

            assertThat(service.take()).isSameAs(second);
            slow.started.await();
            assertThat(first.cancel(true)).isTrue();
            assertThat(service.take()).isSameAs(first);
            slow.interrupted.await();
            assertThat(service.submit(() -> Thread.currentThread().isInterrupted() ? "interrupted" : "clean").get()).isEqualTo("clean");
        }
    }

    // invokeAll

    @Test
    void invokeAll_waits_for_all_tasks_and_returns_their_futures_in_input_order() throws Exception {
        try (ExecutorService executor = kind.create()) {
            List<Callable<Integer>> tasks = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                int number = i;
                tasks.add(() -> 10 / (number - 3));
            }
            List<Future<Integer>> futures = executor.invokeAll(tasks);

            assertThat(futures).hasSize(20).allMatch(Future::isDone);
            assertThat(futures.get(3).exceptionNow()).isInstanceOf(ArithmeticException.class);
            assertThat(futures.get(5).resultNow()).isEqualTo(5);
            assertThat(executor.<Integer>invokeAll(List.of())).isEmpty();
        }
    }

    @Test
    void invokeAll_cancels_unfinished_tasks_at_the_timeout() throws Exception {
        var slow = new Blocker();
        try (ExecutorService executor = kind.create()) {
            List<Callable<String>> tasks = List.of(() -> "quick", slow);
            List<Future<String>> futures = executor.invokeAll(tasks, 10, MILLISECONDS);

            assertThat(futures).hasSize(2).allMatch(Future::isDone);
            assertThat(futures.get(1).isCancelled()).isTrue();
            assertThat(executor.invokeAll(tasks.subList(0, 1), 1, HOURS).getFirst().get()).isEqualTo("quick");
        }
    }

    @Test
    void invokeAll_cancels_its_tasks_when_its_caller_is_interrupted() throws Exception {
        var slow = new Blocker();
        try (ExecutorService executor = kind.create()) {
            Thread caller = Thread.currentThread();
            Callable<String> interrupting = () -> {
                slow.started.await();
                caller.interrupt();
                return "";
            };

            assertThatThrownBy(() -> executor.invokeAll(List.of(slow, interrupting))).isInstanceOf(InterruptedException.class);
            slow.interrupted.await();
        }
    }

    // invokeAny

    @Test
    void invokeAny_returns_a_result_despite_failures_and_cancels_the_rest() throws Exception {
        var slow = new Blocker();
        try (ExecutorService executor = kind.create()) {
            List<Callable<String>> tasks = List.of(
                    slow,
                    () -> {
                        throw new IOException("down");
                    },
                    () -> {
                        slow.started.await();
                        return "up";
                    });

            assertThat(executor.invokeAny(tasks)).isEqualTo("up");
            slow.interrupted.await();
        }
    }

    @Test
    void invokeAny_throws_if_no_task_succeeds() {
        try (ExecutorService executor = kind.create()) {
            Callable<String> failing = () -> {
                throw new IOException("down");
            };

            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(() -> executor.invokeAny(List.of(failing, failing)))
                    .withCauseInstanceOf(IOException.class);
            assertThatThrownBy(() -> executor.invokeAny(List.of())).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void invokeAny_honors_its_timeout() throws Exception {
        try (ExecutorService executor = kind.create()) {
            assertThatThrownBy(() -> executor.invokeAny(List.of(new Blocker()), 1, MILLISECONDS)).isInstanceOf(TimeoutException.class);
            String result = executor.invokeAny(List.of(() -> "up"), 1, HOURS);
            assertThat(result).isEqualTo("up");
        }
    }

    // shutdown

    @Test
    void shutdown_lets_submitted_tasks_finish_and_rejects_new_ones() throws Exception {
        var task = new Blocker();
        try (ExecutorService executor = kind.create()) {
            Future<String> future = executor.submit((Callable<String>) task);
            Future<String> second = executor.submit(() -> "second");
            assertThat(executor.isShutdown()).isFalse();
            assertThat(executor.isTerminated()).isFalse();

            executor.shutdown();
            executor.shutdown();

            assertThat(executor.isShutdown()).isTrue();
            assertThat(executor.isTerminated()).isFalse();
            assertThatThrownBy(() -> executor.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
            assertThatThrownBy(() -> executor.submit(() -> 1)).isInstanceOf(RejectedExecutionException.class);
            assertThatThrownBy(() -> executor.invokeAll(List.of(() -> 1))).isInstanceOf(RejectedExecutionException.class);
            assertThat(executor.awaitTermination(1, MILLISECONDS)).isFalse();

            task.released.countDown();
            assertThat(executor.awaitTermination(1, HOURS)).isTrue();
            assertThat(executor.isTerminated()).isTrue();
            assertThat(future.resultNow()).isEqualTo("done");
            assertThat(second.resultNow()).isEqualTo("second");
        }
    }

    @Test
    void an_executor_without_tasks_terminates_at_once() throws Exception {
        try (ExecutorService executor = kind.create()) {
            executor.shutdown();

            assertThat(executor.isTerminated()).isTrue();
            assertThat(executor.awaitTermination(0, NANOSECONDS)).isTrue();
        }
    }

    @Test
    void shutdownNow_interrupts_running_tasks() throws Exception {
        var task = new Blocker();
        try (ExecutorService executor = kind.create()) {
            executor.execute(task);
            task.started.await();

            assertThat(executor.shutdownNow()).isEmpty();
            assertThat(executor.isShutdown()).isTrue();
            task.interrupted.await();
            assertThat(executor.awaitTermination(1, HOURS)).isTrue();
        }
    }

    private interface Invocation {

        void invoke(ExecutorService executor, List<Blocker> tasks) throws Exception;
    }

    /**
     * Invokes enough tasks to exceed the concurrency limit of some executors, and calls {@code shutdownNow} while the caller is waiting for
     * the tasks.
     */
    private void shutDownDuring(Invocation invocation) throws Exception {
        List<Blocker> tasks = Stream.generate(Blocker::new).limit(5).toList();
        Thread caller = Thread.currentThread();
        try (ExecutorService executor = kind.create()) {
            Thread.ofPlatform().start(() -> {
                while (tasks.stream().allMatch(task -> task.started.getCount() > 0)
                        || (caller.getState() != Thread.State.WAITING && caller.getState() != Thread.State.TIMED_WAITING)) {
                    Thread.onSpinWait();
                }
                executor.shutdownNow();
            });
            invocation.invoke(executor, tasks);
        }
    }

    @Test
    void shutdownNow_unblocks_invokeAll() throws Exception {
        shutDownDuring((executor, tasks) -> assertThat(executor.invokeAll(tasks)).hasSize(5).allMatch(Future::isDone));
        shutDownDuring((executor, tasks) -> assertThat(executor.invokeAll(tasks, 1, HOURS)).hasSize(5).allMatch(Future::isDone));
    }

    @Test
    void shutdownNow_unblocks_invokeAny() throws Exception {
        shutDownDuring((executor, tasks) -> assertThatThrownBy(() -> executor.invokeAny(tasks)).isInstanceOf(ExecutionException.class));
        shutDownDuring(
                (executor, tasks) -> assertThatThrownBy(() -> executor.invokeAny(tasks, 1, HOURS)).isInstanceOf(ExecutionException.class));
    }

    @Test
    void awaitTermination_throws_if_its_caller_is_interrupted() {
        try (ExecutorService executor = kind.create()) {
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> executor.awaitTermination(1, HOURS)).isInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void close_waits_for_all_tasks() throws Exception {
        var ended = new AtomicBoolean();
        var task = new Blocker();
        ExecutorService executor = kind.create();
        executor.execute(() -> {
            task.run();
            ended.set(true);
        });
        Thread.startVirtualThread(task.released::countDown);
        executor.close();

        assertThat(ended).isTrue();
        assertThat(executor.isTerminated()).isTrue();
        executor.close();
    }

    @Test
    void interrupting_close_cancels_the_tasks_and_preserves_the_interrupt_status() throws Exception {
        var task = new Blocker();
        ExecutorService executor = kind.create();
        executor.execute(task);
        task.started.await();
        Thread.currentThread().interrupt();
        executor.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(task.interrupted.getCount()).isZero();
        assertThat(executor.isTerminated()).isTrue();
    }

    // Memory visibility

    @Test
    void P12_submitter_writes_are_visible_to_the_task_and_task_writes_are_visible_after_get() throws Exception {
        try (ExecutorService executor = kind.create()) {
            for (int i = 0; i < 1_000; i++) {
                int[] plain = {i, 0};
                executor.submit(() -> plain[1] = plain[0] + 1).get();

                assertThat(plain[1]).isEqualTo(i + 1);
            }
        }
    }
}

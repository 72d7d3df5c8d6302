package dev.braid.executor;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.RunInfo;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.host.TimedPark;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the behavior of {@link FanOut#executor()} beyond the JDK's contract, which {@link ExecutorContractTest} covers. */
class ExecutorTest {

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    private String block() throws InterruptedException {
        started.countDown();
        released.await();
        return "done";
    }

    /** Submits a task that blocks on {@link #released}, and waits for the task to start. */
    private Future<String> submitBlocked(ExecutorService executor) throws InterruptedException {
        Future<String> future = executor.submit(this::block);
        started.await();
        return future;
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            TimedPark.park(100_000);
        }
    }

    private static void awaitWaiting(Thread thread) {
        await(() -> thread.getState() == Thread.State.WAITING);
    }

    // Policy options

    @Test
    void P8_no_more_tasks_run_at_once_than_the_limit_allows() {
        var running = new AtomicInteger();
        var maxRunning = new AtomicInteger();
        try (ExecutorService executor = FanOut.limit(3).executor()) {
            List<CompletableFuture<Integer>> futures = IntStream.range(0, 500)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> {
                        maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
                        Thread.yield();
                        running.decrementAndGet();
                        return i;
                    }, executor))
                    .toList();

            assertThat(futures.stream().mapToInt(CompletableFuture::join).sum()).isEqualTo(499 * 500 / 2);
        }
        assertThat(maxRunning).hasValueLessThanOrEqualTo(3);
    }

    @Test
    void P10_tasks_of_an_unlimited_executor_may_wait_for_one_another() throws Exception {
        var all = new CountDownLatch(200);
        try (ExecutorService executor = FanOut.unlimited().executor()) {
            List<Future<?>> futures = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                futures.add(executor.submit(() -> {
                    all.countDown();
                    all.await();
                    return null;
                }));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        }
    }

    @Test
    void a_submitted_task_is_retried() throws Exception {
        var attempts = new AtomicInteger();
        try (ExecutorService executor = FanOut.limit(1).withRetry(Retry.times(2)).executor()) {
            assertThat(executor.submit(() -> {
                if (attempts.incrementAndGet() < 3) {
                    throw new IOException("no");
                }
                return "yes";
            }).get()).isEqualTo("yes");
        }
    }

    @Test
    void commands_are_not_hedged_because_a_CompletableFuture_task_cannot_be_run_twice() throws Exception {
        FanOut policy = FanOut.limit(1).withName("unhedged").withHedge(ofHours(1));
        try (ExecutorService executor = policy.executor()) {
            CompletableFuture<List<String>> forms = CompletableFuture.supplyAsync(
                    () -> FanOut.running().stream().filter(run -> run.name().startsWith("unhedged")).map(RunInfo::form).toList(), executor);

            assertThat(forms.get()).isNotEmpty().doesNotContain("hedge");
        }
    }

    @Test
    void permits_are_shared_with_other_calls() throws Exception {
        Permits permits = Permits.of(1);
        try (ExecutorService executor = FanOut.unlimited().withPermits(permits).executor()) {
            Future<String> first = submitBlocked(executor);
            Future<Integer> second = executor.submit(() -> 2);
            await(() -> permits.waiting() == 1);
            assertThat(second.isDone()).isFalse();
            released.countDown();

            assertThat(first.get()).isEqualTo("done");
            assertThat(second.get()).isEqualTo(2);
        }
    }

    @Test
    void a_task_timeout_does_not_affect_other_tasks() throws Exception {
        Simulation.inManySchedules(_ -> {
            try (ExecutorService executor = FanOut.unlimited().withTaskTimeout(ofMillis(1)).executor()) {
                assertThatThrownBy(() -> executor.submit(this::block).get())
                        .isInstanceOf(ExecutionException.class)
                        .hasCauseInstanceOf(TaskTimeoutException.class);
                assertThat(executor.submit(() -> 2).get()).isEqualTo(2);
            }
        });
    }

    @Test
    void a_task_is_not_retried_after_its_future_is_cancelled() throws Exception {
        var attempts = new AtomicInteger();
        try (ExecutorService executor = FanOut.limit(1).withRetry(Retry.times(5)).executor()) {
            Future<String> future = executor.submit(() -> {
                attempts.incrementAndGet();
                block();
                throw new IOException("disk on fire");
            });
            started.await();
            future.cancel(false);
            released.countDown();
        }
        assertThat(attempts).hasValue(1);
    }

    @Test
    void P4_a_command_runs_in_a_cancelled_context_if_the_key_function_throws() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withLimitPer((String host) -> host, 1).executor()) {
            CompletableFuture<Optional<Throwable>> cause = CompletableFuture.supplyAsync(() -> Context.current().cause(), executor);

            assertThat(cause.get()).get(InstanceOfAssertFactories.THROWABLE)
                    .isInstanceOf(ClassCastException.class)
                    .hasMessageStartingWith("FanOut.withLimitPer: the key function does not accept task ");
        }
    }

    @Test
    void the_key_function_is_called_once_for_each_task() {
        List<Object> calls = new ArrayList<>(); // only one thread at a time adds to this list
        List<Runnable> commands = Stream.generate(() -> (Runnable) new CountDownLatch(1)::countDown).limit(10).toList();
        try (ExecutorService executor = FanOut.limit(2).withLimitPer(calls::add, 1).executor()) {
            commands.forEach(executor::execute);
        }
        assertThat(calls).containsExactlyElementsOf(commands);
    }

    @Test
    void the_key_function_receives_the_submitted_object() throws Exception {
        record Fetch(String host, CountDownLatch until) implements Runnable {
            @Override
            public void run() {
                try {
                    until.await();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
        try (ExecutorService executor = FanOut.unlimited().withLimitPer(Fetch::host, 1).executor()) {
            Future<?> first = executor.submit(new Fetch("a", released));
            Future<?> second = executor.submit(new Fetch("a", new CountDownLatch(0)));
            executor.submit(new Fetch("b", new CountDownLatch(0))).get();
            assertThat(second.isDone()).isFalse();
            released.countDown();
            first.get();
            second.get();

            assertThatThrownBy(() -> executor.submit(() -> 1).get()).hasCauseInstanceOf(ClassCastException.class);
        }
    }

    @Test
    void observers_see_each_task_as_a_separate_run_with_the_state_of_its_submitter() throws Exception {
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        var trace = new ThreadLocal<@Nullable String>();
        Observer observer = new Observer() {
            @Override
            public Propagator.Snapshot capture() {
                return Propagator.of(trace).capture();
            }

            @Override
            public void runStarted(Run run) {
                events.add(run.name() + " in " + trace.get());
            }

            @Override
            public void runEnded(Run run, Summary summary) {
                events.add(summary.end() + ", " + summary.failed() + " failed");
            }
        };
        try (ExecutorService executor = FanOut.limit(1).withName("mail").withObserver(observer).executor()) {
            trace.set("request 1");
            executor.submit(() -> 1).get();
            trace.set("request 2");
            Future<?> failing = executor.submit(() -> {
                throw new IOException("no");
            });
            assertThatThrownBy(failing::get).hasCauseInstanceOf(IOException.class);
        }
        assertThat(events).containsExactly("mail in request 1", "COMPLETED, 0 failed", "mail in request 2", "FAILED, 1 failed");
    }

    // Deadlines

    @Test
    void P9_the_timeout_of_each_task_starts_at_its_submission() throws Exception {
        var host = new ManualHost();
        try (ExecutorService executor = host.call(() -> FanOut.limit(1).withTimeout(ofSeconds(10)).executor())) {
            Future<String> running = submitBlocked(executor);
            host.advance(ofSeconds(5));
            Future<String> waiting = executor.submit(() -> "never");
            host.advance(ofSeconds(5));
            assertThatThrownBy(running::get).hasCauseInstanceOf(DeadlineExceededException.class);
            Future<Duration> third = executor.submit(() -> Context.current().remaining().orElseThrow());

            assertThat(third.get()).isEqualTo(ofSeconds(10));
            assertThat(waiting.get()).isEqualTo("never");
        }
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P9_a_task_still_queued_at_its_deadline_fails_immediately_and_never_runs() throws Exception {
        var host = new ManualHost();
        var ran = new AtomicInteger();
        try (ExecutorService executor = host.call(() -> FanOut.limit(1).withTimeout(ofSeconds(10)).withoutInterrupts().executor())) {
            Future<String> running = submitBlocked(executor);
            Future<Integer> waiting = executor.submit(ran::incrementAndGet);
            host.advance(ofSeconds(10));

            assertThatThrownBy(waiting::get).hasCauseInstanceOf(DeadlineExceededException.class);
            assertThat(running.isDone()).isFalse();
            released.countDown();
        }
        assertThat(ran).hasValue(0);
    }

    @Test
    void P4_a_command_still_queued_at_its_deadline_runs_in_a_cancelled_context() throws Exception {
        var host = new ManualHost();
        try (ExecutorService executor = host.call(() -> FanOut.limit(1).withTimeout(ofSeconds(10)).executor())) {
            var _ = executor.submit(() -> Context.shielded().call(this::block));
            started.await();
            CompletableFuture<Boolean> late = CompletableFuture.supplyAsync(
                    () -> Context.current().isCancelled() && Thread.currentThread().isInterrupted(), executor);
            host.advance(ofSeconds(10));
            released.countDown();

            assertThat(late.get()).isTrue();
        }
    }

    // Context propagation

    @Test
    void P11_tasks_inherit_the_state_of_their_submitter_except_for_request_scoped_state() throws Exception {
        var user = new ThreadLocal<@Nullable String>();
        var request = new ThreadLocal<@Nullable String>();
        ScopedValue<String> tenant = ScopedValue.newInstance();
        Propagator ofRequest = new Propagator() {
            @Override
            public Snapshot capture() {
                return Propagator.of(request).capture();
            }

            @Override
            public Snapshot captureDetached() {
                return Snapshot.NOTHING;
            }
        };
        FanOut policy = FanOut.limit(1).withPropagator(Propagator.of(user)).withPropagator(ofRequest).withScopedValues(tenant);
        try (ExecutorService executor = policy.executor()) {
            request.set("GET /");
            List<Future<String>> futures = new ArrayList<>();
            for (String name : List.of("Ada", "Bob")) {
                user.set(name);
                futures.add(ScopedValue.where(tenant, "of " + name)
                        .call(() -> executor.submit(() -> user.get() + " " + tenant.get() + " " + request.get())));
            }

            assertThat(futures.get(0).get()).isEqualTo("Ada of Ada null");
            assertThat(futures.get(1).get()).isEqualTo("Bob of Bob null");
        }
    }

    @Test
    void a_task_outlives_the_cancelled_call_that_submitted_it() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            Future<String> future = FanOut.limit(1).withTimeout(ofHours(1)).map(List.of(1), _ -> executor.submit(this::block)).getFirst();
            CancellableContext request = Context.current().withCancel();
            Future<Boolean> second =
                    request.call(() -> executor.submit(() -> Context.current().isCancelled() || Context.current().deadline().isPresent()));
            request.cancel(new IOException("the client has gone"));
            released.countDown();

            assertThat(future.get()).isEqualTo("done");
            assertThat(second.get()).isFalse();
        }
    }

    @Test
    void tasks_have_the_context_class_loader_of_the_thread_that_created_the_executor() throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        ClassLoader own = new ClassLoader(before) {};
        thread.setContextClassLoader(own);
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            thread.setContextClassLoader(before);

            assertThat(executor.submit(() -> Thread.currentThread().getContextClassLoader()).get()).isSameAs(own);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    // Cancellation

    @Test
    void cancelling_a_future_cancels_only_the_context_of_its_own_task() throws Exception {
        var listening = new CountDownLatch(1);
        var cause = new CompletableFuture<Throwable>();
        try (ExecutorService executor = FanOut.limit(2).withoutInterrupts().executor()) {
            Future<String> other = executor.submit(this::block);
            Future<?> future = executor.submit(() -> {
                Context.current().onCancel(cause::complete);
                listening.countDown();
                return cause.get();
            });
            listening.await();
            future.cancel(true);

            assertThat(cause.get()).isInstanceOf(CancelledException.class);
            released.countDown();
            assertThat(other.get()).isEqualTo("done");
        }
    }

    @Test
    void P5_a_cancelled_task_that_swallows_its_interrupt_is_interrupted_again() throws Exception {
        var interrupts = new CountDownLatch(2);
        try (ExecutorService executor = FanOut.limit(1).withCleanUpTime(ofMillis(1)).executor()) {
            Future<?> future = executor.submit(() -> {
                started.countDown();
                while (interrupts.getCount() > 0) {
                    try {
                        released.await();
                    } catch (InterruptedException _) {
                        interrupts.countDown();
                    }
                }
            });
            started.await();
            future.cancel(true);
            interrupts.await();
        }
    }

    @Test
    void a_task_cancelled_while_queued_never_runs_and_is_removed_from_the_queue() throws Exception {
        var ran = new AtomicInteger();
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            var _ = submitBlocked(executor);
            List<Future<?>> futures = new ArrayList<>();
            for (int i = 0; i < 10_000; i++) {
                futures.add(executor.submit(ran::incrementAndGet));
            }
            assertThat(executor).asString().contains("10000 tasks waiting");
            futures.reversed().forEach(future -> assertThat(future.cancel(false)).isTrue());

            assertThat(executor).asString().contains(" 0 tasks waiting");
            assertThatThrownBy(futures.getFirst()::get).isInstanceOf(CancellationException.class);
            released.countDown();
        }
        assertThat(ran).hasValue(0);
    }

    @Test
    void a_completed_future_does_not_retain_its_task() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withTimeout(ofHours(1)).executor()) {
            byte[] data = new byte[1_000_000];
            var reference = new WeakReference<>(data);
            Future<Integer> future = submit(executor, data);
            data = null;
            assertThat(future.get()).isEqualTo(1_000_000);
            await(() -> {
                System.gc();
                return reference.get() == null;
            });
            assertThat(future.resultNow()).isEqualTo(1_000_000);
        }
    }

    private static Future<Integer> submit(ExecutorService executor, byte[] data) {
        return executor.submit(() -> data.length);
    }

    @Test
    void an_external_interrupt_does_not_reach_the_next_task() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            for (int i = 0; i < 200; i++) {
                var begun = new CountDownLatch(1);
                var foreign = new FutureTask<>(() -> {
                    begun.countDown();
                    return 1;
                });
                executor.execute(foreign);
                Future<Boolean> next = executor.submit(() -> Thread.currentThread().isInterrupted());
                begun.await();
                foreign.cancel(true);

                assertThat(next.get()).isFalse();
            }
        }
    }

    // shutdownNow

    @Test
    void shutdownNow_returns_the_tasks_that_never_started() throws Exception {
        var ran = new AtomicInteger();
        Runnable command = ran::incrementAndGet;
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            Future<String> running = submitBlocked(executor);
            executor.execute(command);
            Future<Integer> waiting = executor.submit(ran::incrementAndGet);

            List<Runnable> never = executor.shutdownNow();
            assertThat(never).hasSize(2).startsWith(command);
            assertThatThrownBy(running::get).hasCauseInstanceOf(InterruptedException.class);
            assertThat(waiting.isDone()).isFalse();
            never.get(1).run();
            assertThat(waiting.get()).isEqualTo(1);
        }
    }

    @Test
    void shutdownNow_does_not_cancel_the_futures_that_it_returns_even_if_they_have_a_deadline() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withTimeout(ofHours(1)).executor()) {
            var _ = submitBlocked(executor);
            Future<Integer> waiting = executor.submit(() -> 1);

            executor.shutdownNow().forEach(Runnable::run);

            assertThat(waiting.get()).isEqualTo(1);
        }
    }

    @Test
    void shutdownNow_also_returns_tasks_deferred_by_a_per_key_limit() throws Exception {
        ExecutorService executor = FanOut.limit(4).withLimitPer(_ -> "host", 1).withWindow(4).executor();
        Future<String> running = submitBlocked(executor);
        var ran = new AtomicInteger();
        List<Runnable> commands = List.of(ran::incrementAndGet, ran::incrementAndGet, ran::incrementAndGet);
        commands.forEach(executor::execute);
        Future<Integer> future = executor.submit(ran::incrementAndGet);

        List<Runnable> returned = executor.shutdownNow();
        executor.close();

        assertThat(running.state()).isEqualTo(Future.State.FAILED);
        assertThat(ran).hasValue(0);
        assertThat(future.isDone()).isFalse();
        assertThat(returned).containsExactlyElementsOf(Stream.concat(commands.stream(), Stream.of((Runnable) future)).toList());
    }

    /**
     * If queued tasks were not cancelled, {@code invokeAll} would wait forever unless someone ran the tasks that {@code shutdownNow}
     * returns.
     */
    @Test
    void P4_shutdownNow_cancels_queued_tasks_from_invokeAll_but_not_from_submit() throws Exception {
        ExecutorService executor = FanOut.limit(1).executor();
        Thread caller = Thread.currentThread();
        var submitted = new FutureTask<>(() -> {
            started.await();
            Future<Integer> waiting = executor.submit(() -> 1);
            awaitWaiting(caller);
            executor.shutdownNow().forEach(Runnable::run);
            return waiting;
        });
        Thread.ofPlatform().start(submitted);

        List<Future<String>> invoked = executor.invokeAll(List.of(this::block, () -> "never"));

        assertThat(invoked).extracting(Future::state).containsExactly(Future.State.FAILED, Future.State.CANCELLED);
        assertThat(submitted.get().get()).isEqualTo(1);
    }

    @Test
    void P4_shutdownNow_unblocks_invokeAll_inside_a_task_even_if_interrupts_are_disabled() throws Exception {
        ExecutorService executor = FanOut.limit(1).withoutInterrupts().executor();
        var invoking = new CompletableFuture<Thread>();
        Future<List<Future<String>>> outer = executor.submit(() -> {
            invoking.complete(Thread.currentThread());
            return executor.invokeAll(List.of(() -> "never"));
        });
        awaitWaiting(invoking.join());

        executor.shutdownNow();

        assertThat(outer.get()).allMatch(Future::isCancelled);
    }

    @Test
    void P4_an_interrupted_close_cancels_the_futures_of_queued_tasks() throws Exception {
        ExecutorService executor = FanOut.limit(1).executor();
        var _ = submitBlocked(executor);
        Future<Integer> waiting = executor.submit(() -> 1);
        Thread.currentThread().interrupt();
        executor.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(waiting.isCancelled()).isTrue();
    }

    // The window

    @Test
    void P8_a_submitter_blocks_while_the_window_is_full() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withWindow(2).executor()) {
            var _ = submitBlocked(executor);
            var _ = executor.submit(() -> 1);
            Future<Integer> last = executor.submit(() -> 2);
            var third = new CompletableFuture<Future<Integer>>();
            Thread submitter = Thread.startVirtualThread(() -> third.complete(executor.submit(() -> 3)));
            awaitWaiting(submitter);
            assertThat(executor).asString().contains("2 tasks waiting");

            last.cancel(false);
            Future<Integer> future = third.get();
            released.countDown();
            assertThat(future.get()).isEqualTo(3);
        }
    }

    @Test
    void P8_tasks_deferred_by_a_per_key_limit_count_toward_the_window() throws Exception {
        try (ExecutorService executor = FanOut.limit(4).withLimitPer(_ -> "host", 1).withWindow(2).executor()) {
            var _ = submitBlocked(executor);
            executor.execute(() -> {});
            executor.execute(() -> {});
            Thread submitter = Thread.startVirtualThread(() -> executor.execute(() -> {}));
            awaitWaiting(submitter);

            released.countDown();
            submitter.join();
        }
    }

    @Test
    void cancelling_a_task_deferred_by_a_per_key_limit_frees_space_in_the_window() throws Exception {
        var ran = new AtomicInteger();
        try (ExecutorService executor = FanOut.limit(4).withLimitPer(_ -> "host", 1).withWindow(1).executor()) {
            var _ = submitBlocked(executor);
            Future<Integer> waiting = executor.submit(ran::incrementAndGet);
            Thread submitter = Thread.startVirtualThread(() -> executor.execute(() -> {}));
            awaitWaiting(submitter);

            waiting.cancel(false);
            submitter.join();
            released.countDown();
        }
        assertThat(ran).hasValue(0);
    }

    @Test
    void a_task_can_submit_to_its_own_executor_even_if_the_window_is_full() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withWindow(1).executor()) {
            Future<List<Future<Integer>>> outer = executor.submit(
                    () -> List.of(executor.submit(() -> 1), executor.submit(() -> 2), executor.submit(() -> 3)));

            assertThat(outer.get().getLast().get()).isEqualTo(3);
        }
    }

    @Test
    void a_blocked_submitter_is_rejected_after_an_interrupt_or_a_shutdown() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withWindow(1).executor()) {
            var _ = submitBlocked(executor);
            var _ = executor.submit(() -> 1);
            var interrupted = new CompletableFuture<Boolean>();
            var thrown = new AtomicReference<@Nullable Throwable>();
            Thread submitter = Thread.startVirtualThread(() -> {
                try {
                    executor.execute(() -> {});
                } catch (RejectedExecutionException e) {
                    thrown.set(e);
                }
                interrupted.complete(Thread.interrupted());
                executor.execute(() -> {});
            });
            awaitWaiting(submitter);
            submitter.interrupt();
            assertThat(interrupted.get()).isTrue();
            assertThat(thrown.get()).isInstanceOf(RejectedExecutionException.class).hasMessageContaining("interrupted");

            var rejected = new CompletableFuture<Throwable>();
            submitter.setUncaughtExceptionHandler((_, e) -> rejected.complete(e));
            awaitWaiting(submitter);
            executor.shutdown();
            assertThat(rejected.get()).isInstanceOf(RejectedExecutionException.class).hasMessageContaining("shut down");
            released.countDown();
        }
    }

    @Test
    void a_blocked_submitter_is_rejected_when_its_context_is_cancelled() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withWindow(1).executor()) {
            var _ = submitBlocked(executor);
            executor.execute(() -> {});
            CancellableContext context = Context.current().withCancel();
            var rejected = new CompletableFuture<Throwable>();
            Thread submitter = Thread.startVirtualThread(() -> {
                try {
                    context.run(() -> executor.execute(() -> {}));
                } catch (Exception thrown) {
                    rejected.complete(thrown);
                }
            });
            awaitWaiting(submitter);
            context.cancel();

            assertThat(rejected.get()).isInstanceOf(RejectedExecutionException.class).hasCauseInstanceOf(CancelledException.class);
            released.countDown();
        }
    }

    @Test
    void invokeAll_and_invokeAny_time_out_even_if_the_queue_is_full() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withWindow(1).executor()) {
            List<Callable<String>> tasks = Collections.nCopies(3, this::block);

            assertThat(executor.invokeAll(tasks, 10, MILLISECONDS)).hasSize(3).allMatch(Future::isCancelled);
            assertThatThrownBy(() -> executor.invokeAny(tasks, 10, MILLISECONDS)).isInstanceOf(TimeoutException.class);
        }
    }

    @Test
    void invokeAll_and_invokeAny_throw_InterruptedException_even_if_the_queue_is_full() throws Exception {
        Thread caller = Thread.currentThread();
        try (ExecutorService executor = FanOut.limit(1).withWindow(1).executor()) {
            Callable<String> interrupting = () -> {
                caller.interrupt();
                return block();
            };
            List<Callable<String>> tasks = List.of(interrupting, this::block, this::block);

            assertThatThrownBy(() -> executor.invokeAll(tasks)).isInstanceOf(InterruptedException.class);
            assertThatThrownBy(() -> executor.invokeAny(tasks)).isInstanceOf(InterruptedException.class);
            assertThat(Thread.interrupted()).isFalse();
        }
    }

    // Runs

    @Test
    void an_executor_is_listed_as_a_live_run_only_while_it_has_tasks() throws Exception {
        ExecutorService executor = FanOut.limit(1).withName("idle").executor();
        assertThat(runs("idle")).isEmpty();
        Future<String> future = submitBlocked(executor);
        var _ = executor.submit(() -> 1);

        assertThat(runs("idle")).singleElement().satisfies(run -> {
            assertThat(run.form()).isEqualTo("executor");
            assertThat(run.tasks()).hasSize(1);
            assertThat(run.waiting()).hasValue(1);
        });
        released.countDown();
        future.get();
        await(() -> runs("idle").isEmpty()); // the run is no longer listed, even though the executor was never closed
    }

    @Test
    void a_run_nested_in_a_task_reports_the_executor_as_its_enclosing_run() throws Exception {
        for (FanOut policy : List.of(FanOut.limit(1), FanOut.limit(1).withTimeout(ofHours(1)))) {
            try (ExecutorService executor = policy.withName("outer").executor()) {
                Future<Boolean> found = executor.submit(() -> FanOut.limit(1).withName("inner").call(() -> {
                    long around = runs("inner").getFirst().around().orElseThrow();
                    return runs("outer").stream().anyMatch(run -> run.id() == around);
                }));

                assertThat(found.get()).isTrue();
            }
        }
    }

    private static List<RunInfo> runs(String name) {
        return FanOut.running().stream().filter(run -> run.name().equals(name)).toList();
    }

    // Discarded results and invokeAny

    @Test
    void invokeAny_discards_the_results_that_it_does_not_return() throws Exception {
        var bothBegun = new CyclicBarrier(2);
        List<Object> all = Collections.synchronizedList(new ArrayList<>());
        Callable<Object> task = () -> {
            bothBegun.await();
            Object result = new Object();
            all.add(result);
            return result;
        };
        for (int round = 0; round < 200; round++) {
            all.clear();
            List<Object> discarded = Collections.synchronizedList(new ArrayList<>());
            ExecutorService executor = FanOut.limit(2).handlingDiscarded(Object.class, discarded::add).executor();
            Object result = executor.invokeAny(List.of(task, task));
            executor.close();

            discarded.add(result);
            assertThat(discarded).containsExactlyInAnyOrderElementsOf(all);
        }
    }

    @Test
    void an_interrupted_invokeAll_discards_the_results_that_it_does_not_return() throws Exception {
        List<String> discarded = Collections.synchronizedList(new ArrayList<>());
        Thread caller = Thread.currentThread();
        try (ExecutorService executor = FanOut.limit(1).handlingDiscarded(String.class, discarded::add).executor()) {
            Callable<String> interrupting = () -> {
                caller.interrupt();
                return block();
            };
            assertThatThrownBy(() -> executor.invokeAll(List.of(() -> "first", () -> "second", interrupting)))
                    .isInstanceOf(InterruptedException.class);
        }
        assertThat(discarded).containsExactly("first", "second");
    }

    @Test
    void invokeAny_retries_its_tasks() throws Exception {
        var attempts = new AtomicInteger();
        try (ExecutorService executor = FanOut.limit(1).withRetry(Retry.times(2)).executor()) {
            Callable<Integer> task = () -> 10 / attempts.getAndIncrement();

            assertThat(executor.invokeAny(List.of(task))).isEqualTo(10);
        }
    }

    @Test
    void a_result_is_discarded_if_its_future_was_already_cancelled() throws Exception {
        for (FanOut policy : List.of(FanOut.limit(1), FanOut.limit(1).withTimeout(ofHours(1)))) {
            List<Object> discarded = Collections.synchronizedList(new ArrayList<>());
            var begun = new CountDownLatch(1);
            var cancelled = new CountDownLatch(1);
            try (ExecutorService executor = policy.handlingDiscarded(String.class, discarded::add).executor()) {
                Future<String> future = executor.submit(() -> {
                    begun.countDown();
                    cancelled.await();
                    return "connection";
                });
                Future<String> taken = executor.submit(() -> "taken");
                begun.await();
                future.cancel(false);
                cancelled.countDown();
                assertThat(taken.get()).isEqualTo("taken");
            }
            assertThat(discarded).containsExactly("connection");
        }
    }

    // The base context

    @Test
    void cancelling_the_base_context_cancels_running_tasks() throws Exception {
        CancellableContext application = Context.current().withCancel();
        try (ExecutorService executor = FanOut.limit(1).withBaseContext(() -> application).executor()) {
            Future<String> future = submitBlocked(executor);

            application.cancel(new IOException("shutting down"));

            assertThatThrownBy(future::get).hasCauseInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void P4_queued_commands_still_run_after_the_base_context_is_cancelled() throws Exception {
        CancellableContext application = Context.current().withCancel();
        try (ExecutorService executor = FanOut.limit(1).withBaseContext(() -> application).executor()) {
            Future<String> running = submitBlocked(executor);
            CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(() -> Context.current().isCancelled(), executor);
            Future<String> neverBegun = executor.submit(() -> "result");

            application.cancel();

            assertThat(waiting.get()).isTrue();
            assertThatThrownBy(running::get).hasCauseInstanceOf(InterruptedException.class);
            assertThatThrownBy(neverBegun::get).hasCauseInstanceOf(CancelledException.class);
        }
    }

    @Test
    void P3_no_task_is_accepted_after_the_base_context_was_cancelled() throws Exception {
        CancellableContext application = Context.current().withCancel();
        try (ExecutorService executor = FanOut.limit(1).withWindow(1).withBaseContext(() -> application).executor()) {
            var _ = executor.submit(() -> Context.shielded().call(this::block));
            started.await();
            executor.execute(() -> {});
            List<CompletableFuture<Throwable>> rejected = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                var thrown = new CompletableFuture<Throwable>();
                rejected.add(thrown);
                Thread submitter = Thread.ofVirtual()
                        .uncaughtExceptionHandler((_, e) -> thrown.complete(e))
                        .start(() -> executor.execute(() -> {}));
                awaitWaiting(submitter);
            }

            application.cancel(new IOException("shutting down"));
            released.countDown();

            for (CompletableFuture<Throwable> thrown : rejected) {
                assertThat(thrown.get()).isInstanceOf(RejectedExecutionException.class).hasMessageContaining("shutting down");
            }
            assertThatThrownBy(() -> executor.submit(() -> 1)).isInstanceOf(RejectedExecutionException.class);
        }
    }

    @Test
    void an_executor_accepts_tasks_again_once_its_cancelled_base_context_is_replaced() throws Exception {
        var application = new AtomicReference<>(Context.current().withCancel());
        try (ExecutorService executor = FanOut.limit(1).withBaseContext(application::get).executor()) {
            application.get().cancel();
            assertThatThrownBy(() -> executor.submit(() -> 1)).isInstanceOf(RejectedExecutionException.class);

            application.set(Context.current().withCancel());

            assertThat(executor.submit(() -> 1).get()).isEqualTo(1);
            Future<String> running = submitBlocked(executor);
            application.get().cancel();
            assertThatThrownBy(running::get).hasCauseInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void an_executor_recovers_if_its_base_context_is_cancelled_during_run_creation_and_then_replaced() throws Exception {
        var onNewRun = new AtomicReference<Runnable>(() -> {});
        var host = new ManualHost() {
            @Override
            public ThreadFactory threads(String name) { // called while the run is being created
                onNewRun.get().run();
                return super.threads(name);
            }
        };
        host.run(() -> {
            CancellableContext first = Context.current().withCancel();
            var application = new AtomicReference<>(first);
            onNewRun.set(first::cancel);
            try (ExecutorService executor = FanOut.limit(1).withName("renewed").withBaseContext(application::get).executor()) {
                assertThatThrownBy(() -> executor.submit(() -> 1).get()).hasCauseInstanceOf(CancelledException.class);
                await(() -> runs("renewed").isEmpty());

                application.set(Context.current().withCancel());

                assertThat(executor.submit(() -> 2).get()).isEqualTo(2);
            }
        });
    }
}

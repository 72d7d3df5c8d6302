package dev.braid.examples.pitfalls;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.TaskConsumer;
import dev.braid.test.junit.InVirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the pitfalls of {@code FanOut.executor()}. */
@InVirtualTime
class ExecutorsTest {

    private static final int COMMANDS = 20;
    private static final ThreadLocal<String> USER = new ThreadLocal<>();

    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger peak = new AtomicInteger();

    @Test
    void thread_locals_leak_between_commands_unless_each_has_its_own_thread() {
        assertThat(countLeaks(FanOut.limit(2))).isPositive();
        assertThat(countLeaks(FanOut.limit(2).threadPerTask())).isZero();
    }

    @Test
    void late_commands_run_without_permits() {
        overload(FanOut.unlimited(), this::request);

        assertThat(peak).hasValue(COMMANDS);
    }

    @Test
    void a_concurrency_limit_also_applies_to_late_commands() {
        overload(FanOut.limit(4), this::request);

        assertThat(peak).hasValue(4);
    }

    @Test
    void late_commands_that_check_for_cancellation_send_no_requests() {
        List<CompletableFuture<Void>> futures = overload(FanOut.limit(4), () -> {
            Context.current().throwIfCancelled();
            request();
        });

        assertThat(futures).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(COMMANDS - 4);
    }

    @Test
    void closing_in_a_cancelled_task_leaves_the_futures_of_queued_commands_incomplete() throws Exception {
        assertThat(closeInCancelledTask(ExecutorService::close)).anyMatch(future -> !future.isDone());
    }

    @Test
    void closing_in_a_shield_runs_all_queued_commands() throws Exception {
        assertThat(closeInCancelledTask(executor -> Context.shielded().run(executor::close)))
                .hasSize(COMMANDS)
                .allSatisfy(future -> assertThat(future).isCompleted());
    }

    private int countLeaks(FanOut policy) {
        var leaks = new AtomicInteger();
        try (var executor = policy.executor()) {
            runAll(executor, () -> {
                if (USER.get() != null) {
                    leaks.incrementAndGet();
                }
                USER.set("ada");
                request();
            });
        }
        return leaks.get();
    }

    private static List<CompletableFuture<Void>> overload(FanOut policy, Runnable command) {
        try (var executor = policy.withPermits(Permits.of(4)).withTimeout(ofSeconds(1)).executor()) {
            return runAll(executor, command);
        }
    }

    private List<CompletableFuture<Void>> closeInCancelledTask(TaskConsumer<ExecutorService, Exception> close) throws InterruptedException {
        List<CompletableFuture<Void>> futures = new ArrayList<>();
        CancelledTask.run(FanOut.limit(1), cancel -> {
            ExecutorService executor = FanOut.limit(10).executor();
            futures.addAll(submitAll(executor, this::request));
            cancel.run();
            close.accept(executor);
        });
        return futures;
    }

    /** Waits for the futures, because waiting in {@code close()} freezes the virtual clock for a second of real time. */
    private static List<CompletableFuture<Void>> runAll(ExecutorService executor, Runnable command) {
        List<CompletableFuture<Void>> futures = submitAll(executor, command);
        futures.forEach(future -> future.exceptionally(_ -> null).join());
        return futures;
    }

    private static List<CompletableFuture<Void>> submitAll(ExecutorService executor, Runnable command) {
        return Stream.generate(() -> CompletableFuture.runAsync(command, executor)).limit(COMMANDS).toList();
    }

    /** Simulates a request that ignores interrupts, as {@code sendAsync(…).join()} does. */
    private void request() {
        peak.accumulateAndGet(running.incrementAndGet(), Math::max);
        try {
            Context.shielded().run(() -> Context.sleep(ofSeconds(2)));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            running.decrementAndGet();
        }
    }
}

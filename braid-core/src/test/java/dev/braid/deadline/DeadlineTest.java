package dev.braid.deadline;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.support.ManualHost;
import dev.braid.support.SkewedHost;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests deadlines, timeouts and repeated interrupts with millisecond precision, using a manual clock. */
class DeadlineTest {

    private final ManualHost host = new ManualHost();

    @AfterEach
    void no_timer_remains() {
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P9_the_exception_reports_finished_running_and_waiting_tasks() throws Exception {
        var blocked = new CountDownLatch(2);
        Thread clock = whenStarted(blocked, () -> host.advance(ofSeconds(30)));
        FanOut policy = FanOut.limit(2).withName("crawl").withTaskNames(task -> task).withTimeout(ofSeconds(30));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(0, 1, 2, 3, 4), task -> {
            if (task > 0) {
                blocked.countDown();
                new CountDownLatch(1).await();
            }
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(thrown.getMessage())
                .startsWith("crawl: deadline of 30 s passed with 1 of 5 tasks done; still running: crawl/")
                .contains("crawl/1 (1, 30 s, in java.util.concurrent.CountDownLatch.")
                .contains("crawl/2 (2, 30 s, in java.util.concurrent.CountDownLatch.")
                .endsWith("; 2 not started");
        if (thrown instanceof DeadlineExceededException exceeded) {
            assertThat(exceeded.done()).isEqualTo(1);
            assertThat(exceeded.running()).containsExactlyInAnyOrder("crawl/1", "crawl/2");
            assertThat(exceeded.waiting()).hasValue(2);
        }
        clock.join();
    }

    @Test
    void P9_nothing_is_cancelled_a_millisecond_before_the_deadline() throws Exception {
        var started = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        Thread clock = whenStarted(started, () -> {
            host.advance(ofMillis(29_999));
            release.countDown();
        });

        List<Integer> results = host.call(
                () -> FanOut.limit(1).withTimeout(ofSeconds(30)).map(List.of(1), task -> {
                    started.countDown();
                    release.await();
                    return task;
                }));

        assertThat(results).containsExactly(1);
        clock.join();
    }

    /** A client that uses the remaining time as its timeout has its own timer, which can fire before the run's timer. */
    @Test
    void P9_a_task_that_throws_after_the_deadline_counts_as_cancelled_even_if_no_timer_has_fired() throws Exception {
        var skewed = new SkewedHost();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(30));
        TaskFunction<Integer, Integer, IOException> call = task -> {
            skewed.skew(ofSeconds(30));
            throw new IOException("timed out");
        };

        Throwable thrown = catchThrowable(() -> skewed.call(() -> policy.map(List.of(1, 2), call)));
        Outcome<Integer> outcome = skewed.call(() -> policy.withPartialOnDeadline().outcomes(List.of(1, 2), call)).getFirst();

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Cancelled.class, cancelled -> {
            assertThat(cancelled.cause()).isInstanceOf(DeadlineExceededException.class);
            assertThat((Optional<?>) cancelled.thrown()).get().isInstanceOf(IOException.class);
        });
        assertThat(skewed.pendingTimers()).isZero();
    }

    @Test
    void P9_a_nested_run_uses_the_earlier_of_its_own_deadline_and_the_inherited_deadline() throws Exception {
        FanOut tenSeconds = FanOut.limit(1).withTimeout(ofSeconds(10));

        List<Duration> remaining = host.call(() -> tenSeconds.map(List.of(1), task -> {
            Duration inner = FanOut.limit(1)
                    .withTimeout(ofSeconds(60))
                    .map(List.of(1), i -> Context.current().remaining().orElseThrow())
                    .getFirst();
            Duration innermost = FanOut.limit(1)
                    .withDeadline(Instant.parse("2026-01-01T00:00:03Z"))
                    .map(List.of(1), i -> Context.current().remaining().orElseThrow())
                    .getFirst();
            assertThat(inner).isEqualTo(ofSeconds(10));
            return innermost;
        }));

        assertThat(remaining).containsExactly(ofSeconds(3));
    }

    @Test
    void P9_a_run_reports_its_own_progress_when_an_enclosing_deadline_passes() throws Exception {
        var started = new CountDownLatch(1);
        Thread clock = whenStarted(started, () -> host.advance(ofSeconds(5)));

        Throwable thrown = catchThrowable(
                () -> host.call(() -> Context.current().withTimeout(ofSeconds(5)).call(
                        () -> FanOut.limit(1).withTimeout(ofSeconds(60)).map(List.of(1, 2, 3), task -> {
                            started.countDown();
                            new CountDownLatch(1).await();
                            return task;
                        }))));

        assertThat(thrown)
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageStartingWith("fan-out: the enclosing deadline passed with 0 of 3 tasks done")
                .hasMessageEndingWith("2 not started");
        clock.join();
    }

    @Test
    void P9_a_run_whose_deadline_has_passed_runs_nothing() {
        var ran = new AtomicInteger();
        FanOut skewed = FanOut.limit(4).withDeadline(Instant.parse("2025-12-31T23:59:59Z"));

        for (List<Integer> tasks : List.of(List.<Integer>of(), List.of(1, 2))) {
            assertThat(catchThrowable(
                            () -> host.call(() -> skewed.map(tasks, task -> ran.incrementAndGet()))))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageContaining("0 of " + tasks.size());
        }

        assertThat(ran).hasValue(0);
    }

    @Test
    void P6_a_task_that_exceeds_its_timeout_fails_and_the_others_continue() throws Exception {
        var started = new CountDownLatch(1);
        Thread clock = whenStarted(started, () -> host.advance(ofSeconds(2)));
        FanOut policy = FanOut.limit(2).withName("crawl").withTaskTimeout(ofSeconds(2));

        List<Outcome<Integer>> outcomes = host.call(() -> policy.outcomes(List.of(0, 1, 2), task -> {
            if (task == 1) {
                started.countDown();
                new CountDownLatch(1).await();
            }
            return task;
        }));

        assertThat(outcomes.get(0)).isEqualTo(new Outcome.Success<>(0));
        assertThat(outcomes.get(2)).isEqualTo(new Outcome.Success<>(2));
        assertThat(outcomes.get(1)).isInstanceOf(Outcome.Failure.class);
        if (outcomes.get(1) instanceof Outcome.Failure<Integer>(Throwable exception, _)) {
            assertThat(exception)
                    .isInstanceOf(TaskTimeoutException.class)
                    .hasMessage("task crawl/1 exceeded its timeout of 2 s");
            assertThat(exception.getSuppressed()).hasSize(2).hasAtLeastOneElementOfType(InterruptedException.class);
        }
        clock.join();
    }

    @Test
    void P6_a_result_returned_after_the_timeout_is_a_success() throws Exception {
        var started = new CountDownLatch(1);
        var cause = new AtomicReference<Throwable>();
        Thread clock = whenStarted(started, () -> host.advance(ofSeconds(2)));

        List<Integer> results =
                host.call(() -> FanOut.limit(1).withTaskTimeout(ofSeconds(2)).map(List.of(7), task -> {
                    started.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        Context.current().cause().ifPresent(cause::set);
                    }
                    return task;
                }));

        assertThat(results).containsExactly(7);
        assertThat(cause.get()).isInstanceOf(TaskTimeoutException.class);
        clock.join();
    }

    @Test
    void P5_a_task_that_swallows_interrupts_is_interrupted_repeatedly_and_reported_once() throws Exception {
        var started = new CountDownLatch(1);
        var swallowed = new Semaphore(0);
        var release = new CountDownLatch(1);
        List<Duration> reports = new ArrayList<>();
        var observer = new Observer() {
            @Override
            public void taskStuck(Task task, Duration skewed, List<StackTraceElement> stack) {
                reports.add(skewed);
            }
        };
        Thread clock = whenStarted(started, () -> {
            host.advance(ofSeconds(1)); // reaches the deadline, which triggers the first interrupt
            swallowed.acquireUninterruptibly();
            for (int times = 1; times <= 6; times++) {
                host.advance(ofMillis(1_009));
                assertThat(swallowed.tryAcquire()).as("the task must not be interrupted again during its cleanup time").isFalse();
                host.advance(ofMillis(1));
                swallowed.acquireUninterruptibly();
            }
            release.countDown();
        });
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1)).withCleanUpTime(ofSeconds(1)).withObserver(observer);

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            started.countDown();
            while (release.getCount() > 0) {
                try {
                    release.await();
                } catch (InterruptedException e) {
                    swallowed.release();
                }
            }
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(reports).containsExactly(ofSeconds(5));
        clock.join();
    }

    @Test
    void no_timer_remains_if_all_cancelled_tasks_stop_immediately() throws Exception {
        Throwable thrown = catchThrowable(() -> host.call(() -> FanOut.unlimited().map(List.of(1, 2, 3), task -> {
            if (task == 2) {
                throw new IllegalStateException("no");
            }
            new CountDownLatch(1).await();
            return task;
        })));

        assertThat(thrown).isInstanceOf(IllegalStateException.class);
    }

    private static Thread whenStarted(CountDownLatch started, Runnable then) {
        return Thread.ofPlatform().start(() -> {
            try {
                started.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            then.run();
        });
    }

    /** The task throws after the deadline has passed, but before the timer has cancelled the task. */
    @Test
    void P6_an_exception_thrown_after_the_deadline_but_before_the_interrupt_counts_as_a_cancellation() throws Exception {
        var task = new CompletableFuture<ContextNode>();
        var passed = new CountDownLatch(1);
        var outcomeOfTask = new CompletableFuture<Outcome<?>>();
        var slowHost = new ManualHost() {
            @Override
            public long nanoTime() {
                ContextNode context = task.getNow(null);
                if (context != null && context.ownCause() != null && !Thread.currentThread().isVirtual()) {
                    passed.countDown();
                    outcomeOfTask.join(); // pauses the timer between cancelling the context and cancelling the tasks
                }
                return super.nanoTime();
            }
        };
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(2)).withObserver(new Observer() {
            @Override
            public void taskEnded(Task ended, Outcome<?> outcome, Duration elapsed) {
                outcomeOfTask.complete(outcome);
            }
        });

        Throwable thrown = catchThrowable(() -> slowHost.call(() -> policy.map(List.of(0), index -> {
            var nestedFailure = catchThrowableOfType(
                    DeadlineExceededException.class,
                    () -> FanOut.limit(1).withTimeout(ofSeconds(1)).forEach(List.of(0), inner -> {
                        slowHost.advance(ofSeconds(1));
                        Context.current().throwIfCancelled();
                    }));
            task.complete(CurrentContext.node());
            Thread.ofPlatform().start(() -> slowHost.advance(ofSeconds(1)));
            passed.await();
            throw nestedFailure;
        })));

        assertThat(outcomeOfTask.join()).isInstanceOf(Outcome.Cancelled.class);
        assertThat(((Outcome.Cancelled<?>) outcomeOfTask.join()).thrown().orElseThrow()).hasMessageContaining("1 s");
        assertThat(thrown).isInstanceOf(DeadlineExceededException.class).hasMessageContaining("2 s");
    }

    /**
     * The task checks the run's deadline and then its own deadline, which is capped at the run's. Both deadlines pass between the two
     * checks. The expiry must still be attributed to the run's deadline, or the task would report a ten-second timeout after one second.
     */
    @Test
    void P9_a_deadline_that_passes_between_two_clock_reads_is_not_mistaken_for_a_task_timeout() {
        var crossing = new ManualHost() {
            private volatile boolean taskStarted;
            private boolean before = true;

            @Override
            public long nanoTime() {
                if (!taskStarted) {
                    return super.nanoTime();
                }
                long now = ofSeconds(1).toNanos() + (before ? -1 : 1);
                before = false;
                return now;
            }
        };
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1)).withTaskTimeout(ofSeconds(10));

        Throwable thrown = catchThrowable(() -> crossing.call(() -> policy.map(List.of(1), task -> {
            crossing.taskStarted = true;
            while (!Context.current().isCancelled()) {
                Thread.onSpinWait();
            }
            Context.current().throwIfCancelled();
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
    }
}

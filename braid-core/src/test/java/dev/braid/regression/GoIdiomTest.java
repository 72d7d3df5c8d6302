package dev.braid.regression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Defects of the usual hand-written fan-out in Go: a goroutine per task, a result and an error channel, {@code context.WithCancel}, and a
 * select that returns at the first error. Each was seen by running it, and is described at the test that excludes it for Braid.
 */
class GoIdiomTest {

    private static final List<Integer> TASKS = IntStream.range(0, 100).boxed().toList();

    // The Go code hangs: it waits for one result per task, but tasks that stop because of the parent send none.
    @Test
    void P4_a_run_whose_parent_is_already_cancelled_ends() {
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();
        var ran = new AtomicInteger();

        assertThat(catchThrowable(
                        () -> parent.run(() -> FanOut.limit(4).map(TASKS, task -> ran.incrementAndGet()))))
                .isInstanceOf(CancelledException.class);
        assertThat(ran).hasValue(0);
    }

    @Test
    void P4_a_run_whose_parent_is_cancelled_meanwhile_ends() throws Exception {
        CancellableContext parent = Context.current().withCancel();
        var there = new CountDownLatch(4);
        Thread canceller = Thread.ofVirtual().start(() -> {
            awaitOrFail(there);
            parent.cancel(new IOException("gone"));
        });

        Throwable thrown = catchThrowable(() -> parent.run(() -> FanOut.limit(4).map(TASKS, task -> {
            there.countDown();
            new CountDownLatch(1).await();
            return task;
        })));

        assertThat(thrown)
                .isInstanceOf(CancelledException.class)
                .hasMessageContaining("0 of 100 tasks done")
                .hasRootCauseMessage("gone");
        canceller.join();
    }

    // The Go code hangs: it takes a task's own context.Canceled for a consequence of its cancel, and waits for a result that never comes.
    @Test
    void P4_a_cancellation_exception_of_the_tasks_own_ends_the_run() {
        var cancellation = new CancellationException("of some future inside");

        assertThat(catchThrowable(() -> FanOut.limit(4).map(TASKS, task -> {
                    throw cancellation;
                })))
                .isSameAs(cancellation);
    }

    @Test
    void P4_a_wrapped_cancellation_exception_ends_the_run() {
        var wrapped = new IOException("call failed", new CancellationException());

        assertThat(catchThrowable(() -> FanOut.limit(4).map(TASKS, task -> {
                    throw wrapped;
                })))
                .isSameAs(wrapped);
    }

    // The Go code hangs when runtime.Goexit ends a goroutine without a result; the nearest equivalent in Java is an Error.
    @Test
    void P4_an_error_ends_the_run() {
        var error = new NoClassDefFoundError("some/Class");

        assertThat(catchThrowable(() -> FanOut.limit(4).map(TASKS, task -> {
                    throw error;
                })))
                .isSameAs(error);
    }

    // The Go code returns at once, and leaves a task running that ignores the cancel.
    @Test
    void P1_a_sibling_that_ignores_its_interrupt_is_joined_after_a_failure() {
        var siblingStarted = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        var running = new AtomicInteger();
        var observer = new Observer() {
            @Override
            public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
                assertThat(running).as("the call is waiting for it").hasValue(1);
                release.countDown();
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.limit(2)
                .withGrace(Duration.ofMillis(10))
                .withObserver(observer)
                .map(List.of(0, 1), task -> {
                    if (task == 0) {
                        siblingStarted.await();
                        throw new IOException("disk on fire");
                    }
                    running.incrementAndGet();
                    siblingStarted.countDown();
                    while (release.getCount() > 0) {
                        Polling.pause();
                    }
                    running.decrementAndGet();
                    return task;
                }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(running).hasValue(0);
    }

    // The Go code appends results as they arrive.
    @Test
    void P7_results_are_in_the_order_of_their_tasks() throws InterruptedException {
        var lastEnded = new CountDownLatch(1);

        List<Integer> results = FanOut.unlimited().map(TASKS, task -> {
            if (task == 99) {
                lastEnded.countDown();
            }
            lastEnded.await();
            return task;
        });

        assertThat(results).isEqualTo(TASKS);
    }

    // The Go code starts all goroutines before it looks at the first error: 19,619 tasks ran.
    @Test
    void P3_of_20000_tasks_no_more_than_the_limit_run_when_the_first_fails() {
        var ran = new AtomicInteger();

        Throwable thrown = catchThrowable(
                () -> FanOut.limit(4).map(IntStream.range(0, 20_000).boxed().toList(), task -> {
                    ran.incrementAndGet();
                    if (task == 0) {
                        throw new IOException("disk on fire");
                    }
                    new CountDownLatch(1).await();
                    return task;
                }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(ran).hasValueLessThanOrEqualTo(4);
    }

    // The Go code returns the first error and drops the second.
    @Test
    void P2_both_of_two_failures_are_reported() throws InterruptedException {
        var both = new CountDownLatch(2);
        TaskThatFails failing = task -> {
            both.countDown();
            both.await();
            throw new IOException("failure " + task);
        };

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().firstSuccess(List.of(0, 1), failing::run));
        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(List.of(thrown.getMessage(), messageOfSuppressed(thrown)))
                .containsExactlyInAnyOrder("failure 0", "failure 1");

        List<Outcome<Integer>> outcomes = FanOut.unlimited().outcomes(List.of(2, 3), failing::run);
        assertThat(outcomes).hasSize(2).allMatch(Outcome.Failure.class::isInstance);
    }

    // The Go code returns an empty list: without a task that reports it, the cancel goes unnoticed.
    @Test
    void P3_a_call_without_tasks_in_a_cancelled_context_throws() {
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();

        assertThat(catchThrowable(() -> parent.run(() -> FanOut.limit(4).map(List.<Integer>of(), task -> task))))
                .isInstanceOf(CancelledException.class);
    }

    @FunctionalInterface
    private interface TaskThatFails {
        Integer run(Integer task) throws IOException, InterruptedException;
    }

    private static String messageOfSuppressed(Throwable thrown) {
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (suppressed instanceof IOException) {
                return String.valueOf(suppressed.getMessage());
            }
        }
        return "none";
    }

    private static void awaitOrFail(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}

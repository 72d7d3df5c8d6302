package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which exception a call throws when its tasks fail (P2, P4). */
class FailureSpecTest {

    private static final List<Integer> TASKS = IntStream.range(0, 40).boxed().toList();

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFast")
    void P2_the_original_exception_is_thrown_with_the_call_site_attached(Combination combination) {
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> combination.run(10, task -> {
            if (task == 3) {
                throw failure;
            }
            return task;
        }));

        assertThat(combination.unwrapped(thrown)).isSameAs(failure);
        assertThat(failure.getStackTrace()[0].getClassName()).isEqualTo(getClass().getName());
        assertThat(failure.getSuppressed()).hasSize(1);
        assertThat(failure.getSuppressed()[0]).hasMessageContaining("was called here");
        assertThat(failure.getSuppressed()[0].getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(getClass().getName()));
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFast")
    void P2_the_failure_is_recorded_before_anything_is_cancelled(Combination combination) {
        int atOnce = combination.concurrency(10);
        var allThere = new CountDownLatch(atOnce);
        var failure = new IOException("disk on fire");
        List<Throwable> causes = new CopyOnWriteArrayList<>();

        Throwable thrown = catchThrowable(() -> combination.run(10, task -> {
            allThere.countDown();
            if (task == 0) {
                allThere.await();
                throw failure;
            }
            try {
                untilCancelled();
            } catch (InterruptedException e) {
                causes.add(Context.current().cause().orElse(e));
            }
            return task;
        }));

        assertThat(combination.unwrapped(thrown)).isSameAs(failure);
        assertThat(causes).hasSize(atOnce - 1).allMatch(cause -> cause == failure);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFast")
    void P2_an_Error_thrown_by_a_task_is_rethrown_by_the_call(Combination combination) {
        var error = new StackOverflowError("too deep");

        assertThat(catchThrowable(() -> combination.run(10, task -> {
                    throw error;
                })))
                .isSameAs(error);
    }

    // A typical hand-written fan-out in Go hangs if runtime.Goexit terminates a goroutine without a result. The closest Java equivalent is
    // an Error.
    @Test
    void P4_an_Error_in_every_task_fails_the_run() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var error = new NoClassDefFoundError("some/Class");

        assertThat(catchThrowable(() -> FanOut.limit(4).map(tasks, task -> {
                    throw error;
                })))
                .isSameAs(error);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFast")
    void P2_a_spurious_InterruptedException_from_a_task_is_not_mistaken_for_a_caller_interrupt(Combination combination) {
        Throwable thrown = catchThrowable(() -> combination.run(10, task -> {
            throw new InterruptedException("of its own");
        }));

        assertThat(thrown)
                .isInstanceOf(FanOutException.class)
                .hasMessageContaining("fan-out/")
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void P2_at_most_sixteen_exceptions_are_suppressed() {
        var together = new CyclicBarrier(TASKS.size());

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().withoutInterrupts().map(TASKS, task -> {
            try {
                together.await();
            } catch (BrokenBarrierException e) {
                throw new AssertionError(e);
            }
            throw new IOException("failure " + task);
        }));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessageStartingWith("failure ");
        assertThat(thrown.getSuppressed()).hasSizeLessThanOrEqualTo(16).doesNotContain(thrown);
        assertThat(thrown.getSuppressed()).doesNotHaveDuplicates();
    }

    @Test
    void P2_when_two_tasks_fail_outcomes_returns_normally_and_quorum_reports_both_failures() throws InterruptedException {
        var firstThrown = new CountDownLatch(1);

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().outcomes(List.of(1, 2), task -> {
            if (task == 1) {
                firstThrown.countDown();
                throw new IOException("first");
            }
            firstThrown.await();
            throw new IOException("second");
        }));
        assertThat(thrown).as("the exception thrown by outcomes()").isNull();

        var both = new CountDownLatch(2);
        Throwable failFast = catchThrowable(() -> FanOut.unlimited().quorum(1, List.of(1, 2), task -> {
            both.countDown();
            both.await();
            throw new IOException("failure " + task);
        }));
        assertThat(failFast).isInstanceOf(IOException.class);
        assertThat(failFast.getSuppressed()).anyMatch(IOException.class::isInstance);
    }

    // A typical hand-written fan-out in Go returns the first error and drops the second.
    @Test
    void P2_firstSuccess_and_outcomes_report_both_failures_when_two_tasks_fail() throws InterruptedException {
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

    @Test
    void P2_an_exception_instance_thrown_by_many_tasks_does_not_suppress_itself() {
        var shared = new IllegalStateException("constant");

        assertThatThrownBy(() -> FanOut.unlimited().map(TASKS, task -> {
                    throw shared;
                }))
                .isSameAs(shared);

        assertThat(shared.getSuppressed()).doesNotContain(shared);
    }

    @Test
    void P2_no_cycle_is_created_when_one_failure_is_the_cause_of_another() {
        var inner = new IllegalStateException("inner");
        var outer = new IllegalStateException("outer", inner);
        var both = new CountDownLatch(2);

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().quorum(2, List.of(inner, outer), task -> {
            both.countDown();
            both.await();
            throw task;
        }));

        assertThat(thrown).isIn(inner, outer);
        assertThat(inner.getSuppressed()).doesNotContain(inner, outer);
        assertThat(outer.getSuppressed()).doesNotContain(inner, outer);
    }

    @Test
    void P2_an_exception_with_suppression_disabled_is_thrown_unchanged() {
        var closed = new NoSuppressionException();

        assertThat(catchThrowable(() -> FanOut.limit(2).map(TASKS, task -> {
                    throw closed;
                })))
                .isSameAs(closed);
        assertThat(closed.getSuppressed()).isEmpty();
    }

    // By contrast, Gatherers.mapConcurrent checks results in order, so if the first task takes two seconds, a later task's failure is
    // reported two seconds late.
    @Test
    void P2_a_failure_is_thrown_without_waiting_for_a_slow_earlier_task() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var firstStarted = new CountDownLatch(1);

        Throwable thrown = catchThrowable(() -> FanOut.limit(4).collect(
                tasks,
                task -> {
                    if (task == 0) {
                        firstStarted.countDown();
                        new CountDownLatch(1).await(); // blocks until cancelled
                    }
                    firstStarted.await();
                    throw new IOException("disk on fire");
                },
                Collectors.toList()));

        assertThat(thrown).isInstanceOf(IOException.class);
    }

    // By contrast, the parallel-collectors library completes its future exceptionally and leaves the other tasks running.
    @Test
    void P1_the_other_tasks_have_stopped_when_a_failure_is_thrown() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var running = new AtomicInteger();
        var threeThere = new CountDownLatch(3);

        Throwable thrown = catchThrowable(() -> FanOut.limit(4).map(tasks, task -> {
            running.incrementAndGet();
            try {
                if (task == 0) {
                    threeThere.await();
                    throw new IOException("disk on fire");
                }
                threeThere.countDown();
                new CountDownLatch(1).await();
                return task;
            } finally {
                for (int i = 0; i < 100; i++) {
                    Thread.yield();
                }
                running.decrementAndGet();
            }
        }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(running).hasValue(0);
    }

    // A typical hand-written fan-out in Go hangs here. It assumes that a task's context.Canceled error comes from cancelling the fan-out,
    // and waits for a result that never arrives.
    @Test
    void P4_a_CancellationException_thrown_by_a_task_fails_the_run() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var cancellation = new CancellationException("of some future inside");

        assertThat(catchThrowable(() -> FanOut.limit(4).map(tasks, task -> {
                    throw cancellation;
                })))
                .isSameAs(cancellation);
    }

    @Test
    void P4_a_wrapped_CancellationException_fails_the_run() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var wrapped = new IOException("call failed", new CancellationException());

        assertThat(catchThrowable(() -> FanOut.limit(4).map(tasks, task -> {
                    throw wrapped;
                })))
                .isSameAs(wrapped);
    }

    private static final class NoSuppressionException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoSuppressionException() {
            super("takes no suppressed exceptions", null, false, true);
        }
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
}

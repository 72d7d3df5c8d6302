package dev.braid.context;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.TaskCallable;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how contexts behave inside tasks and nested runs. */
class ContextInTasksTest {

    private final ManualHost host = new ManualHost();

    @Test
    void P9_tasks_and_nested_runs_inherit_the_deadline() throws InterruptedException {
        List<Duration> remaining = Collections.synchronizedList(new ArrayList<>());

        host.call(() -> Context.current().withTimeout(ofMinutes(1)).call(() -> FanOut.limit(1).map(List.of(1), task -> {
            remaining.add(Context.current().remaining().orElseThrow());
            host.advance(ofSeconds(20));
            return FanOut.limit(1).map(List.of(1), inner -> remaining.add(Context.current().remaining().orElseThrow()));
        })));

        assertThat(remaining).containsExactly(ofMinutes(1), ofSeconds(40));
    }

    @Test
    void P9_a_task_sees_the_earlier_of_its_timeout_and_the_deadline() throws InterruptedException {
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(10)).withTaskTimeout(ofSeconds(5));

        List<Duration> remaining = host.call(() -> policy.map(List.of(1, 2, 3), task -> {
            Duration remainingTime = Context.current().remaining().orElseThrow();
            host.advance(ofSeconds(3));
            return remainingTime;
        }));

        assertThat(remaining).containsExactly(ofSeconds(5), ofSeconds(5), ofSeconds(4));
    }

    @Test
    void P3_a_nested_run_in_a_cancelled_task_starts_no_tasks() throws InterruptedException {
        var ran = new AtomicInteger();
        FanOut policy = FanOut.limit(1).withoutInterrupts().withTaskTimeout(ofSeconds(1));

        List<Outcome<Integer>> outcomes = host.call(() -> policy.outcomes(List.of(1), task -> {
            host.advance(ofSeconds(1));
            return FanOut.limit(1).map(List.of(1), inner -> ran.incrementAndGet()).getFirst();
        }));

        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Failure.class);
        assertThat(ran).hasValue(0);
    }

    @Test
    void onCancel_actions_of_a_task_run_before_the_call_returns() {
        List<Throwable> received = Collections.synchronizedList(new ArrayList<>());
        var started = new CountDownLatch(1);
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).map(List.of(0, 1), task -> {
            if (task == 0) {
                started.await();
                throw failure;
            }
            Context.current().onCancel(received::add);
            started.countDown();
            new CountDownLatch(1).await();
            return task;
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(received).containsExactly(failure);
    }

    @Test
    void onCancel_actions_are_not_interrupted_and_may_run_tasks() throws InterruptedException {
        List<String> received = Collections.synchronizedList(new ArrayList<>());

        // The task cancels its own run, so the action runs on the task's own thread.
        CancellableContext request = Context.current().withCancel();
        Throwable thrown = catchThrowable(() -> request.run(() -> FanOut.limit(1).run(() -> {
            Context.current().onCancel(cause -> {
                received.add("interrupted: " + Thread.currentThread().isInterrupted());
                received.add("ran: " + uninterrupted(() -> FanOut.limit(2).map(List.of(7, 8), inner -> inner)));
            });
            request.cancel();
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(received).containsExactly("interrupted: false", "ran: [7, 8]");
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void P5_a_task_that_cancels_itself_is_interrupted_after_its_onCancel_action() throws InterruptedException {
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        CancellableContext outer = Context.current().withCancel();

        Throwable thrown = catchThrowable(() -> outer.run(() -> FanOut.limit(1).forEach(List.of(1), task -> {
            Context.current().onCancel(cause -> received.add("action, interrupted: " + Thread.interrupted()));
            outer.cancel();
            received.add("task, interrupted: " + Thread.currentThread().isInterrupted());
        })));

        assertThat(received).containsExactly("action, interrupted: false", "task, interrupted: true");
        assertThat(thrown).isInstanceOf(CancelledException.class);
    }

    private static <R> R uninterrupted(TaskCallable<R, RuntimeException> block) {
        try {
            return block.call();
        } catch (InterruptedException e) {
            throw new AssertionError("unexpected interrupt", e);
        }
    }

    @Test
    void onCancel_actions_are_not_called_after_their_run_has_finished() throws InterruptedException {
        List<Throwable> received = Collections.synchronizedList(new ArrayList<>());
        CancellableContext parent = Context.current().withCancel();

        parent.run(() -> FanOut.limit(2).forEach(List.of(1, 2, 3), task -> {
            Context.current().onCancel(received::add);
        }));
        parent.cancel();

        assertThat(received).isEmpty();
    }

    @Test
    void an_onCancel_action_registered_during_cancellation_runs_once() throws InterruptedException {
        for (int round = 0; round < 500; round++) {
            CancellableContext context = Context.current().withCancel().withCancel();
            var called = new AtomicInteger();
            var cancelled = new AtomicInteger();
            var allStarted = new CountDownLatch(3);

            FanOut.unlimited().forEach(List.of(0, 1, 2), task -> {
                allStarted.countDown();
                allStarted.await();
                if (task == 0) {
                    context.onCancel(cause -> called.incrementAndGet());
                } else if (context.cancel()) {
                    cancelled.incrementAndGet();
                }
            });

            assertThat(called).hasValue(1);
            assertThat(cancelled).as("calls of cancel() that returned true").hasValue(1);
        }
    }

    @Test
    void a_shield_has_no_deadline_and_is_not_cancelled() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        context.cancel();

        List<Integer> results = context.call(() -> {
            assertThat(Context.current().isCancelled()).isTrue();
            return Context.shielded().call(() -> FanOut.limit(2).map(List.of(1, 2), task -> {
                assertThat(Context.current().isCancelled()).isFalse();
                return task;
            }));
        });

        assertThat(results).containsExactly(1, 2);
    }

    @Test
    void P5_a_deadline_inside_a_shield_does_not_affect_later_shielded_runs() {
        var started = new CountDownLatch(1);
        var cleaned = new AtomicInteger();

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).map(List.of(0, 1), task -> {
            if (task == 0) {
                started.await();
                throw new IOException("disk on fire");
            }
            try {
                started.countDown();
                new CountDownLatch(1).await();
            } finally {
                Context brief = Context.shielded().withTimeout(Duration.ofMillis(1));
                assertThat(catchThrowable(() -> brief.run(() -> FanOut.limit(1).forEach(List.of(1), inner -> {
                            new CountDownLatch(1).await();
                        }))))
                        .isInstanceOf(DeadlineExceededException.class);
                Context.shielded().run(() -> FanOut.limit(1).forEach(List.of(1), inner -> {
                    cleaned.incrementAndGet();
                }));
            }
            return task;
        }));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessage("disk on fire");
        assertThat(cleaned).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, Integer.MAX_VALUE})
    void P4_cancelling_the_enclosing_context_from_a_task_cancels_the_run(int limit) {
        CancellableContext context = Context.current().withCancel();
        var reason = new IOException("enough");

        Throwable thrown = catchThrowable(() -> context.run(() -> FanOut.limit(limit).forEach(List.of(1, 2, 3), task -> {
            context.cancel(reason);
            assertThat(Context.current().cause()).as("the cause when cancel returns").containsSame(reason);
            new CountDownLatch(1).await();
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class).hasCause(reason);
    }

    @Test
    void cancelling_a_context_does_not_interrupt_the_thread_that_entered_it() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();

        boolean interrupted = context.call(() -> {
            context.cancel();
            return Thread.currentThread().isInterrupted();
        });

        assertThat(interrupted).isFalse();
    }

    @Test
    void the_default_cause_is_a_CancelledException_and_the_run_method_rethrows_InterruptedException() {
        CancellableContext context = Context.current().withCancel();
        assertThat(context.cancel()).isTrue();
        assertThat(context.cause()).containsInstanceOf(CancelledException.class);

        var interrupt = new InterruptedException("passes");
        assertThatThrownBy(() -> context.run(() -> {
                    throw interrupt;
                }))
                .isSameAs(interrupt);
    }

    /**
     * The context of a task that holds permits must end when the task finishes. Otherwise, the task's actions would stay registered, and
     * cancelling an enclosing context would call those actions long after the run.
     */
    @Test
    void an_onCancel_action_of_a_task_with_permits_is_not_called_after_its_run_has_finished() throws Exception {
        CancellableContext around = Context.current().withCancel();
        List<Context> inside = new ArrayList<>();
        List<Throwable> called = new ArrayList<>();

        around.run(() -> FanOut.unlimited().withPermits(Permits.of(1)).forEach(List.of(0), task -> {
            inside.add(Context.current());
            Context.current().onCancel(called::add);
        }));
        around.cancel();

        assertThat(called).isEmpty();
        assertThat(inside.getFirst().isEnded()).isTrue();
        assertThat(inside.getFirst().isCancelled()).isFalse();
    }
}

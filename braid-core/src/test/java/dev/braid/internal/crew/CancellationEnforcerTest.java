package dev.braid.internal.crew;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.TaskTimeoutException;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how a cancelled task that keeps running is interrupted and reported. Timers fire synchronously on the thread that advances the
 * manual clock, so a task that advances the clock itself never has to wait for a timer.
 */
class CancellationEnforcerTest {

    private final ManualHost host = new ManualHost();
    private final List<String> reports = Collections.synchronizedList(new ArrayList<>());

    private final Observer reporter = new Observer() {
        @Override
        public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
            assertThat(stack).isNotEmpty();
            reports.add(task.name() + " " + late);
        }
    };

    @AfterEach
    void no_timer_remains() {
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P5_an_interrupt_is_first_repeated_after_five_seconds_and_then_every_second() {
        List<Long> interruptedAt = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            for (int millis = 1; millis <= 8_100; millis++) {
                host.advance(ofMillis(1));
                if (Thread.interrupted()) {
                    interruptedAt.add(host.nanoTime() / 1_000_000);
                }
            }
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(interruptedAt).containsExactly(1_000L, 6_000L, 7_010L, 8_020L);
    }

    /**
     * The enforcer checks a cancelled task at increasing intervals. A second task that is cancelled during such an interval must not have
     * to wait for the interval to elapse.
     */
    @Test
    void P5_a_task_that_is_cancelled_later_is_interrupted_on_its_own_schedule() throws Exception {
        List<Long> interruptedAt = new ArrayList<>();
        var firstMayEnd = new CountDownLatch(1);
        var laterThread = new CompletableFuture<Thread>();
        var interruptsSent = new AtomicInteger();
        var interruptsSwallowed = new AtomicInteger();
        FanOut policy = FanOut.limit(2).withTaskTimeout(ofSeconds(1)).withCleanUpTime(ofMillis(20));

        host.call(() -> policy.outcomes(List.of(0, 1, 2), task -> {
            switch (task) {
                case 0 -> {
                    host.advance(ofMillis(700));
                    firstMayEnd.countDown();
                    Thread another = laterThread.join();
                    for (int millis = 701; millis <= 1_840; millis++) {
                        host.advance(ofMillis(1));
                        Thread.interrupted();
                        if (another.isInterrupted()) {
                            interruptedAt.add(host.nanoTime() / 1_000_000);
                            await(interruptsSwallowed, interruptsSent.incrementAndGet());
                        }
                    }
                }
                case 1 -> firstMayEnd.await();
                default -> {
                    laterThread.complete(Thread.currentThread());
                    for (int times = 1; times <= 5; times++) {
                        await(interruptsSent, times);
                        Thread.interrupted();
                        interruptsSwallowed.incrementAndGet();
                    }
                }
            }
            return task;
        }));

        assertThat(interruptedAt).containsExactly(1_700L, 1_730L, 1_760L, 1_790L, 1_820L);
    }

    /** A second interrupt soon after the first would abort the cleanup in a {@code finally} block. */
    @Test
    void P5_cleanup_is_not_interrupted_before_the_cleanup_time_ends() {
        List<String> interrupts = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            try {
                host.advance(ofSeconds(1));
                new CountDownLatch(1).await();
            } finally {
                interrupts.add(interruptAfter(ofMillis(4_999)));
                interrupts.add(interruptAfter(ofMillis(1)));
            }
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(interrupts).containsExactly("not interrupted", "interrupted");
    }

    /** A busy task may not notice its interrupt until long after the cancellation. */
    @Test
    void P5_the_cleanup_time_starts_when_a_busy_task_notices_its_interrupt() {
        List<String> interrupts = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1)).withCleanUpTime(ofSeconds(30));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            host.advance(ofSeconds(30)); // simulates a long computation
            assertThat(Thread.interrupted()).isTrue();
            interrupts.add(interruptAfter(ofSeconds(30)));
            interrupts.add(interruptAfter(ofSeconds(1)));
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(interrupts).containsExactly("not interrupted", "interrupted");
    }

    @Test
    void P5_the_cleanup_time_restarts_after_a_shield() {
        List<String> interrupts = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            host.advance(ofSeconds(1));
            assertThat(Thread.interrupted()).isTrue();
            host.advance(ofMillis(10));
            Context.shielded().run(() -> host.advance(ofMillis(990)));
            interrupts.add(interruptAfter(ofSeconds(5)));
            interrupts.add(interruptAfter(ofSeconds(1)));
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(interrupts).containsExactly("not interrupted", "interrupted");
    }

    /** The outer task cannot clean up until the tasks of its nested run have finished their own cleanup. */
    @Test
    void P5_the_cleanup_time_restarts_after_a_nested_run() {
        List<String> interrupts = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(1));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), outer -> {
            Thread around = Thread.currentThread();
            try {
                return FanOut.limit(1).map(List.of(1), inner -> {
                    host.advance(ofSeconds(1));
                    while (!Thread.interrupted()) {
                        // The interrupt may be late, because the outer task's thread may notice the deadline first and cancel this run.
                        Polling.pause();
                    }
                    while (around.isInterrupted()) {
                        Polling.pause(); // wait until the outer task has consumed its interrupt
                    }
                    interrupts.add(interruptAfter(ofMillis(900)));
                    return inner;
                });
            } finally {
                interrupts.add(interruptAfter(ofSeconds(5)));
                interrupts.add(interruptAfter(ofSeconds(1)));
            }
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(interrupts).containsExactly("not interrupted", "not interrupted", "interrupted");
    }

    /** Advances the clock by {@code time}, and reports whether the current thread was interrupted. */
    private String interruptAfter(Duration time) {
        host.advance(time);
        return Thread.interrupted() ? "interrupted" : "not interrupted";
    }

    private static void await(AtomicInteger counter, int value) {
        while (counter.get() < value) {
            Thread.yield(); // does not clear the interrupt flag, which the test reads
        }
    }

    @Test
    void P5_a_task_that_ignores_its_interrupt_flag_is_still_reported() {
        FanOut policy = FanOut.limit(1).withName("crawl").withTimeout(ofSeconds(1)).withObserver(reporter);

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1, 2), task -> {
            host.advance(ofSeconds(1));
            host.advance(ofMillis(4_999));
            assertThat(reports).isEmpty();
            host.advance(ofMillis(1));
            assertThat(reports).hasSize(1);
            host.advance(ofSeconds(60));
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(reports).containsExactly("crawl/0 PT5S");
    }

    @Test
    void P5_a_grace_period_shorter_than_the_first_check_interval_is_honored() {
        FanOut policy = FanOut.limit(1)
                .withName("crawl")
                .withTimeout(ofSeconds(1))
                .withGrace(ofMillis(3))
                .withObserver(reporter);

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            host.advance(ofSeconds(2));
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(reports).containsExactly("crawl/0 PT0.003S");
    }

    @Test
    void P5_each_task_that_ignores_its_timeout_is_reported_once() throws InterruptedException {
        FanOut policy = FanOut.limit(1)
                .withName("crawl")
                .withTaskTimeout(ofSeconds(1))
                .keepingLateResults()
                .withGrace(ofSeconds(3))
                .withObserver(reporter);

        List<Integer> results = host.call(() -> policy.map(List.of(1, 2, 3), task -> {
            if (task != 2) {
                host.advance(ofSeconds(10));
            }
            return task;
        }));

        assertThat(results).as("results returned after the timeout").containsExactly(1, 2, 3);
        assertThat(reports).containsExactly("crawl/0 PT3S", "crawl/2 PT3S");
    }

    @Test
    void P5_withoutInterrupts_reports_a_stuck_task_but_does_not_interrupt_it() {
        FanOut policy = FanOut.limit(1)
                .withName("crawl")
                .withoutInterrupts()
                .withTimeout(ofSeconds(1))
                .withObserver(reporter);
        List<Boolean> flags = new ArrayList<>();

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            host.advance(ofSeconds(1));
            flags.add(Context.current().isCancelled());
            for (int second = 0; second < 10; second++) {
                host.advance(ofSeconds(1));
                flags.add(Thread.currentThread().isInterrupted());
            }
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(flags).startsWith(true).hasSize(11);
        assertThat(flags.subList(1, 11)).containsOnly(false);
        assertThat(reports).containsExactly("crawl/0 PT5S");
    }

    @Test
    void P5_a_task_that_is_stuck_in_a_shield_is_reported_but_not_interrupted() {
        FanOut policy = FanOut.limit(1).withName("crawl").withTimeout(ofSeconds(1)).withObserver(reporter);
        List<Boolean> flags = new ArrayList<>();

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1), task -> {
            host.advance(ofSeconds(1));
            Context.shielded().run(() -> {
                flags.add(Thread.currentThread().isInterrupted());
                host.advance(ofSeconds(6));
                flags.add(Thread.currentThread().isInterrupted());
            });
            flags.add(Thread.interrupted());
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(flags).containsExactly(false, false, true);
        assertThat(reports).containsExactly("crawl/0 PT5S");
    }

    @Test
    void P5_a_stuck_task_is_reported_one_grace_period_after_cancellation_even_if_another_observer_throws() {
        var deafStarted = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        Observer broken = new Observer() {
            @Override
            public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
                release.countDown();
                throw new IllegalStateException("broken observer");
            }
        };
        FanOut policy = FanOut.limit(2).withName("crawl").withObserver(broken).withObserver(reporter);

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(0, 1), task -> {
            if (task == 0) {
                deafStarted.await();
                throw new IOException("disk on fire");
            }
            deafStarted.countDown();
            while (!Context.current().isCancelled()) {
                Polling.pause();
            }
            while (host.pendingTimers() == 0) {
                Polling.pause(); // wait until the cancelling thread has also scheduled the enforcer's timer
            }
            host.advance(ofSeconds(5));
            assertThat(release.getCount()).isZero();
            return task;
        })));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessage("disk on fire");
        assertThat(reports).containsExactly("crawl/1 PT5S");
    }

    @Test
    void P9_the_run_deadline_takes_precedence_over_a_simultaneous_task_timeout() {
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(2)).withTaskTimeout(ofSeconds(2));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.outcomes(List.of(1, 2), task -> {
            host.advance(ofSeconds(2));
            Context.current().throwIfCancelled();
            return task;
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class).hasMessageEndingWith("1 not started");
    }

    @Test
    void P2_a_fail_fast_form_throws_TaskTimeoutException_when_a_task_times_out() {
        FanOut policy = FanOut.limit(1).withName("crawl").withTaskTimeout(ofSeconds(2));

        Throwable thrown = catchThrowable(() -> host.call(() -> policy.map(List.of(1, 2), task -> {
            host.advance(ofMillis(1_999));
            assertThat(Context.current().isCancelled()).isFalse();
            host.advance(ofMillis(1));
            assertThat(Context.current().cause()).containsInstanceOf(TaskTimeoutException.class);
            throw new IOException("gave up");
        })));

        assertThat(thrown)
                .isInstanceOf(TaskTimeoutException.class)
                .hasMessage("task crawl/0 exceeded its timeout of 2 s");
        assertThat(thrown.getSuppressed()).anySatisfy(each -> assertThat(each).hasMessage("gave up"));
    }
}

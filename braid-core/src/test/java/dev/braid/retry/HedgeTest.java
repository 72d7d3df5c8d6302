package dev.braid.retry;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.internal.context.FailureNote;
import dev.braid.support.AutoAdvancingHost;
import dev.braid.support.ManualHost;
import dev.braid.support.Observers;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a manual clock to test hedging, which starts a second attempt for a slow task. */
class HedgeTest {

    private static final FanOut HEDGED = FanOut.limit(1).withName("crawl").withHedge(ofSeconds(1));

    private final ManualHost host = new ManualHost();
    private final AtomicInteger attemptsBegun = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private final CountDownLatch second = new CountDownLatch(1);
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void no_timer_and_no_attempt_remain() {
        assertThat(host.pendingTimers()).isZero();
        assertThat(running).as("P1: running attempts").hasValue(0);
    }

    /** Returns a function that calls {@code one} in the first attempt and {@code other} in later ones. */
    private <R> TaskFunction<Integer, R, Exception> attempts(
            TaskCallable<R, Exception> one, TaskCallable<R, Exception> other) {
        return task -> {
            running.incrementAndGet();
            try {
                if (attemptsBegun.incrementAndGet() == 1) {
                    return one.call();
                }
                second.countDown();
                return other.call();
            } finally {
                running.decrementAndGet();
            }
        };
    }

    /** Advances the clock to trigger the hedge, and waits for the second attempt to start. Called from the first attempt. */
    private void startSecondAttempt() throws InterruptedException {
        host.advance(ofSeconds(1));
        second.await();
    }

    private String untilCancelled() throws InterruptedException {
        try {
            new CountDownLatch(1).await();
            throw new AssertionError();
        } catch (InterruptedException e) {
            events.add("cancelled: " + Context.current().isCancelled());
            throw e;
        }
    }

    @Test
    void a_quick_task_is_not_hedged() throws Exception {
        List<String> results = host.call(() -> HEDGED.map(
                List.of(1, 2),
                attempts(
                        () -> {
                            host.advance(ofMillis(999));
                            return "first";
                        },
                        () -> "first of the second task")));

        assertThat(results).containsExactly("first", "first of the second task");
        assertThat(attemptsBegun).hasValue(2);
    }

    @Test
    void P1_the_first_result_wins_and_the_other_attempt_is_cancelled_and_joined() throws Exception {
        List<String> results = host.call(() -> HEDGED.map(
                List.of(1),
                attempts(
                        () -> {
                            host.advance(ofSeconds(1));
                            return untilCancelled();
                        },
                        () -> "second")));

        assertThat(results).containsExactly("second");
        assertThat(events).containsExactly("cancelled: true");
    }

    @Test
    void the_first_attempt_can_win_after_the_second_has_started() throws Exception {
        List<String> results = host.call(() -> HEDGED.map(
                List.of(1),
                attempts(
                        () -> {
                            startSecondAttempt();
                            return "first";
                        },
                        this::untilCancelled)));

        assertThat(results).containsExactly("first");
        assertThat(events).containsExactly("cancelled: true");
    }

    @Test
    void P2_a_failure_before_the_second_attempt_starts_fails_the_task() {
        var failure = new IOException("disk on fire");

        List<Outcome<Object>> outcomes = new ArrayList<>();
        assertThat(catchThrowable(() -> host.run(() -> outcomes.addAll(HEDGED.outcomes(List.of(1), task -> {
                    attemptsBegun.incrementAndGet();
                    throw failure;
                })))))
                .isNull();

        assertThat(outcomes).containsExactly(new Outcome.Failure<>(failure));
        assertThat(failure.getSuppressed())
                .as("internal exceptions must not be attached to the failure").hasOnlyElementsOfType(FailureNote.class);
        assertThat(attemptsBegun).hasValue(1);
    }

    @Test
    void a_failure_of_the_first_attempt_is_ignored_if_the_second_succeeds() throws Exception {
        var failed = new CountDownLatch(1);

        List<String> results = host.call(() -> HEDGED.map(
                List.of(1),
                attempts(
                        () -> {
                            startSecondAttempt();
                            failed.countDown();
                            throw new IOException("disk on fire");
                        },
                        () -> {
                            failed.await();
                            return "second";
                        })));

        assertThat(results).containsExactly("second");
    }

    @Test
    void P2_if_both_attempts_fail_one_failure_is_thrown_with_the_other_suppressed() {
        Throwable thrown = catchThrowable(() -> host.call(() -> HEDGED.withObserver(new Observer() {
                    @Override
                    public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                        events.add(task.name() + " " + outcome.attempts());
                    }
                })
                .map(
                        List.of(1),
                        attempts(
                                () -> {
                                    startSecondAttempt();
                                    throw new IllegalStateException("the first");
                                },
                                () -> {
                                    throw new IOException("the second");
                                }))));

        List<Throwable> both = new ArrayList<>(List.of(thrown));
        both.addAll(List.of(thrown.getSuppressed()));
        assertThat(both)
                .filteredOn(each -> !(each instanceof FailureNote))
                .extracting(Throwable::getMessage)
                .containsExactlyInAnyOrder("the first", "the second");
        assertThat(events).as("a hedge must not count as another attempt").containsExactly("crawl/0 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P6_cancelling_the_run_cancels_both_attempts(boolean interrupts) throws InterruptedException {
        CancellableContext context = host.call(() -> Context.current().withCancel());
        var reason = new IOException("enough");
        List<Outcome<?>> outcomes = Collections.synchronizedList(new ArrayList<>());
        FanOut policy = HEDGED.withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                outcomes.add(outcome);
            }
        });

        assertThatThrownBy(() -> context.run(() -> (interrupts ? policy : policy.withoutInterrupts())
                        .map(
                                List.of(1),
                                attempts(
                                        () -> {
                                            startSecondAttempt();
                                            context.cancel(reason);
                                            Context.sleep(ofSeconds(9));
                                            return "";
                                        },
                                        () -> {
                                            Context.sleep(ofSeconds(9));
                                            return "";
                                        }))))
                .isInstanceOf(CancelledException.class)
                .hasCause(reason);
        assertThat(outcomes).hasSize(1).allMatch(Outcome.Cancelled.class::isInstance);
    }

    @Test
    void P6_a_late_result_that_is_kept_is_a_success() throws InterruptedException {
        CancellableContext context = host.call(() -> Context.current().withCancel());
        List<Outcome<?>> outcomes = Collections.synchronizedList(new ArrayList<>());

        assertThatThrownBy(() -> context.run(() -> HEDGED.keepingLateResults().withObserver(new Observer() {
                            @Override
                            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                                outcomes.add(outcome);
                            }
                        })
                        .map(List.of(1), task -> {
                            context.cancel();
                            return "all the same";
                        })))
                .isInstanceOf(CancelledException.class);
        assertThat(outcomes).containsExactly(new Outcome.Success<>("all the same"));
    }

    @Test
    void observers_are_notified_of_the_second_attempt() throws Exception {
        FanOut policy = HEDGED.withObserver(new Observer() {
            @Override
            public void taskHedged(Task task, Duration after) {
                events.add(task.name() + " after " + after);
            }
        });

        host.call(() -> policy.map(
                List.of(1),
                attempts(
                        () -> {
                            startSecondAttempt();
                            return "first";
                        },
                        () -> {
                            new CountDownLatch(1).await();
                            return "";
                        })));

        assertThat(events).containsExactly("crawl/0 after PT1S");
    }

    private final CountDownLatch secondEnded = new CountDownLatch(1);

    private final Observer stuckObserver = new Observer() {
        @Override
        public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
            assertThat(stack).isNotEmpty();
            events.add(task.name() + " stuck after " + late);
        }
    };

    private final Observer endObserver = Observers.ofAttempts(attempt -> new Observer.OfAttempt() {
        @Override
        public void ended(Outcome<?> outcome) {
            if (attempt.hedge()) {
                secondEnded.countDown();
            }
        }
    });

    @Test
    void P5_a_losing_attempt_that_ignores_cancellation_is_reported_as_stuck() throws Exception {
        host.call(() -> HEDGED.withObserver(stuckObserver)
                .withObserver(endObserver)
                .map(
                        List.of(1),
                        attempts(
                                () -> {
                                    host.advance(ofSeconds(1));
                                    while (secondEnded.getCount() > 0) {
                                        Polling.pause(); // this attempt is cancelled while it waits here, but keeps running
                                    }
                                    host.advance(ofSeconds(5));
                                    return "first";
                                },
                                () -> "second")));

        assertThat(events).containsExactly("crawl/0 stuck after PT5S");
    }

    @Test
    void P5_a_stuck_hedged_task_is_reported_once_rather_than_once_per_attempt() {
        assertThatThrownBy(() -> host.call(() -> HEDGED.withObserver(stuckObserver)
                        .withTimeout(ofSeconds(2))
                        .map(
                                List.of(1),
                                attempts(
                                        () -> {
                                            startSecondAttempt();
                                            host.advance(ofSeconds(1));
                                            assertThat(Context.current().isCancelled()).isTrue();
                                            host.advance(ofSeconds(5));
                                            return "first";
                                        },
                                        this::untilCancelled))))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(events)
                .containsOnlyOnce("crawl/0 stuck after PT5S")
                .allMatch(each -> each.equals("cancelled: true") || each.contains("stuck"));
    }

    /**
     * If the hedge delay started any earlier, it could expire before the first attempt had a thread on a busy machine. The hedge would then
     * never start.
     */
    @Test
    void the_hedge_delay_starts_only_when_the_first_attempt_is_running() throws Exception {
        String result = new AutoAdvancingHost().call(() -> HEDGED.map(
                        List.of(1),
                        attempts(
                                () -> {
                                    second.await();
                                    return "first";
                                },
                                () -> "second")))
                .getFirst();

        assertThat(result).isIn("first", "second");
    }

    // Invalid and extreme delays

    @Test
    void a_delay_that_is_not_positive_is_rejected() {
        for (Duration wrong : List.of(Duration.ZERO, ofNanos(-1))) {
            assertThatThrownBy(() -> HEDGED.withHedge(wrong))
                    .hasMessage("FanOut.withHedge(" + wrong + "): the delay must be positive");
            assertThatThrownBy(() -> Hedge.after(wrong))
                    .hasMessage("Hedge.after(" + wrong + "): the delay must be positive");
            assertThatThrownBy(() -> Hedge.afterP95(wrong))
                    .hasMessage("Hedge.afterP95(" + wrong + "): the delay must be positive");
        }
    }

    @Test
    void a_huge_delay_never_expires() throws Exception {
        assertThat(FanOut.limit(2).withHedge(ofSeconds(Long.MAX_VALUE)).map(List.of(1, 2, 3), task -> task))
                .containsExactly(1, 2, 3);
    }
}

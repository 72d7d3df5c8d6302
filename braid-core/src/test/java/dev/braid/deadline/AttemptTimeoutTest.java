package dev.braid.deadline;

import static dev.braid.support.Blocking.awaitOrFail;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the task timeout, including cases in which the run is cancelled before, while or after an attempt times out. */
class AttemptTimeoutTest {

    private final ManualHost host = new ManualHost();
    private final AtomicInteger attempts = new AtomicInteger();
    private final List<Object> events = Collections.synchronizedList(new ArrayList<>());

    private FanOut observed(FanOut policy) {
        return policy.withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                events.add(outcome.getClass().getSimpleName());
            }
        });
    }

    @Test
    void P6_a_task_with_a_timeout_is_cancelled_when_its_run_is_cancelled() {
        var started = new CountDownLatch(1);

        assertThatThrownBy(() -> observed(FanOut.limit(2).withTaskTimeout(ofHours(1))).map(List.of(0, 1), task -> {
                    if (task == 0) {
                        started.await();
                        throw new IOException("disk on fire");
                    }
                    started.countDown();
                    new CountDownLatch(1).await();
                    return task;
                }))
                .isInstanceOf(IOException.class)
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).hasSize(1)); // the suppressed exception that records the call site
        assertThat(events).containsExactlyInAnyOrder("Failure", "Cancelled");
    }

    /** The timer fires between two attempts and is about to stop, because nothing is running. The next attempt starts at that moment. */
    @Test
    void P9_an_attempt_that_starts_while_the_timer_is_stopping_gets_its_full_timeout() throws Exception {
        var ended = new CountDownLatch(1);
        var nextMayBegin = new CountDownLatch(1);
        var nextHasBegun = new CountDownLatch(1);
        var timerHasStopped = new CountDownLatch(1);
        var readings = new AtomicInteger();
        var busyHost = new ManualHost() {
            private volatile @Nullable Thread timer;

            @Override
            public long nanoTime() {
                if (Thread.currentThread() == timer && readings.incrementAndGet() == 2) { // the timer reads the clock once per check
                    nextMayBegin.countDown();
                    awaitOrFail(nextHasBegun);
                }
                return super.nanoTime();
            }

            @Override
            public void advance(Duration time) {
                timer = Thread.currentThread();
                super.advance(time);
            }
        };
        Iterator<Integer> tasks = Stream.of(0, 1)
                .peek(task -> {
                    if (task == 1) {
                        ended.countDown();
                        awaitOrFail(nextMayBegin);
                    }
                })
                .iterator();
        var timer = Thread.ofVirtual().start(() -> {
            awaitOrFail(ended);
            busyHost.advance(ofSeconds(10));
            timerHasStopped.countDown();
        });

        List<Integer> results = busyHost.call(() -> FanOut.limit(1).withTaskTimeout(ofSeconds(10)).map(tasks, task -> {
            if (task == 1) {
                nextHasBegun.countDown();
                timerHasStopped.await();
            }
            return task;
        }));

        timer.join();
        assertThat(results).containsExactly(0, 1);
    }

    /** The timeout has already interrupted the task when the run is cancelled. */
    @Test
    void P5_the_collector_is_interrupted_if_the_run_is_cancelled_after_an_attempt_has_timed_out() throws InterruptedException {
        CancellableContext context = host.call(() -> Context.current().withCancel());

        assertThatThrownBy(() -> context.run(() -> observed(FanOut.limit(1).withTaskTimeout(ofSeconds(1)))
                        .collect(
                                List.of(1),
                                task -> {
                                    host.advance(ofSeconds(1));
                                    events.add("task interrupted: " + Thread.interrupted());
                                    context.cancel();
                                    return task;
                                },
                                Collector.<Integer, List<Object>>of(
                                        ArrayList::new,
                                        (list, each) -> {
                                            host.advance(ofSeconds(6));
                                            events.add("collector interrupted: " + Thread.interrupted());
                                        },
                                        (one, other) -> one))))
                .isInstanceOf(CancelledException.class);

        assertThat(events).containsExactly("task interrupted: true", "collector interrupted: true", "Success");
        assertThat(host.pendingTimers()).isZero();
    }

    /** The collector runs after the attempt, so the collector's duration does not count toward the timeout. */
    @Test
    void P5_a_timeout_stops_interrupting_once_its_attempt_has_finished() throws InterruptedException {
        host.run(() -> observed(FanOut.limit(1).withTaskTimeout(ofSeconds(1)).keepingLateResults())
                .collect(
                        List.of(1),
                        task -> {
                            host.advance(ofSeconds(1));
                            return task;
                        },
                        Collector.<Integer, List<Object>>of(
                                ArrayList::new,
                                (list, each) -> {
                                    events.add("interrupted: " + Thread.interrupted());
                                    host.advance(ofSeconds(10));
                                    events.add("interrupted: " + Thread.interrupted());
                                },
                                (one, other) -> one)));

        assertThat(events).containsExactly("interrupted: false", "interrupted: false", "Success");
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P6_a_task_that_times_out_before_the_run_is_cancelled_is_a_failure() throws InterruptedException {
        CancellableContext context = host.call(() -> Context.current().withCancel());
        FanOut policy = observed(FanOut.limit(1).withTaskTimeout(ofSeconds(1)).withRetry(Retry.times(3)));

        assertThatThrownBy(() -> context.run(() -> policy.forEach(List.of(1), task -> {
                    host.advance(ofSeconds(1));
                    context.cancel();
                    throw new IOException("gave up");
                })))
                .isInstanceOf(CancelledException.class)
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).hasExactlyElementsOfTypes(TaskTimeoutException.class));
        assertThat(events).containsExactly("Failure");
    }

    @Test
    void P6_each_attempt_has_its_own_timeout() throws Exception {
        List<Duration> remaining = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(3).on(TaskTimeoutException.class)).withTaskTimeout(ofSeconds(2));

        List<Outcome<String>> outcomes = host.call(() -> policy.outcomes(List.of(1), task -> {
            remaining.add(Context.current().remaining().orElseThrow());
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            assertThat(Context.current().isCancelled()).isFalse();
            if (attempts.incrementAndGet() <= 2) {
                host.advance(ofSeconds(2));
                new CountDownLatch(1).await();
            }
            host.advance(ofMillis(1_999));
            return "done";
        }));

        assertThat(outcomes).containsExactly(new Outcome.Success<>("done", 3));
        assertThat(remaining).containsExactly(ofSeconds(2), ofSeconds(2), ofSeconds(2));
        assertThat(host.pendingTimers()).isZero();
    }

    /**
     * The timer cancels the first attempt's context. By the time the timer is ready to interrupt the thread, the second attempt is running.
     */
    @Test
    void P5_a_late_timeout_does_not_reach_the_next_attempt() throws Exception {
        var first = new CompletableFuture<ContextNode>();
        var timerFired = new CountDownLatch(1);
        var second = new CountDownLatch(1);
        var timerDone = new CountDownLatch(1);
        var slowHost = new ManualHost() {
            @Override
            public long nanoTime() {
                ContextNode context = first.getNow(null);
                if (context != null && context.ownCause() != null && !Thread.currentThread().isVirtual()) {
                    timerFired.countDown();
                    awaitOrFail(second); // pauses the timer between cancelling the context and interrupting the thread
                }
                return super.nanoTime();
            }
        };
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(1)).withTaskTimeout(ofSeconds(1));

        List<Outcome<String>> outcomes = slowHost.call(() -> policy.outcomes(List.of(1), task -> {
            if (attempts.incrementAndGet() == 1) {
                first.complete(CurrentContext.node());
                Thread.ofPlatform().start(() -> {
                    slowHost.advance(ofSeconds(1));
                    timerDone.countDown();
                });
                timerFired.await();
                Context.current().throwIfCancelled();
            }
            second.countDown();
            timerDone.await();
            return Context.current().isCancelled() ? "cancelled" : "undisturbed";
        }));

        assertThat(outcomes).containsExactly(new Outcome.Success<>("undisturbed", 2));
    }

    /** The timer has cancelled the attempt's context, but has not yet interrupted the attempt's thread. */
    @Test
    void P6_an_exception_thrown_after_the_timeout_but_before_the_interrupt_counts_as_a_timeout() throws Exception {
        var attempt = new CompletableFuture<ContextNode>();
        var timerFired = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        var slowHost = new ManualHost() {
            @Override
            public long nanoTime() {
                ContextNode context = attempt.getNow(null);
                if (context != null && context.ownCause() != null && !Thread.currentThread().isVirtual()) {
                    timerFired.countDown();
                    awaitOrFail(ended);
                }
                return super.nanoTime();
            }
        };
        var failure = new IOException("of its own");
        FanOut policy = FanOut.limit(1).withTaskTimeout(ofSeconds(1));

        List<Outcome<Object>> outcomes = slowHost.call(() -> policy.outcomes(List.of(1), task -> {
            attempt.complete(CurrentContext.node());
            Thread.ofPlatform().start(() -> slowHost.advance(ofSeconds(1)));
            timerFired.await();
            throw failure;
        }));
        ended.countDown();

        assertThat(Outcomes.failures(outcomes).getFirst()).isInstanceOf(TaskTimeoutException.class).hasSuppressedException(failure);
    }

    /** Virtual-time tests advance the clock to the next timer. That timer must be the backoff timer rather than a leftover timeout. */
    @Test
    void only_the_backoff_timer_is_pending_between_two_attempts() throws Exception {
        FanOut policy = FanOut.limit(1).withTaskTimeout(ofSeconds(5)).withRetry(Retry.times(1).backoff(ofSeconds(60)));
        var waiting = new CompletableFuture<Long>();
        Thread.ofVirtual().start(() -> {
            while (attempts.get() == 0 || host.nextTimer() != ofSeconds(60).toNanos()) {
                Polling.pause();
            }
            waiting.complete(host.nextTimer());
            host.advance(ofSeconds(60));
        });

        host.run(() -> policy.forEach(List.of(1), _ -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("not yet");
            }
        }));

        assertThat(waiting).isCompletedWithValue(ofSeconds(60).toNanos());
        assertThat(attempts).hasValue(2);
        assertThat(host.pendingTimers()).isZero();
    }
}

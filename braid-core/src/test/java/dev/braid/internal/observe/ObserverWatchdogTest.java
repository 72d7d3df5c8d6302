package dev.braid.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import dev.braid.support.Observers;
import dev.braid.support.Polling;
import dev.braid.support.StalledServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An observer that blocks does not harm a run. The tests call the watchdog's check themselves instead of waiting for the watchdog's timer.
 */
class ObserverWatchdogTest {

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    private final AtomicInteger calls = new AtomicInteger();
    private final CountDownLatch blocks = new CountDownLatch(1);
    private final CountDownLatch never = new CountDownLatch(1);

    /** Starts a thread that waits for an observer to block, and then runs two watchdog checks, as the timer would. */
    private Thread checkTwiceOnceBlocked() {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                blocks.await();
                ObserverWatchdog.INSTANCE.check(Runnable::run);
                ObserverWatchdog.INSTANCE.check(Runnable::run);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    private void block() {
        calls.incrementAndGet();
        blocks.countDown();
        boolean interrupted = false;
        try {
            never.await();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt(); // restore the interrupt status, as user code typically does
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_slow_observer_is_disabled_only_if_it_reports_no_progress(int step) throws Exception {
        var progress = new AtomicInteger(1);
        FanOut policy = FanOut.limit(1).withObserver(new Observer() {
            @Override
            public void taskStarted(Task task) {
                ObserverWatchdog.runWithProgress(() -> progress.addAndGet(step), ObserverWatchdogTest.this::block);
            }
        });
        Thread watchdog = checkTwiceOnceBlocked();
        Thread.ofPlatform().daemon().start(() -> {
            while (watchdog.isAlive()) {
                Polling.pause();
            }
            never.countDown();
        });

        policy.run(() -> {});
        watchdog.join();
        policy.run(() -> {});

        assertThat(calls).hasValue(1 + step);
    }

    @Test
    void an_observer_that_waits_for_a_silent_server_is_interrupted() throws Exception {
        try (var server = new StalledServer()) {
            FanOut policy = FanOut.limit(1).withObserver(new Observer() {
                @Override
                public void taskStarted(Task task) {
                    assertThatThrownBy(server::download).isInstanceOf(IOException.class);
                    calls.incrementAndGet();
                }
            });
            var call = new FutureTask<>(() -> policy.call(() -> "done"));
            Thread.startVirtualThread(call);
            server.awaitStalled(1);

            ObserverWatchdog.INSTANCE.check(Runnable::run);
            ObserverWatchdog.INSTANCE.check(Runnable::run);

            assertThat(call.get()).isEqualTo("done");
            assertThat(calls).hasValue(1);
        }
    }

    @Test
    void a_blocked_observer_is_interrupted_and_disabled_and_the_run_continues() throws Exception {
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(new Observer() {
            @Override
            public void taskStarted(Task task) {
                block();
            }

            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                calls.incrementAndGet();
            }

            @Override
            public String toString() {
                return "slowpoke";
            }
        });
        Thread watchdog = checkTwiceOnceBlocked();

        List<Boolean> interrupted = policy.map(List.of(1, 2, 3), task -> Thread.currentThread().isInterrupted());

        assertThat(interrupted).as("P5: the interrupt status of each task").containsExactly(false, false, false);
        assertThat(calls).as("calls to the observer, which must be disabled after it blocks").hasValue(1);
        watchdog.join();
        assertThat(logged.messages()).singleElement().asString().contains("slowpoke", "crawl", "will not be called again");

        policy.withName("again").map(List.of(1), task -> task);
        assertThat(calls).as("calls to the disabled observer after a second run").hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_observer_that_blocks_at_the_start_or_end_of_a_run_is_interrupted(boolean beginning) throws Exception {
        FanOut policy = FanOut.limit(1).withObserver(new Observer() {
            @Override
            public void runStarted(Run run) {
                if (beginning) {
                    block();
                }
            }

            @Override
            public void runEnded(Run run, Summary summary) {
                block();
            }
        });
        checkTwiceOnceBlocked();

        assertThat(policy.map(List.of(1), task -> task)).containsExactly(1);
        assertThat(Thread.interrupted()).isFalse();
        assertThat(calls).hasValue(1);
    }

    @Test
    void an_observer_that_blocks_a_fork_is_interrupted() throws Exception {
        FanOut policy = FanOut.limit(1).withObserver(Observers.ofRuns(run -> new Observer.OfRun() {
            @Override
            public void taskForked() {
                block();
            }
        }));
        checkTwiceOnceBlocked();

        policy.scopeRun(scope -> {
            scope.forkRun(() -> {});
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            scope.forkRun(() -> {});
        });

        assertThat(calls).as("calls to the observer, which must be disabled after it blocks").hasValue(1);
    }

    @Test
    void a_disabled_observer_still_restores_its_thread_state() throws Exception {
        var value = ThreadLocal.withInitial(() -> "nothing");
        FanOut policy = FanOut.limit(1).withObserver(Observers.ofTasks(task -> new Observer.OfTask() {
            @Override
            public Propagator.Restore enter() {
                value.set("something");
                return () -> {
                    value.remove();
                    if (task.index() == 0) {
                        block();
                    }
                };
            }
        }));
        checkTwiceOnceBlocked();

        assertThat(policy.map(List.of(1, 2), task -> value.get())).containsExactly("something", "nothing");
    }

    @Test
    void an_observer_that_returns_in_time_is_not_disabled() throws Exception {
        FanOut policy = FanOut.limit(1).withObserver(new Observer() {
            @Override
            public void taskStarted(Task task) {
                calls.incrementAndGet();
                ObserverWatchdog.INSTANCE.check(Runnable::run);
            }
        });

        policy.forEach(IntStream.range(0, 10).boxed().toList(), task -> {});

        assertThat(calls).hasValue(10);
        assertThat(logged.messages()).isEmpty();
    }

    @Test
    void an_observer_that_throws_is_logged_only_once_across_runs() throws Exception {
        FanOut policy = FanOut.limit(1).withObserver(new Observer() {
            @Override
            public void taskStarted(Task task) {
                calls.incrementAndGet();
                throw new IllegalStateException("broken observer");
            }
        });

        policy.forEach(List.of(1, 2), task -> {});
        policy.withName("again").forEach(List.of(1, 2), task -> {});

        assertThat(calls).hasValue(4);
        assertThat(logged.messages()).hasSize(1);
    }

    @Test
    void the_watchdog_checks_periodically_while_callers_are_registered() {
        var host = new ManualHost();
        var watchdog = new ObserverWatchdog(host);
        var calls = new ObserverCaller(new GuardedObserver[0], "crawl") {
            @Override
            void check(Executor reports) {
                ObserverWatchdogTest.this.calls.incrementAndGet();
            }
        };

        watchdog.add(calls);
        host.advance(ObserverWatchdog.PERIOD.multipliedBy(3));
        assertThat(this.calls).hasValue(3);

        watchdog.remove(calls);
        host.advance(ObserverWatchdog.PERIOD);
        assertThat(host.pendingTimers()).isZero();

        watchdog.add(calls);
        host.advance(ObserverWatchdog.PERIOD);
        assertThat(this.calls).hasValue(4);
    }

    // The watchdog itself survives broken observers

    /**
     * Starts a thread that blocks in a call to {@code observer} until the thread is interrupted. The call is monitored by {@code watchdog}.
     */
    private Thread startBlocked(ObserverWatchdog watchdog, Observer observer) throws InterruptedException {
        var caller = new ObserverCaller(new GuardedObserver[] {new GuardedObserver(observer)}, "crawl");
        watchdog.add(caller);
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            caller.callIfEnabled(0, this::block);
            watchdog.remove(caller);
        });
        blocks.await();
        return thread;
    }

    @Test
    void a_blocked_observer_whose_toString_throws_is_logged_by_class_name() throws Exception {
        var host = new ManualHost();
        var watchdog = new ObserverWatchdog(host);
        Thread thread = startBlocked(watchdog, new NamelessObserver());

        host.advance(ObserverWatchdog.PERIOD.multipliedBy(2));
        thread.join();

        assertThat(logged.messages()).singleElement().asString().contains("NamelessObserver", "crawl", "will not be called again");
        host.advance(ObserverWatchdog.PERIOD);
        assertThat(host.pendingTimers()).as("pending timers when no caller is left to check").isZero();
    }

    private static final class NamelessObserver implements Observer {

        @Override
        public String toString() {
            throw new IllegalStateException("no name");
        }
    }

    @Test
    void a_check_that_fails_does_not_stop_other_checks() {
        var host = new ManualHost();
        var watchdog = new ObserverWatchdog(host);
        for (int i = 0; i < 2; i++) {
            watchdog.add(new ObserverCaller(new GuardedObserver[0], "crawl") {
                @Override
                void check(Executor reports) {
                    calls.incrementAndGet();
                    throw new IllegalStateException("broken check");
                }
            });
        }

        for (int checks = 1; checks <= 2; checks++) {
            assertThatThrownBy(() -> host.advance(ObserverWatchdog.PERIOD))
                    .as("the check's exception must reach the host").hasMessage("broken check");
            assertThat(calls).hasValue(2 * checks);
        }
    }

    /**
     * An observer's toString() may need a lock held by the observer's blocked call. Logging then blocks too, and must not stall the timer
     * thread.
     */
    @Test
    void a_blocked_observer_is_not_logged_on_the_timer_thread() throws Exception {
        var reports = new ArrayDeque<Runnable>();
        var host = new ManualHost() {
            @Override
            public void execute(Runnable action) {
                reports.add(action);
            }
        };
        var watchdog = new ObserverWatchdog(host);
        Thread thread = startBlocked(watchdog, new Observer() {});

        host.advance(ObserverWatchdog.PERIOD.multipliedBy(2));
        thread.join();
        assertThat(logged.messages()).isEmpty();

        reports.remove().run();
        assertThat(logged.messages()).hasSize(1);
        assertThat(reports).isEmpty();
    }

    // Distinguishing the watchdog's interrupt from the caller's own interrupt

    @Test
    void an_interrupt_that_was_pending_before_the_watchdog_fired_is_preserved() {
        FanOut policy = FanOut.limit(1).withObserver(new Observer() {
            @Override
            public void runStarted(Run run) {
                Thread.currentThread().interrupt(); // the caller's interrupt, which the blocked call ignores
                ObserverWatchdog.INSTANCE.check(Runnable::run);
                ObserverWatchdog.INSTANCE.check(Runnable::run);
            }
        });

        assertThatThrownBy(() -> policy.forEach(List.of(1), _ -> never.await())) // blocks until the interrupt cancels the run
                .isInstanceOf(InterruptedException.class);
        assertThat(logged.messages()).hasSize(1);
    }

    @Test
    void an_interrupt_by_the_watchdog_is_cleared_even_if_an_earlier_call_was_already_interrupted() {
        GuardedObserver[] observers = {new GuardedObserver(new Observer() {}), new GuardedObserver(new Observer() {})};
        var calls = new ObserverCaller(observers, "crawl");
        Runnable twice = () -> {
            calls.check(Runnable::run);
            calls.check(Runnable::run);
        };

        Thread.currentThread().interrupt();
        calls.callIfEnabled(0, twice);
        assertThat(Thread.interrupted()).isTrue();
        calls.callIfEnabled(1, twice);
        assertThat(Thread.interrupted()).isFalse();
    }
}

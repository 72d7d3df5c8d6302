package dev.braid.internal.observe;

import static dev.braid.support.Blocking.awaitOrFail;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what observers see if a stuck task finishes while it is being reported. The tests advance the clock manually. */
class StuckTaskTest {

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    /** The thread that reports the stuck task; written by the thread that advances the clock. */
    private volatile @Nullable Thread reporter;

    private final ManualHost host = new ManualHost() {
        @Override
        public void execute(Runnable action) {
            reporter = Thread.ofPlatform().daemon().start(action);
        }
    };
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch running = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CountDownLatch stuckReported = new CountDownLatch(1);
    private final CountDownLatch observerMayReturn = new CountDownLatch(1);

    /**
     * The test sets this flag to let the task finish. The task spins until then, so its thread can be WAITING only after the task has
     * finished.
     */
    private volatile boolean mayEnd;

    private volatile @Nullable Thread task;

    /** Returns an observer that records its events and runs {@code whenStuck} in {@code taskStuck}. */
    private Observer observer(String name, Runnable whenStuck) {
        return new Observer() {
            @Override
            public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
                whenStuck.run();
                events.add(name + " stuck");
            }

            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                events.add(name + " ended");
                ended.countDown();
            }

            @Override
            public String toString() {
                return name;
            }
        };
    }

    /** Starts a thread that runs a single task, which keeps running past its deadline. */
    private Thread startCall(FanOut policy) throws InterruptedException {
        FanOut crawl = policy.withName("crawl").withTimeout(ofSeconds(1)).withGrace(ofSeconds(1)).withoutInterrupts();
        Thread caller = Thread.ofVirtual().start(() -> {
            try {
                host.run(() -> crawl.forEach(List.of(1), _ -> {
                    task = Thread.currentThread();
                    running.countDown();
                    while (!mayEnd) {
                        Thread.onSpinWait();
                    }
                }));
            } catch (DeadlineExceededException e) {
                events.add("over");
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        });
        running.await();
        return caller;
    }

    /** Advances the clock until the task is reported; returns the reporting thread. */
    private Thread reportStuck() {
        host.advance(ofSeconds(3));
        return Objects.requireNonNull(reporter);
    }

    private void endTask() {
        mayEnd = true;
    }

    private void awaitEndWaitingOrReported() {
        Thread known = task;
        while (known != null && known.getState() != Thread.State.WAITING && ended.getCount() > 0) {
            Thread.onSpinWait();
        }
    }

    @Test
    void a_task_that_finishes_while_the_warning_is_logged_is_not_reported_to_observers_as_stuck() throws Exception {
        logged.setListener(message -> {
            if (message.contains("was cancelled")) {
                endTask();
                awaitOrFail(ended);
            }
        });
        Thread caller = startCall(FanOut.limit(1).withObserver(observer("one", () -> {})));

        reportStuck().join();
        caller.join();

        assertThat(logged.messages()).hasSize(1);
        assertThat(events).containsExactly("one ended", "over");
    }

    @Test
    void taskEnded_is_called_only_after_a_taskStuck_call_in_progress_has_returned() throws Exception {
        Thread caller = startCall(FanOut.limit(1)
                .withObserver(observer("one", () -> {
                    endTask();
                    awaitEndWaitingOrReported();
                }))
                .withObserver(observer("other", () -> {})));

        reportStuck().join();
        caller.join();

        assertThat(events).containsExactly("one stuck", "one ended", "other ended", "over");
    }

    @Test
    void an_observer_that_blocks_in_taskStuck_is_interrupted_and_not_called_again() throws Exception {
        Thread caller = startCall(FanOut.limit(1)
                .withObserver(observer("slowpoke", () -> {
                    stuckReported.countDown();
                    try {
                        observerMayReturn.await();
                    } catch (InterruptedException e) {
                        events.add("interrupted");
                    }
                }))
                .withObserver(observer("other", () -> {})));
        Thread reporting = reportStuck();
        stuckReported.await();

        ObserverWatchdog.INSTANCE.check(Runnable::run);
        ObserverWatchdog.INSTANCE.check(Runnable::run);
        reporting.join();
        endTask();
        caller.join();

        assertThat(events).containsExactly("interrupted", "slowpoke stuck", "other stuck", "other ended", "over");
        assertThat(logged.messages()).anySatisfy(message -> assertThat(message).contains("slowpoke", "will not be called again"));
    }

    @Test
    void P4_taskEnded_does_not_wait_for_a_disabled_observer_and_no_taskStuck_call_starts_afterward() throws Exception {
        Thread caller = startCall(FanOut.limit(1)
                .withObserver(observer("deaf", () -> {
                    stuckReported.countDown();
                    boolean returned = false;
                    while (!returned) {
                        try {
                            observerMayReturn.await();
                            returned = true;
                        } catch (InterruptedException e) {
                            // ignored on purpose
                        }
                    }
                }))
                .withObserver(observer("other", () -> {})));
        Thread reporting = reportStuck();
        stuckReported.await();
        endTask();

        ObserverWatchdog.INSTANCE.check(Runnable::run);
        ObserverWatchdog.INSTANCE.check(Runnable::run);
        caller.join();
        assertThat(events).containsExactly("other ended", "over");

        observerMayReturn.countDown();
        reporting.join();
        assertThat(events).containsExactly("other ended", "over", "deaf stuck");
    }
}

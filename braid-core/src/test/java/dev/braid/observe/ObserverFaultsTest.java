package dev.braid.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Observer.OfAttempt;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Outcome;
import dev.braid.Propagator.Restore;
import dev.braid.Retry;
import dev.braid.internal.run.CurrentTask;
import dev.braid.support.LogRecorder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a faulty observer cannot harm a run, no matter how or in which method it fails. */
class ObserverFaultsTest {

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    /** The observer methods that are called for a task with two attempts. */
    enum Call {
        observe,
        taskStarted,
        attemptStarted,
        enter,
        restore,
        enterOfTask,
        attemptEnded,
        retried,
        ended,
        runEnded
    }

    /** An observer with one faulty method, selected by {@code faultyCall}. That method returns the result of calling {@code fault}. */
    private record FaultyObserver(Call faultyCall, Supplier<@Nullable Object> fault, String name) implements Observer {

        @SuppressWarnings({"unchecked", "NullAway"}) // returns null on purpose
        private <V> V resultOf(Call call, V normalResult) {
            return call == faultyCall ? (V) fault.get() : normalResult;
        }

        private void failIfFaulty(Call call) {
            if (call == faultyCall) {
                var _ = fault.get();
            }
        }

        @Override
        public OfRun observe(Run run) {
            return resultOf(Call.observe, new OfRun() {
                @Override
                public OfTask taskStarted(Task task) {
                    return resultOf(Call.taskStarted, ofTask());
                }

                @Override
                public void ended(Summary summary) {
                    failIfFaulty(Call.runEnded);
                }
            });
        }

        private OfTask ofTask() {
            return new OfTask() {
                @Override
                public Restore enter() {
                    return resultOf(Call.enterOfTask, Restore.NOTHING);
                }

                @Override
                public OfAttempt attemptStarted(Attempt attempt) {
                    return resultOf(Call.attemptStarted, ofAttempt());
                }

                @Override
                public void retried(Outcome<?> attempt, Duration backOff) {
                    failIfFaulty(Call.retried);
                }

                @Override
                public void ended(Outcome<?> outcome, Duration elapsed) {
                    failIfFaulty(Call.ended);
                }
            };
        }

        private OfAttempt ofAttempt() {
            return new OfAttempt() {
                @Override
                public Restore enter() {
                    return resultOf(Call.enter, () -> failIfFaulty(Call.restore));
                }

                @Override
                public void ended(Outcome<?> outcome) {
                    failIfFaulty(Call.attemptEnded);
                }
            };
        }

        @Override
        public String toString() {
            if (name.isEmpty()) {
                throw new IllegalStateException("no name");
            }
            return name;
        }
    }

    private static Object broken() {
        throw new IllegalStateException("broken observer");
    }

    /** Runs two tasks without retries and two with one retry each. */
    private static void assertHarmless(Observer observer) throws Exception {
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(observer).withObserver(new Observer() {});

        assertThat(policy.map(List.of(1, 2), task -> task)).containsExactly(1, 2);
        assertThat(policy.withRetry(Retry.times(1)).map(List.of(1, 2), task -> {
                    if (CurrentTask.requireWorker().attempts() == 1) {
                        throw new IOException("not yet");
                    }
                    return task;
                }))
                .containsExactly(1, 2);
    }

    @ParameterizedTest
    @EnumSource
    void a_failing_observer_whose_toString_throws_is_logged_by_class_name(Call faultyCall) throws Exception {
        assertHarmless(new FaultyObserver(faultyCall, ObserverFaultsTest::broken, ""));

        assertThat(logged.messages()).singleElement().asString().contains("FaultyObserver", "crawl", "failed");
    }

    @ParameterizedTest
    @EnumSource
    void an_observer_that_throws_does_no_harm_even_if_logging_throws_too(Call faultyCall) throws Exception {
        logged.setListener(_ -> {
            throw new IllegalStateException("broken log");
        });

        assertHarmless(new FaultyObserver(faultyCall, ObserverFaultsTest::broken, "faulty"));

        assertThat(logged.messages()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"observe", "taskStarted", "attemptStarted", "enter", "enterOfTask"})
    void an_observer_that_returns_null_is_logged_once_with_the_method_name(Call faultyCall) throws Exception {
        assertHarmless(new FaultyObserver(faultyCall, () -> null, "faulty"));

        String method = faultyCall == Call.enterOfTask ? "enter" : faultyCall.name();
        assertThat(logged.messages()).singleElement().asString().contains("faulty", "crawl", "returned null from " + method);
    }

    @Test
    void an_observer_that_returns_null_for_a_hedged_attempt_does_no_harm() throws Exception {
        FanOut policy = FanOut.limit(1)
                .withName("crawl")
                .withObserver(new FaultyObserver(Call.attemptStarted, () -> null, "faulty"))
                .withHedge(Duration.ofDays(1));

        assertThat(policy.map(List.of(1, 2), task -> task)).containsExactly(1, 2);
        assertThat(logged.messages()).singleElement().asString().contains("faulty", "crawl");
    }
}

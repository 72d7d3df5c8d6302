package dev.braid.observe;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.ManualHost;
import dev.braid.support.Observers;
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

/** Tests an observer that keeps state for each run, task and attempt, and sets a thread-local value that task functions can read. */
class StatefulObserverTest {

    private static final ThreadLocal<String> VALUE = ThreadLocal.withInitial(() -> "nothing");

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private final ManualHost host = new ManualHost();

    private final Observer observer = new Observer() {
        @Override
        public OfRun observe(Run run) {
            events.add(run.name());
            return new OfRun() {
                @Override
                public OfTask taskStarted(Task task) {
                    return new TaskRecorder(task);
                }

                @Override
                public void ended(Summary summary) {
                    events.add(run.name() + " over");
                }
            };
        }
    };

    private final class TaskRecorder implements Observer.OfTask {

        private final Observer.Task task;

        TaskRecorder(Observer.Task task) {
            this.task = task;
            events.add(task.name() + " begins");
        }

        @Override
        public Propagator.Restore enter() {
            return setValue(task.name());
        }

        @Override
        public Observer.OfAttempt attemptStarted(Observer.Attempt attempt) {
            String name = task.name() + "#" + attempt.number() + (attempt.hedge() ? "h" : "");
            events.add(name + " begins");
            return new Observer.OfAttempt() {
                @Override
                public Propagator.Restore enter() {
                    return setValue(name);
                }

                @Override
                public void ended(Outcome<?> outcome) {
                    events.add(name + " " + outcome.getClass().getSimpleName());
                }
            };
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            assertThat(VALUE.get()).as("the value after restoring").isEqualTo("nothing");
            events.add(task.name() + " " + outcome.getClass().getSimpleName());
        }
    }

    private static Propagator.Restore setValue(String value) {
        String before = VALUE.get();
        VALUE.set(value);
        return () -> VALUE.set(before);
    }

    private static String currentValue() {
        return VALUE.get();
    }

    @Test
    void P11_a_function_sees_the_thread_state_that_its_task_observer_sets() throws Exception {
        List<String> values = FanOut.limit(1).withName("crawl").withObserver(observer).map(List.of(1, 2), task -> currentValue());

        assertThat(values).containsExactly("crawl/0", "crawl/1");
        assertThat(events)
                .containsExactly("crawl", "crawl/0 begins", "crawl/0 Success", "crawl/1 begins", "crawl/1 Success", "crawl over");
    }

    @Test
    void P11_a_value_set_by_an_observer_overrides_a_propagated_value() throws Exception {
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(observer).withPropagator(Propagator.of(VALUE));
        VALUE.set("the caller's");
        try {
            assertThat(policy.map(List.of(1), task -> currentValue())).containsExactly("crawl/0");
            assertThat(currentValue()).isEqualTo("the caller's");
        } finally {
            VALUE.remove();
        }
    }

    @Test
    void taskEnded_sees_the_thread_state_that_other_observers_set() throws Exception {
        List<String> values = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(Observers.ofTasks(task -> new Observer.OfTask() {
            @Override
            public Propagator.Restore enter() {
                return setValue(task.name());
            }
        })).withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                values.add(currentValue());
            }
        });

        policy.forEach(List.of(1, 2), task -> {});

        assertThat(values).containsExactly("crawl/0", "crawl/1");
    }

    @Test
    void P11_forks_streams_and_calls_see_the_thread_state_that_their_task_observer_sets() throws Exception {
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(observer);

        assertThat(policy.<List<String>, RuntimeException>scope(scope -> {
                    var fork = scope.fork(StatefulObserverTest::currentValue);
                    scope.join();
                    return List.of(fork.get(), currentValue());
                }))
                .containsExactly("crawl/0", "nothing");
        try (var stream = policy.stream(List.of(1), task -> currentValue())) {
            assertThat(stream.toList()).containsExactly("crawl/0");
        }
        String both = policy.all(() -> currentValue(), () -> currentValue(), (one, other) -> one + " " + other);
        assertThat(both).isEqualTo("crawl/0 crawl/1");
    }

    @Test
    void each_attempt_is_observed_and_sees_the_thread_state_that_its_observer_sets() throws Exception {
        var tries = new AtomicInteger();
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(observer).withRetry(Retry.times(2));

        List<String> values = policy.map(List.of(1), task -> {
            if (tries.incrementAndGet() < 3) {
                throw new IOException("not yet");
            }
            return currentValue();
        });

        assertThat(values).containsExactly("crawl/0#3");
        assertThat(events)
                .containsExactly(
                        "crawl",
                        "crawl/0 begins",
                        "crawl/0#1 begins",
                        "crawl/0#1 Failure",
                        "crawl/0#2 begins",
                        "crawl/0#2 Failure",
                        "crawl/0#3 begins",
                        "crawl/0#3 Success",
                        "crawl/0 Success",
                        "crawl over");
    }

    @Test
    void P6_a_cancelled_attempt_is_not_reported_as_a_failure() {
        CancellableContext context = Context.current().withCancel();
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(observer).withRetry(Retry.times(2));

        assertThat(catchThrowable(() -> context.run(() -> policy.map(List.of(1), task -> {
                    context.cancel();
                    new CountDownLatch(1).await();
                    return task;
                }))))
                .isInstanceOf(CancelledException.class);

        assertThat(events).contains("crawl/0#1 Cancelled", "crawl/0 Cancelled").doesNotContain("crawl/0#2 begins");
    }

    @Test
    void an_attempt_that_times_out_is_reported_as_a_failure() throws Exception {
        var tries = new AtomicInteger();
        FanOut policy = FanOut.limit(1)
                .withName("crawl")
                .withObserver(observer)
                .withTaskTimeout(ofSeconds(1))
                .withRetry(Retry.times(1));

        host.call(() -> policy.map(List.of(1), task -> {
            if (tries.incrementAndGet() == 1) {
                host.advance(ofSeconds(1));
                new CountDownLatch(1).await();
            }
            return task;
        }));

        assertThat(events).contains("crawl/0#1 Failure", "crawl/0#2 Success", "crawl/0 Success");
    }

    @Test
    void a_hedge_is_reported_as_an_attempt_and_the_losing_attempt_as_cancelled() throws Exception {
        var calls = new AtomicInteger();
        var second = new CountDownLatch(1);
        FanOut policy = FanOut.limit(1).withName("crawl").withObserver(observer).withHedge(ofSeconds(1)).withRetry(Retry.times(1));

        List<String> values = host.call(() -> policy.map(List.of(1), task -> {
            if (calls.incrementAndGet() == 1) {
                host.advance(ofSeconds(1));
                second.await();
                new CountDownLatch(1).await();
            }
            second.countDown();
            return currentValue();
        }));

        assertThat(values).containsExactly("crawl/0#1h");
        assertThat(events)
                .startsWith("crawl", "crawl/0 begins", "crawl/0#1 begins", "crawl/0#1h begins")
                .endsWith("crawl/0 Success", "crawl over");
        assertThat(events).contains("crawl/0#1 Cancelled", "crawl/0#1h Success").hasSize(8);
    }

    // Task wait times

    private final List<Duration> waits = Collections.synchronizedList(new ArrayList<>());

    private final Observer waitObserver = new Observer() {
        @Override
        public void taskStarted(Task task) {
            waits.add(task.waited());
        }
    };

    @Test
    void the_wait_time_for_collection_input_is_measured_from_the_start_of_the_run() throws Exception {
        host.call(() -> FanOut.limit(1).withObserver(waitObserver).map(List.of(1, 2, 3), task -> {
            host.advance(ofSeconds(1));
            return task;
        }));

        assertThat(waits).containsExactly(Duration.ZERO, ofSeconds(1), ofSeconds(2));
    }

    @Test
    void the_wait_time_for_iterator_input_is_zero() throws Exception {
        host.call(() -> FanOut.limit(1).withObserver(waitObserver).map(List.of(1, 2, 3).iterator(), task -> {
            host.advance(ofSeconds(1));
            return task;
        }));

        assertThat(waits).containsOnly(Duration.ZERO).hasSize(3);
    }

    @Test
    void P11_a_stage_observer_sees_the_state_that_it_captured_from_the_caller() throws Exception {
        var caller = Thread.currentThread();
        FanOut policy = FanOut.limit(2).withName("crawl").withObserver(new Observer() {
            @Override
            public Propagator.Snapshot capture() {
                events.add("taken by the caller: " + (Thread.currentThread() == caller));
                return () -> setValue("taken");
            }

            @Override
            public OfRun observe(Run run) {
                events.add("observed by the caller: " + (Thread.currentThread() == caller) + ", finds " + currentValue());
                return new OfRun() {};
            }
        });

        Pipeline.from(List.of(1, 2)).parallel(policy, task -> task).forEach(task -> events.add("sink finds " + currentValue()));

        assertThat(events).containsExactly(
                "taken by the caller: true", "observed by the caller: false, finds taken", "sink finds nothing", "sink finds nothing");
    }

    @Test
    void an_observer_that_throws_while_capturing_or_setting_state_does_not_harm_a_pipeline() throws Exception {
        FanOut policy = FanOut.limit(2);
        for (Observer broken : List.of(
                new Observer() {
                    @Override
                    public Propagator.Snapshot capture() {
                        throw new IllegalStateException("harms nothing");
                    }
                },
                new Observer() {
                    @Override
                    public Propagator.Snapshot capture() {
                        return () -> {
                            throw new IllegalStateException("harms nothing");
                        };
                    }
                })) {
            assertThat(Pipeline.from(List.of(1, 2))
                            .parallel(policy.withObserver(broken), task -> task)
                            .buffer(2).under(policy.withObserver(broken)).toList())
                    .containsExactly(1, 2);
        }
    }

    @Test
    void observers_that_set_thread_state_are_notified_first_when_a_task_finishes() throws Exception {
        Observer measuring = new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                events.add("measured within " + currentValue());
            }
        };
        Observer setting = Observers.ofTasks(task -> new Observer.OfTask() {
            @Override
            public Propagator.Restore enter() {
                return setValue("a span");
            }

            @Override
            public void ended(Outcome<?> outcome, Duration elapsed) {
                events.add("the span ends");
            }
        });

        FanOut.limit(1).withObserver(measuring).withObserver(setting).withObserver(measuring).forEach(List.of(1), task -> {});

        assertThat(events).containsExactly("the span ends", "measured within a span", "measured within a span");
    }

    @Test
    void a_fork_is_reported_before_its_task_starts() throws Exception {
        FanOut policy = FanOut.limit(1).withObserver(Observers.ofRuns(run -> new Observer.OfRun() {
            @Override
            public void taskForked() {
                events.add("forked");
                throw new IllegalStateException("which harms nothing");
            }

            @Override
            public Observer.OfTask taskStarted(Observer.Task task) {
                events.add("begins");
                return Observer.OfTask.NOBODY;
            }
        }));

        policy.scopeRun(scope -> {
            scope.forkRun(() -> {});
            scope.join();
            scope.forkRun(() -> scope.forkRun(() -> {}));
        });
        policy.forEach(List.of(1), task -> {});

        assertThat(events).containsExactly("forked", "begins", "forked", "begins", "forked", "begins", "begins");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_wait_time_of_a_fork_is_measured_from_when_it_was_forked(boolean limitPerKey) throws Exception {
        FanOut policy = FanOut.limit(1).withObserver(waitObserver);

        host.call(() -> (limitPerKey ? policy.withLimitPer(_ -> "key", 1) : policy).<String, Exception>scope(scope -> {
            host.advance(ofSeconds(5));
            scope.forkRun(() -> {
                scope.forkRun(() -> {});
                host.advance(ofMillis(100));
            });
            return "";
        }));

        assertThat(waits).containsExactly(Duration.ZERO, ofMillis(100));
    }
}

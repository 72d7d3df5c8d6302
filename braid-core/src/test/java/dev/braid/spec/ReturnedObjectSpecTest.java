package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In every form, policy callbacks and observers receive the objects that tasks return, never an internal wrapper. */
class ReturnedObjectSpecTest {

    private static final List<Integer> TASKS = List.of(1_001, 1_002, 1_003, 1_004);

    /** A way to run {@link #TASKS}. */
    record Call(String name, Body body) {

        private interface Body {
            void run(FanOut policy, TaskFunction<Integer, Integer, Exception> function) throws Exception;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Call> calls() {
        return Stream.concat(
                Stream.of(Form.values())
                        .filter(form -> form != Form.FOR_EACH) // forEach tasks return no result
                        .flatMap(form -> Stream.of(Input.values())
                                .map(input -> new Call(form + " of " + input, (policy, f) -> form.run(policy, input, TASKS, f)))),
                Stream.of(
                        new Call("call", (policy, f) -> policy.call(() -> f.apply(1))),
                        new Call("all", (policy, f) -> policy.all(() -> f.apply(1), () -> f.apply(2), Integer::sum)),
                        new Call("race", (policy, f) -> policy.race(() -> f.apply(1), () -> f.apply(2))),
                        new Call("scope", (policy, f) -> policy.scope((Scope<Exception> scope) -> {
                            scope.fork(1, f);
                            scope.fork(() -> f.apply(2));
                            scope.join();
                            return 0;
                        })),
                        new Call("executor", (policy, f) -> {
                            try (var executor = policy.executor()) {
                                executor.submit(() -> f.apply(1)).get();
                                executor.invokeAll(List.of(() -> f.apply(2), () -> f.apply(3)));
                            }
                        }),
                        new Call("parallel", (policy, f) -> Pipeline.from(TASKS).parallel(policy, f).toList()),
                        new Call("parallelUnordered", (policy, f) -> Pipeline.from(TASKS).parallelUnordered(policy, f).toList()),
                        new Call("parallelPer", (policy, f) -> Pipeline.from(TASKS).parallelPer(task -> task % 2, policy, f).toList()),
                        new Call("outcomes of a stage", (policy, f) -> Pipeline.from(TASKS).parallel(policy, f).outcomes().toList()),
                        new Call("parallel after a failed element", (policy, f) -> Pipeline.from(TASKS)
                                .parallel(FanOut.limit(1), task -> 100 / (task - TASKS.getFirst()))
                                .parallel(policy, f)
                                .dropFailed(_ -> {})
                                .toList()),
                        new Call("reduce", (policy, f) -> Pipeline.from(TASKS).reduce(policy, (a, b) -> f.apply(a + b)))));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void policy_callbacks_and_observers_receive_the_objects_that_tasks_return(Call call) throws Exception {
        assertReceived(call, FanOut.limit(2));
        assertReceived(call, FanOut.limit(2).withHedge(Hedge.after(Duration.ofMinutes(1))));
        if (!call.name().equals("parallelPer")) { // it has a per-key limit of its own
            assertReceived(call, FanOut.limit(2).withLimitPer((Object _) -> "key", 1));
        }
    }

    private static void assertReceived(Call call, FanOut policy) throws Exception {
        List<Object> returned = Collections.synchronizedList(new ArrayList<>());
        List<Object> retried = Collections.synchronizedList(new ArrayList<>());
        List<Object> delays = Collections.synchronizedList(new ArrayList<>());
        List<Object> discarded = Collections.synchronizedList(new ArrayList<>());
        List<Object> observed = Collections.synchronizedList(new ArrayList<>());
        FanOut underTest = policy.withRetry(Retry.times(1).onResult(retried::add).returningLastResult().delayFrom(Object.class, result -> {
                    delays.add(result);
                    return Optional.empty();
                }))
                .handlingDiscarded(Object.class, discarded::add)
                .withObserver(observer(observed));

        call.body.run(underTest, task -> {
            Integer result = 1_000_000 + task;
            returned.add(result);
            return result;
        });

        for (List<Object> received : List.of(retried, delays, observed)) {
            assertThat(received).isNotEmpty().isSubsetOf(returned);
        }
        assertThat(discarded).isSubsetOf(returned); // may be empty, because reduce discards nothing
    }

    private static Observer observer(List<Object> observed) {
        return new Observer() {
            @Override
            public OfRun observe(Run run) {
                return new OfRun() {
                    @Override
                    public OfTask taskStarted(Task task, Object element, Supplier<String> text) {
                        return new OfTask() {
                            @Override
                            public void retried(Outcome<?> outcome, Duration backOff) {
                                add(outcome);
                            }

                            @Override
                            public void ended(Outcome<?> outcome, Duration elapsed) {
                                add(outcome);
                            }

                            @Override
                            public OfAttempt attemptStarted(Attempt attempt) {
                                return new OfAttempt() {
                                    @Override
                                    public void ended(Outcome<?> outcome) {
                                        add(outcome);
                                    }
                                };
                            }
                        };
                    }
                };
            }

            private void add(Outcome<?> outcome) {
                // Skip the element that failed upstream. That element passes through this stage with its exception as the value.
                if (outcome instanceof Outcome.Success<?>(var value, _) && !(value instanceof ArithmeticException)) {
                    observed.add(value);
                }
            }
        };
    }
}

package dev.braid.limits;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.internal.context.Failures;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run's exception carries the elements that could not start, and reports how many there are. */
class LostElementsTest {

    private static final Pattern COUNT = Pattern.compile("(?:took|dropped) (\\d+) element");

    enum Form { FOR_EACH, MAP, STREAM, STAGE, PARALLEL_SINK, SINK_ON_CALLER, INNER_STAGE, PIPELINE_STREAM, PUBLISHER }

    enum Stop { FAILURE, DEADLINE, CANCELLATION, INTERRUPT }

    enum Limit { PERMITS, RATE, BOTH, RETRY, HEDGE, TASK_TIMEOUT, PER_KEY, OTHER_ACTION }

    /** Provides an infinite input and five-second task functions, and records which elements were taken and started. */
    private static final class Ledger {

        private final Set<Integer> started = new HashSet<>();
        private int taken;

        Stream<Integer> input() {
            return Stream.generate(() -> taken++);
        }

        int succeed(int element) throws InterruptedException {
            started.add(element);
            sleep(5);
            return element;
        }

        int fail(int element) throws Exception {
            throw new IOException("element " + succeed(element));
        }

        void assertCountedIn(Throwable thrown) {
            assertThat(counts(thrown)).as("%s", messages(thrown)).containsExactly(taken - started.size());
        }

        void assertReturnedBy(Throwable thrown) {
            assertCountedIn(thrown);
            assertThat(FanOut.unstarted(thrown)).containsExactlyInAnyOrderElementsOf(unstarted());
        }

        List<Integer> unstarted() {
            return IntStream.range(0, taken).filter(element -> !started.contains(element)).boxed().toList();
        }
    }

    static Stream<Arguments> formsAndStops() {
        return Stream.of(Form.values()).flatMap(form -> Stream.of(Stop.values())
                .filter(stop -> form != Form.PUBLISHER || stop != Stop.INTERRUPT) // a publisher has no caller to interrupt
                .map(stop -> Arguments.of(form, stop)));
    }

    @ParameterizedTest
    @MethodSource("formsAndStops")
    void P3_the_exception_has_every_element_that_was_taken_but_not_started(Form form, Stop stop) {
        for (Limit limit : Limit.values()) {
            Simulation.withSchedule(Seeds.ofSchedule(form + " " + stop + " " + limit), simulation -> {
                var ledger = new Ledger();

                Throwable thrown = stopped(simulation, stop, () -> run(form, policy(limit).withName(limit.name()), ledger));

                if (form == Form.INNER_STAGE) {
                    ledger.assertCountedIn(thrown);
                } else {
                    ledger.assertReturnedBy(thrown);
                    assertThat(FanOut.unstarted(thrown)).as("in input order").isEqualTo(ledger.unstarted());
                }
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void elements_passed_to_handlingUnstarted_are_not_counted(Form form) {
        inFewSchedules(_ -> {
            FanOut policy = policy(Limit.PERMITS).handlingUnstarted(Integer.class, _ -> {});

            assertThat(counts(catchThrowable(() -> run(form, policy, new Ledger())))).isEmpty();
        });
    }

    @Test
    void elements_that_can_be_read_again_are_not_counted() {
        inFewSchedules(_ -> {
            FanOut policy = policy(Limit.OTHER_ACTION);
            var ledger = new Ledger();

            assertThat(counts(catchThrowable(() -> policy.forEach(List.of(1, 2, 3), ledger::fail)))).isEmpty();
            assertThat(counts(catchThrowable(() -> Pipeline.of(1, 2, 3).forEach(policy, ledger::fail)))).isEmpty();
        });
    }

    @Test
    void elements_from_a_channel_are_counted() {
        inFewSchedules(_ -> {
            Channel<Integer> channel = Channel.unlimited();
            for (int i = 0; i < 3; i++) {
                channel.send(i);
            }

            assertThat(counts(catchThrowable(() -> policy(Limit.PERMITS).forEach(channel.iterator(), new Ledger()::fail))))
                    .containsExactly(2);
        });
    }

    @Test
    void the_exception_from_a_failed_sink_has_the_unstarted_elements_of_all_stages() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            Pipeline<Integer> first = Pipeline.from(ledger.input()).parallel(policy(Limit.PERMITS), ledger::succeed);
            Pipeline<Integer> second = Pipeline.from(ledger.input()).parallel(policy(Limit.RATE), ledger::succeed);

            ledger.assertReturnedBy(catchThrowable(() -> first.merge(second).forEach(ledger::fail)));
        });
    }

    @Test
    void a_pipeline_timeout_has_the_unstarted_elements_of_the_stages() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            Pipeline<Integer> input = Pipeline.from(ledger.input()).under(policy -> policy.withTimeout(ofSeconds(12)));

            ledger.assertReturnedBy(catchThrowable(() -> input.forEach(policy(Limit.RATE), ledger::succeed)));
        });
    }

    @Test
    void the_note_about_unstarted_elements_follows_the_note_about_the_failed_task() {
        inFewSchedules(_ -> {
            Throwable thrown = catchThrowable(() -> run(Form.FOR_EACH, policy(Limit.PERMITS).withName("send"), new Ledger()));

            assertThat(thrown.getSuppressed()).satisfiesExactly(
                    note -> assertThat(note).hasMessageMatching("send: task \\d failed; forEach was called here; use withTaskNames.*"),
                    note -> assertThat(note).hasMessage("send took 3 elements that it did not start;"
                            + " get them from FanOut.unstarted(exception), or use handlingUnstarted"));
        });
    }

    @Test
    void the_elements_are_reported_even_if_no_more_exceptions_can_be_suppressed() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            var failure = new IllegalStateException();
            Collections.nCopies(Failures.MAX_SUPPRESSED - 1, new IOException()).forEach(failure::addSuppressed);

            ledger.assertReturnedBy(failWith(failure, policy(Limit.PERMITS), ledger));

            assertThat(failure.getSuppressed()).hasSize(Failures.MAX_SUPPRESSED);
            assertThat(messages(failure)).anyMatch(message -> message.contains("failed; forEach was called here"));
        });
    }

    @Test
    void an_exception_shared_by_several_calls_gets_a_single_note_without_a_count() {
        inFewSchedules(_ -> {
            var shared = new IllegalStateException();
            for (int limit = 2; limit < 22; limit++) {
                assertThat(failWith(shared, policy(Limit.PERMITS).withName("send").withLimit(limit), new Ledger())).isSameAs(shared);
            }

            assertThat(messages(shared)).filteredOn(message -> message.contains("handlingUnstarted")).hasSize(1);
            assertThat(counts(shared)).isEmpty();
        });
    }

    @Test
    void joining_a_scope_twice_reports_the_count_of_a_nested_call_only_once() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();

            ledger.assertReturnedBy(catchThrowable(() -> FanOut.unlimited().<Integer, Exception>scope(scope -> {
                scope.fork(() -> policy(Limit.PERMITS).map(ledger.input(), ledger::fail));
                ledger.assertReturnedBy(catchThrowable(scope::join));
                scope.join();
                return 0;
            })));
        });
    }

    @Test
    void each_call_that_throws_a_shared_exception_gets_only_its_own_elements() {
        inFewSchedules(_ -> {
            var shared = new IllegalStateException();
            for (int limit : new int[] {4, 2, 1, 3}) {
                var ledger = new Ledger();

                failWith(shared, policy(Limit.PERMITS).withLimit(limit), ledger);

                assertThat(FanOut.unstarted(shared)).hasSize(limit - 1).isEqualTo(ledger.unstarted());
            }
        });
    }

    @Test
    void concurrent_calls_that_throw_a_shared_exception_each_get_their_own_elements() {
        inManySchedules(simulation -> {
            var shared = new IllegalStateException();
            for (int limit : new int[] {2, 3, 4}) {
                simulation.runConcurrently(() -> {
                    var ledger = new Ledger();
                    failWith(shared, policy(Limit.PERMITS).withLimit(limit), ledger);
                    sleep(1);
                    assertThat(FanOut.unstarted(shared)).hasSize(limit - 1).isEqualTo(ledger.unstarted());
                });
            }
            Simulation.awaitOthers();

            assertThat(FanOut.unstarted(shared)).as("on a thread that made no call").isEmpty();
        });
    }

    @Test
    void an_exception_that_allows_no_suppression_still_leads_to_the_elements() {
        final class Stackless extends RuntimeException {
            private static final long serialVersionUID = 1;

            Stackless() {
                super(null, null, false, false);
            }
        }
        inFewSchedules(_ -> {
            var ledger = new Ledger();

            Throwable thrown = catchThrowable(() -> FanOut.unlimited().run(() -> {
                throw (Stackless) failWith(new Stackless(), policy(Limit.PERMITS), ledger);
            }));

            assertThat(FanOut.unstarted(thrown)).hasSize(3).isEqualTo(ledger.unstarted());
        });
    }

    /** More nested calls fail than an exception can list, and the others are only cancelled. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void the_exception_of_a_call_has_the_elements_of_all_its_nested_calls(int failing) {
        inFewSchedules(_ -> {
            var ledger = new Ledger();

            Throwable thrown = catchThrowable(() -> FanOut.unlimited().forEach(IntStream.range(0, 30).boxed().toList(), queue ->
                    policy(Limit.PERMITS).forEach(ledger.input(), queue < failing ? ledger::fail : ledger::succeed)));

            assertThat(FanOut.unstarted(thrown)).containsExactlyInAnyOrderElementsOf(ledger.unstarted());
        });
    }

    /** Each of these cancels a nested call after three seconds, and throws another exception than that call. */
    enum Enclosing {
        TASK_TIMEOUT,
        HEDGED_TASK_TIMEOUT,
        FAILED_FORK,
        SCOPE_DEADLINE,
        PIPELINE_DEADLINE,
        FAILED_SINK;

        void run(FanOut policy, TaskCallable<Object, Exception> nested) throws Exception {
            Duration time = ofSeconds(3);
            TaskCallable<Object, Exception> failing = () -> {
                sleep(3);
                throw new IOException();
            };
            switch (this) {
                case TASK_TIMEOUT -> policy.withTaskTimeout(time).call(nested);
                case HEDGED_TASK_TIMEOUT -> policy.withTaskTimeout(time).withHedge(ofSeconds(60)).call(nested);
                case FAILED_FORK -> policy.<Object, Exception>scope(scope -> List.of(scope.fork(failing), nested.call()));
                case SCOPE_DEADLINE -> policy.withTimeout(time).<Object, Exception>scope(_ -> nested.call());
                case PIPELINE_DEADLINE -> Pipeline.of(1).parallel(policy, _ -> nested.call()).under(all -> all.withTimeout(time)).count();
                case FAILED_SINK -> Pipeline.of(true, false)
                        .parallelUnordered(policy, nests -> nests ? nested.call() : "row")
                        .forEach(_ -> failing.call());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_exception_that_cancels_a_nested_call_has_its_elements(Enclosing enclosing) {
        for (FanOut outer : List.of(FanOut.unlimited(), FanOut.unlimited().withoutInterrupts())) {
            inManySchedules(_ -> {
                var ledger = new Ledger();

                Throwable thrown = catchThrowable(() ->
                        enclosing.run(outer, () -> policy(Limit.PERMITS).map(ledger.input(), ledger::succeed)));

                assertThat(FanOut.unstarted(thrown)).hasSize(3).isEqualTo(ledger.unstarted());
            });
        }
    }

    @Test
    void a_cancelled_nested_call_does_not_report_the_elements_of_the_call_that_failed() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            Throwable failure = catchThrowable(() -> run(Form.FOR_EACH, policy(Limit.PERMITS), ledger));
            CancellableContext context = Context.current().withCancel();
            context.cancel(failure);

            assertThat(FanOut.unstarted(catchThrowable(() -> context.run(() -> FanOut.unlimited().run(() -> {}))))).isEmpty();
        });
    }

    @Test
    void an_element_that_reaches_a_hedged_task_during_the_cancellation_is_not_reported() {
        inManySchedules(_ -> {
            FanOut policy = FanOut.unlimited().withHedge(ofSeconds(1)).withLimitPer((Integer element) -> element, 1);
            CancellableContext context = Context.current().withCancel();
            var ledger = new Ledger();

            Throwable thrown = catchThrowable(() -> context.run(() -> policy.forEach(ledger.input().limit(4), element -> {
                context.cancel();
                ledger.succeed(element);
            })));

            assertThat(FanOut.unstarted(thrown)).isEqualTo(ledger.unstarted());
        });
    }

    @Test
    void the_cause_of_partial_outcomes_has_the_elements() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();

            FanOut partial = policy(Limit.PERMITS).withTimeout(ofSeconds(7)).withPartialOnDeadline();

            var outcomes = partial.outcomes(ledger.input(), ledger::succeed);

            ledger.assertReturnedBy(Outcomes.failures(outcomes).getFirst());
        });
    }

    private static FanOut policy(Limit limit) {
        FanOut permits = FanOut.limit(4).withPermits(Permits.of(1));
        Rate rate = Rate.of(1, ofSeconds(10));
        return switch (limit) {
            case PERMITS -> permits;
            case RATE -> FanOut.limit(4).withRate(rate);
            case BOTH -> permits.withRate(rate);
            // The first attempts time out, so some of the waiting elements have already started.
            case RETRY -> permits.withTaskTimeout(ofSeconds(2)).withRetry(Retry.times(1)).withTimeout(ofSeconds(5));
            case HEDGE -> permits.withHedge(ofSeconds(1)).withTimeout(ofSeconds(7));
            case TASK_TIMEOUT -> permits.withTaskTimeout(ofSeconds(4));
            case PER_KEY -> permits.withWindow(8).withLimitPer((Integer element) -> element % 2, 1);
            case OTHER_ACTION -> permits.handlingUnstarted(String.class, _ -> {});
        };
    }

    private static void run(Form form, FanOut policy, Ledger ledger) throws Exception {
        Pipeline<Integer> stage = Pipeline.from(ledger.input()).parallel(policy, ledger::fail);
        switch (form) {
            case FOR_EACH -> policy.forEach(ledger.input().iterator(), ledger::fail);
            case MAP -> policy.map(ledger.input(), ledger::fail);
            case STREAM -> drain(policy.stream(ledger.input(), ledger::fail));
            case STAGE -> stage.toList();
            case PARALLEL_SINK -> Pipeline.from(ledger.input()).forEach(policy, ledger::fail);
            case SINK_ON_CALLER -> stage.forEachOnCaller(_ -> {});
            case INNER_STAGE -> Pipeline.of(1).flatMap(_ -> stage).buffer(1).count();
            case PIPELINE_STREAM -> drain(stage.stream());
            case PUBLISHER -> subscribe(stage.publisher());
        }
    }

    private static void subscribe(Flow.Publisher<Integer> publisher) {
        var done = new CompletableFuture<Boolean>();
        publisher.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Integer element) {}

            @Override
            public void onError(Throwable failure) {
                done.completeExceptionally(failure);
            }

            @Override
            public void onComplete() {
                done.complete(true);
            }
        });
        done.join();
    }

    private static void drain(Stream<?> results) {
        try (results) {
            results.forEach(_ -> {});
        }
    }

    private static Throwable stopped(Simulation simulation, Stop stop, TaskRunnable<Exception> call) {
        CancellableContext context = Context.current().withCancel();
        Thread caller = Thread.currentThread();
        simulation.runConcurrently(() -> {
            sleep(3);
            if (stop == Stop.CANCELLATION) {
                context.cancel();
            } else if (stop == Stop.INTERRUPT) {
                caller.interrupt();
            }
        });
        return catchThrowable(() -> (stop == Stop.DEADLINE ? context.withTimeout(ofSeconds(3)) : context).run(call));
    }

    private static Throwable failWith(RuntimeException failure, FanOut policy, Ledger ledger) {
        return catchThrowable(() -> policy.forEach(ledger.input(), element -> {
            ledger.succeed(element);
            throw failure;
        }));
    }

    private static List<Integer> counts(Throwable thrown) {
        assertThat(thrown).isNotNull();
        return COUNT.matcher(messages(thrown).toString()).results().map(match -> Integer.valueOf(match.group(1))).toList();
    }

    private static List<String> messages(@Nullable Throwable thrown) {
        List<String> messages = new ArrayList<>();
        if (thrown != null) {
            messages.add(thrown.toString());
            Stream.of(thrown.getSuppressed()).map(Throwable::toString).forEach(messages::add);
            messages.addAll(messages(thrown.getCause()));
        }
        return messages;
    }
}

package dev.braid.limits;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.internal.context.Failures;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A run's exception reports how many elements were dropped because they still needed permits or a token. */
class LostElementsTest {

    private static final Pattern COUNT = Pattern.compile("dropped (\\d+) element");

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
    }

    static Stream<Arguments> formsAndStops() {
        return Stream.of(Form.values()).flatMap(form -> Stream.of(Stop.values())
                .filter(stop -> form != Form.PUBLISHER || stop != Stop.INTERRUPT) // a publisher has no caller to interrupt
                .map(stop -> Arguments.of(form, stop)));
    }

    @ParameterizedTest
    @MethodSource("formsAndStops")
    void the_dropped_count_equals_elements_taken_minus_elements_started(Form form, Stop stop) {
        for (Limit limit : Limit.values()) {
            Simulation.withSchedule(Seeds.ofSchedule(form + " " + stop + " " + limit), simulation -> {
                var ledger = new Ledger();

                Throwable thrown = stopped(simulation, stop, () -> run(form, policy(limit).withName(limit.name()), ledger));

                ledger.assertCountedIn(thrown);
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
    void the_exception_from_a_failed_sink_counts_the_elements_dropped_by_all_stages() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            Pipeline<Integer> first = Pipeline.from(ledger.input()).parallel(policy(Limit.PERMITS), ledger::succeed);
            Pipeline<Integer> second = Pipeline.from(ledger.input()).parallel(policy(Limit.RATE), ledger::succeed);

            ledger.assertCountedIn(catchThrowable(() -> first.merge(second).forEach(ledger::fail)));
        });
    }

    @Test
    void a_pipeline_timeout_reports_how_many_elements_the_stages_dropped() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            Pipeline<Integer> input = Pipeline.from(ledger.input()).under(policy -> policy.withTimeout(ofSeconds(12)));

            ledger.assertCountedIn(catchThrowable(() -> input.forEach(policy(Limit.RATE), ledger::succeed)));
        });
    }

    @Test
    void the_note_about_dropped_elements_follows_the_note_about_the_failed_task() {
        inFewSchedules(_ -> {
            Throwable thrown = catchThrowable(() -> run(Form.FOR_EACH, policy(Limit.PERMITS).withName("send"), new Ledger()));

            assertThat(thrown.getSuppressed()).satisfiesExactly(
                    note -> assertThat(note).hasMessageMatching("send: task \\d \\(\\d\\) failed; forEach was called here"),
                    note -> assertThat(note).hasMessage("send dropped 3 elements that still needed permits or a token;"
                            + " use handlingUnstarted to receive such elements"));
        });
    }

    @Test
    void the_count_is_reported_even_if_no_more_exceptions_can_be_suppressed() {
        inFewSchedules(_ -> {
            var ledger = new Ledger();
            var failure = new IllegalStateException();
            Collections.nCopies(Failures.MAX_SUPPRESSED - 1, new IOException()).forEach(failure::addSuppressed);

            ledger.assertCountedIn(failWith(failure, policy(Limit.PERMITS), ledger));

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

            ledger.assertCountedIn(catchThrowable(() -> FanOut.unlimited().<Integer, Exception>scope(scope -> {
                scope.fork(() -> policy(Limit.PERMITS).map(ledger.input(), ledger::fail));
                ledger.assertCountedIn(catchThrowable(scope::join));
                scope.join();
                return 0;
            })));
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

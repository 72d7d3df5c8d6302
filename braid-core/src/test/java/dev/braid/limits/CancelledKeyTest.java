package dev.braid.limits;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Once a call with a per-key limit is cancelled, no element reaches the function, and none is lost. An event's key is its first letter. */
class CancelledKeyTest {

    private static final FanOut PER_KEY = FanOut.limit(4).withLimitPer((String event) -> event.charAt(0), 1);
    private static final FanOut IN_ORDER = FanOut.limit(4).withOrderPer((String event) -> event.charAt(0));
    private static final List<String> EVENTS = List.of("a1", "b1", "a2", "b2", "a3");

    private final List<String> received = new CopyOnWriteArrayList<>();

    enum Form {
        ITERATOR, STREAM_INPUT, CHANNEL, OUTCOMES, COLLECT, STREAM, STAGE, HEDGED;

        void run(FanOut policy, TaskFunction<String, String, Exception> apply) throws Exception {
            switch (this) {
                case ITERATOR -> policy.forEach(EVENTS.iterator(), apply::apply);
                case STREAM_INPUT -> policy.map(EVENTS.stream(), apply);
                case CHANNEL -> {
                    Channel<String> events = Channel.unlimited();
                    EVENTS.forEach(events::trySend);
                    policy.map(events.iterator(), apply);
                }
                case OUTCOMES -> policy.tolerating(0).outcomes(EVENTS.stream(), apply);
                case COLLECT -> policy.collect(EVENTS.stream(), apply, Collectors.counting());
                case STREAM -> {
                    try (Stream<String> results = policy.stream(EVENTS.stream(), apply)) {
                        results.forEach(_ -> {});
                    }
                }
                case STAGE -> Pipeline.from(EVENTS.stream()).parallel(policy, apply).count();
                case HEDGED -> policy.withHedge(ofMinutes(5)).map(EVENTS.stream(), apply);
            }
        }
    }

    /** Runs a call under a policy, and stops it after a second. */
    interface Stop {
        void run(FanOut policy, TaskConsumer<FanOut, Exception> call) throws Exception;
    }

    private static Named<Stop> stop(String name, Stop stop) {
        return named(name, stop);
    }

    private static String after(int seconds) throws InterruptedException {
        sleep(seconds);
        return "done";
    }

    private static String failAfter(int seconds) throws Exception {
        sleep(seconds);
        throw new IOException("another task failed");
    }

    private static TaskCallable<String, Exception> calling(TaskConsumer<FanOut, Exception> call, FanOut policy) {
        return () -> {
            call.accept(policy);
            return "done";
        };
    }

    /** Runs {@code block} in a context that another thread cancels after a second. */
    private static void cancelling(TaskRunnable<Exception> block) throws Exception {
        withDoomedContext(context -> context.run(block));
    }

    private static void withDoomedContext(TaskConsumer<Context, Exception> block) throws Exception {
        CancellableContext context = Context.current().withCancel();
        try (var _ = Context.current().withTimeout(ofSeconds(1)).onCancel(_ -> context.cancel())) {
            block.accept(context);
        }
    }

    private static void timingOut(Pipeline<?> pipeline) throws InterruptedException {
        pipeline.under(policy -> policy.withTimeout(ofSeconds(1))).count();
    }

    private static void interrupting(TaskRunnable<Exception> block) throws Exception {
        Thread caller = Thread.currentThread();
        try (var _ = Context.current().withTimeout(ofSeconds(1)).onCancel(_ -> caller.interrupt())) {
            block.run();
        }
    }

    static Stream<Arguments> cancellations() {
        FanOut outer = FanOut.unlimited();
        List<Named<Stop>> all = List.of(
                stop("its deadline", (policy, call) -> call.accept(policy.withTimeout(ofSeconds(1)))),
                stop("a context's deadline", (policy, call) -> Context.current().withTimeout(ofSeconds(1)).call(calling(call, policy))),
                stop("an outer deadline", (policy, call) -> outer.withTimeout(ofSeconds(1)).call(calling(call, policy))),
                stop("an outer task timeout", (policy, call) -> outer.withTaskTimeout(ofSeconds(1)).call(calling(call, policy))),
                stop("an outer failure", (policy, call) -> outer.all(calling(call, policy), () -> failAfter(1), (a, _) -> a)),
                stop("a failed race", (policy, call) -> outer.withTimeout(ofSeconds(1)).race(calling(call, policy), () -> after(9))),
                stop("a failed sink", (policy, call) -> Pipeline.from(List.of(calling(call, policy), () -> after(1)))
                        .parallelUnordered(outer, TaskCallable::call)
                        .forEach(_ -> failAfter(0))),
                stop("cancel()", (policy, call) -> cancelling(() -> call.accept(policy))),
                stop("cancel() around call", (policy, call) -> cancelling(() -> outer.call(calling(call, policy)))),
                stop("cancel() of a context entered in a task", (policy, call) -> withDoomedContext(
                        context -> outer.call(() -> context.call(calling(call, policy))))),
                stop("cancel() of a context entered in a block", (policy, call) -> withDoomedContext(
                        context -> outer.scopeRun((Scope<Exception> _) -> context.call(calling(call, policy))))),
                stop("cancel() of a context entered in outcomes", (policy, call) -> withDoomedContext(
                        context -> Outcomes.getOrThrow(outer.outcomes(List.of(calling(call, policy)), context::call)))),
                stop("cancel() around two calls", (policy, call) -> cancelling(() -> outer.call(() -> outer.call(calling(call, policy))))),
                stop("cancel() around retries and a hedge", (policy, call) -> cancelling(
                        () -> outer.withRetry(Retry.times(2)).withHedge(ofMinutes(5)).call(calling(call, policy)))),
                stop("cancel() around callUnchecked", (policy, call) -> cancelling(
                        () -> outer.call(() -> Context.callUnchecked(calling(call, policy))))),
                stop("cancel() around callInterruptibly", (policy, call) -> cancelling(
                        () -> Context.callInterruptibly(calling(call, policy)))),
                stop("cancel() around a fork", (policy, call) -> cancelling(
                        () -> outer.scopeRun((Scope<Exception> scope) -> scope.fork(calling(call, policy))))),
                stop("cancel() around a block", (policy, call) -> cancelling(
                        () -> outer.scopeRun((Scope<Exception> _) -> call.accept(policy)))),
                stop("cancel() around a part", (policy, call) -> cancelling(
                        () -> outer.parts(parts -> parts.required("events", outer, calling(call, policy)).get()))),
                stop("cancel() around a pipeline", (policy, call) -> cancelling(() -> Pipeline.of(policy).forEach(call))),
                stop("cancel() around a stage", (policy, call) -> cancelling(() -> Pipeline.of(policy).forEach(outer, call))),
                stop("a deadline around a buffer", (policy, call) -> timingOut(Pipeline.of(policy).peek(call).buffer(1))),
                stop("a deadline around a merge", (policy, call) -> timingOut(Pipeline.of(policy).peek(call).merge(Pipeline.empty()))),
                stop("a deadline around a generator", (policy, call) -> timingOut(Pipeline.generate(_ -> call.accept(policy)))),
                stop("a deadline around an inner stage", (policy, call) -> timingOut(
                        Pipeline.of(policy).flatMap(_ -> Pipeline.of(calling(call, policy)).parallel(outer, TaskCallable::call)))),
                stop("a deadline around a group's buffer", (policy, call) -> timingOut(
                        Pipeline.of(policy).groupBy(_ -> "all", 1, (_, group) -> group.peek(call).buffer(1)))),
                stop("a failed stage behind a buffer", (policy, call) -> Pipeline.of(0, 1).peek(n -> {
                    if (n == 1) {
                        call.accept(policy);
                    }
                }).buffer(1).forEach(outer, _ -> failAfter(1))),
                stop("an idle timeout", (policy, call) -> Pipeline.of(policy).peek(call).idleTimeout(ofSeconds(1)).count()),
                stop("an interrupt", (policy, call) -> interrupting(() -> call.accept(policy))),
                stop("an interrupt of callUnchecked", (policy, call) -> interrupting(() -> Context.callUnchecked(calling(call, policy)))));
        return all.stream().flatMap(stop -> Stream.of(Form.values()).map(form -> Arguments.of(stop, form)));
    }

    private String block(String event) throws InterruptedException {
        received.add(event);
        return after(60);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("cancellations")
    void P3_after_a_cancellation_the_deferred_elements_go_to_the_exception_instead_of_the_function(Stop stop, Form form) {
        inFewSchedules(_ -> {
            received.clear();

            Throwable thrown = catchThrowable(() -> stop.run(PER_KEY, policy -> form.run(policy, this::block)));

            Thread.interrupted();
            assertThat(received).containsExactlyInAnyOrder("a1", "b1");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a2", "b2", "a3");
        });
    }

    @ParameterizedTest
    @EnumSource
    void P3_a_failure_withholds_the_elements_of_other_keys_too(Form form) {
        inManySchedules(_ -> {
            received.clear();

            Throwable thrown = catchThrowable(() -> form.run(PER_KEY, event -> event.equals("b1") ? failAfter(1) : block(event)));

            assertThat(received).containsExactly("a1");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a2", "b2", "a3");
        });
    }

    @ParameterizedTest
    @EnumSource
    void P3_handlingUnstarted_receives_the_elements_instead_of_the_exception(Form form) {
        inManySchedules(_ -> {
            List<String> requeued = new CopyOnWriteArrayList<>();
            FanOut policy = PER_KEY.withTimeout(ofSeconds(1)).handlingUnstarted(String.class, requeued::add);

            Throwable thrown = catchThrowable(() -> form.run(policy, this::block));

            assertThat(requeued).containsExactly("a2", "b2", "a3");
            assertThat(FanOut.unstarted(thrown)).isEmpty();
        });
    }

    @Test
    void P3_parallelPer_withholds_its_elements_at_the_deadline_of_its_pipeline() {
        inManySchedules(_ -> {
            received.clear();

            Throwable thrown = catchThrowable(() -> Pipeline.from(EVENTS.iterator())
                    .parallelPer(event -> event.charAt(0), FanOut.limit(4), this::block)
                    .under(policy -> policy.withTimeout(ofSeconds(1)))
                    .count());

            assertThat(received).containsExactlyInAnyOrder("a1", "b1");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a2", "b2", "a3");
        });
    }

    @Test
    void P3_handlingUnstarted_receives_the_elements_even_if_an_enclosing_retry_swallows_the_exception() {
        inManySchedules(_ -> {
            Iterator<String> events = EVENTS.iterator();
            List<String> requeued = new ArrayList<>();

            FanOut.unlimited().withTaskTimeout(ofSeconds(1)).withRetry(Retry.times(1))
                    .run(() -> PER_KEY.handlingUnstarted(String.class, requeued::add).forEach(events, this::block));

            assertThat(requeued).containsExactly("a2", "b2", "a3");
        });
    }

    @Test
    void P3_an_element_that_the_iterator_returns_after_the_cancellation_does_not_run() {
        inManySchedules(simulation -> {
            received.clear();
            Stream<String> events = Stream.of("a1", "a2").peek(event -> simulation.sleepUninterruptibly(event.equals("a2") ? 5 : 0));

            Throwable thrown = catchThrowable(() -> PER_KEY.withTimeout(ofSeconds(1)).map(events, this::block));

            assertThat(received).containsExactly("a1");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a2");
        });
    }

    @Test
    void P3_withheld_elements_are_cancelled_outcomes_at_the_deadline() {
        inManySchedules(_ -> {
            received.clear();
            FanOut partial = PER_KEY.withTimeout(ofSeconds(1)).withPartialOnDeadline();

            List<Outcome<String>> outcomes = partial.outcomes(EVENTS.stream(), this::block);

            assertThat(received).containsExactlyInAnyOrder("a1", "b1");
            assertThat(outcomes).hasSize(5).hasOnlyElementsOfType(Outcome.Cancelled.class);
            List<Outcome<String>> withFailure = List.of(new Outcome.Failure<>(new IOException()), outcomes.getLast());
            assertThat(List.of(
                            Outcomes.failures(outcomes).getFirst(),
                            catchThrowable(outcomes.getLast()::getOrThrow),
                            catchThrowable(() -> Outcomes.getOrThrow(outcomes)),
                            catchThrowable(() -> Outcomes.getOrThrow(withFailure))))
                    .allSatisfy(thrown -> assertThat(FanOut.unstarted(thrown)).containsExactly("a2", "b2", "a3"));
        });
    }

    static Stream<Named<FanOut>> stoppingStreams() {
        return Stream.of(
                named("a failure", PER_KEY.withTaskTimeout(ofSeconds(2))),
                named("a drain", PER_KEY.withTaskTimeout(ofSeconds(2)).drainingOnFailure()),
                named("the deadline", PER_KEY.withTimeout(ofSeconds(2))));
    }

    @ParameterizedTest
    @MethodSource("stoppingStreams")
    void P3_closing_a_stream_throws_an_unseen_exception_that_has_withheld_elements(FanOut policy) {
        inManySchedules(_ -> {
            Stream<String> results = policy.stream(Stream.of("a1", "a2", "a3"), event -> after(event.equals("a1") ? 1 : 60));
            assertThat(results.iterator().next()).isEqualTo("done");
            sleep(5);

            assertThat(FanOut.unstarted(catchThrowable(results::close))).containsExactly("a3");
        });
    }

    @Test
    void P3_a_reader_that_closes_its_stream_because_it_was_cancelled_has_not_stopped_early() {
        inManySchedules(_ -> {
            received.clear();

            Throwable thrown = catchThrowable(() -> FanOut.unlimited().all(() -> {
                try (Stream<String> results = PER_KEY.stream(Stream.of("a1", "a2", "a3"), e -> e.equals("a1") ? e : block(e))) {
                    return results.iterator().next() + after(60);
                }
            }, () -> failAfter(1), (a, _) -> a));

            assertThat(received).containsExactly("a2");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a3");
        });
    }

    static Stream<Named<Stop>> earlyStops() {
        FanOut outer = FanOut.unlimited();
        return Stream.of(
                stop("race", (policy, call) -> outer.race(calling(call, policy), () -> after(1))),
                stop("race around call", (policy, call) -> outer.race(() -> outer.call(calling(call, policy)), () -> after(1))),
                stop("a hedge", (policy, call) -> {
                    var attempts = new AtomicInteger();
                    outer.withHedge(ofSeconds(1)).call(() -> attempts.incrementAndGet() == 1 ? calling(call, policy).call() : "done");
                }),
                stop("a closed stream", (policy, call) -> {
                    try (Stream<String> results = outer.stream(List.of(calling(call, policy), () -> after(1)), TaskCallable::call)) {
                        assertThat(results.findFirst()).isPresent();
                    }
                }),
                stop("first", (policy, call) -> Pipeline.from(List.of(calling(call, policy), () -> after(1)))
                        .parallelUnordered(outer, TaskCallable::call)
                        .first()),
                stop("Scope.cancel", (policy, call) -> outer.scopeRun((Scope<Exception> scope) -> {
                    scope.fork(calling(call, policy));
                    sleep(1);
                    scope.cancel(new CancelledException("enough"));
                })),
                stop("cancelOptional", (policy, call) -> outer.parts(parts -> {
                    var _ = parts.optional("events", calling(call, policy));
                    sleep(1);
                    parts.cancelOptional();
                    return "page";
                })),
                stop("invokeAny", (policy, call) -> {
                    try (var executor = outer.executor()) {
                        executor.invokeAny(List.<Callable<String>>of(calling(call, policy)::call, () -> after(1)));
                    }
                }),
                stop("a cancelled subscription", (policy, call) -> {
                    var subscription = new AtomicReference<Flow.Subscription>();
                    Pipeline.of(calling(call, policy)).parallel(outer, TaskCallable::call).publisher().subscribe(requesting(subscription));
                    sleep(1);
                    subscription.get().cancel();
                    sleep(1);
                }));
    }

    private static Flow.Subscriber<Object> requesting(AtomicReference<Flow.Subscription> subscribed) {
        return new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscribed.set(subscription);
                subscription.request(1);
            }

            @Override
            public void onNext(Object item) {}

            @Override
            public void onError(Throwable thrown) {}

            @Override
            public void onComplete() {}
        };
    }

    @ParameterizedTest
    @MethodSource("earlyStops")
    void P3_after_an_enclosing_early_stop_the_function_receives_every_element_except_under_withOrderPer(Stop stop) {
        inManySchedules(_ -> {
            received.clear();
            stop.run(PER_KEY, policy -> policy.map(EVENTS.stream(), this::block));
            assertThat(received).containsExactlyInAnyOrderElementsOf(EVENTS);

            received.clear();
            stop.run(IN_ORDER, policy -> policy.map(EVENTS.stream(), this::block));
            assertThat(received).containsExactlyInAnyOrder("a1", "b1");
        });
    }

    enum EarlyStop {
        FIRST_SUCCESS, CLOSED_STREAM;

        String first(FanOut policy, TaskFunction<String, String, InterruptedException> apply) throws InterruptedException {
            if (this == FIRST_SUCCESS) {
                return policy.firstSuccess(EVENTS.stream(), apply);
            }
            try (Stream<String> results = policy.stream(EVENTS.stream(), apply)) {
                return results.findFirst().orElseThrow();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void P3_after_its_own_early_stop_the_function_receives_every_element(EarlyStop stop) {
        inManySchedules(_ -> {
            received.clear();

            assertThat(stop.first(PER_KEY, event -> event.equals("b1") ? after(1) : block(event))).isEqualTo("done");

            assertThat(received).containsExactlyInAnyOrder("a1", "a2", "b2", "a3");
        });
    }

    @ParameterizedTest
    @EnumSource
    void P3_under_withOrderPer_no_element_follows_one_that_an_early_stop_has_cancelled(EarlyStop stop) {
        inManySchedules(_ -> {
            received.clear();
            List<String> requeued = new ArrayList<>();

            for (FanOut policy : List.of(IN_ORDER, IN_ORDER.handlingUnstarted(String.class, requeued::add))) {
                assertThat(stop.first(policy, event -> event.equals("b1") ? after(1) : block(event))).isEqualTo("done");
            }

            assertThat(received).doesNotContain("a2", "a3");
            assertThat(requeued).contains("a2", "a3");
        });
    }
}

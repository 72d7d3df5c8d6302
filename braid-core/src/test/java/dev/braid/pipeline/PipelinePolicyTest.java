package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.pipeline.PipelineProbe.Place;
import dev.braid.support.Blocking;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the policy set with {@code under} and the enclosing context affect a whole pipeline. */
class PipelinePolicyTest {

    private static final ScopedValue<String> USER = ScopedValue.newInstance();

    static Stream<Arguments> placesWithoutFullBuffer() {
        return Stream.of(Boundary.values()).flatMap(boundary -> EnumSet.range(Place.OPEN, Place.SINK).stream()
                .filter(place -> !isAfterFullBuffer(boundary, place))
                .map(place -> Arguments.of(boundary, place)));
    }

    static Stream<Arguments> placesAfterFullBuffer() {
        return Stream.of(Boundary.values()).flatMap(boundary -> EnumSet.range(Place.OPEN, Place.SINK).stream()
                .filter(place -> isAfterFullBuffer(boundary, place))
                .map(place -> Arguments.of(boundary, place)));
    }

    private static boolean isAfterFullBuffer(Boundary boundary, Place place) {
        return boundary.readsAhead() && (place == Place.AFTER || place == Place.SINK);
    }

    /** Runs {@code action} in each function of a pipeline, including those that open and close its source. */
    private static void runInEachFunction(Boundary boundary, FanOut policy, PipelineProbe.Action action) throws Exception {
        Pipeline<Integer> source = Pipeline.using(
                () -> {
                    action.run();
                    return "it";
                },
                _ -> Pipeline.unfold(0, number -> {
                    action.run();
                    return number == 20 ? Optional.empty() : Optional.of(new Unfolded<>(number, number + 1));
                }),
                _ -> action.run());
        boundary.applyTo(source.peek(_ -> action.run()))
                .peek(_ -> action.run())
                .under(policy)
                .forEach(_ -> action.run());
    }

    /** Returns whether the functions upstream of the boundary stage run under a different policy from the rest of the pipeline. */
    private static boolean hasOwnPolicy(Boundary boundary) {
        return boundary == Boundary.GENERATE; // the generator runs the upstream functions in a separate pipeline
    }

    @ParameterizedTest
    @MethodSource("placesWithoutFullBuffer")
    void P5_cancelling_the_context_stops_a_pipeline_without_interrupts(Boundary boundary, Place waits) {
        assertEndsWithoutInterrupts(boundary, waits);
    }

    @ParameterizedTest
    @MethodSource("placesAfterFullBuffer")
    void P4_P5_without_interrupts_cancellation_stops_stages_that_are_blocked_on_a_full_buffer(Boundary boundary, Place waits) {
        assertEndsWithoutInterrupts(boundary, waits);
    }

    private static void assertEndsWithoutInterrupts(Boundary boundary, Place waits) {
        Simulation.inManySchedules(simulation -> {
            var interrupted = new AtomicInteger();
            var probe = new PipelineProbe(waits, 20, () -> {
                try {
                    Simulation.sleep(1_000);
                } catch (InterruptedException e) {
                    interrupted.incrementAndGet();
                    throw e;
                }
            });
            CancellableContext parent = Context.current().withCancel();
            simulation.runConcurrently(() -> {
                Simulation.sleep(10);
                parent.cancel();
            });

            Throwable thrown = catchThrowable(() -> parent.run(
                    () -> probe.pipeline(boundary, 1_000).under(FanOut.unlimited().withoutInterrupts()).forEach(probe::sink)));

            assertThat(thrown).isInstanceOf(CancelledException.class);
            assertThat(simulation.seconds()).isEqualTo(10);
            if (!hasOwnPolicy(boundary)) {
                assertThat(interrupted).hasValue(0);
            }
            probe.assertEnded();
        });
    }

    /** The ways in which the downstream stages can stop before the input is exhausted. */
    enum EarlyEnd {
        TAKEN,
        FAILED
    }

    static Stream<Arguments> earlyEndsOnDemand() {
        return earlyEnds(boundary -> !boundary.readsAhead());
    }

    static Stream<Arguments> earlyEndsReadingAhead() {
        return earlyEnds(Boundary::readsAhead);
    }

    private static Stream<Arguments> earlyEnds(Predicate<Boundary> which) {
        return Stream.of(Boundary.values())
                .filter(which)
                .flatMap(boundary -> Stream.of(EarlyEnd.values()).map(end -> Arguments.of(boundary, end)));
    }

    @ParameterizedTest
    @MethodSource("earlyEndsOnDemand")
    void P4_without_interrupts_an_early_stop_still_stops_the_upstream_stages(Boundary boundary, EarlyEnd end) {
        assertEarlyEndStopsAll(boundary, end);
    }

    @ParameterizedTest
    @MethodSource("earlyEndsReadingAhead")
    void P4_without_interrupts_an_early_stop_wakes_stages_that_are_blocked_on_a_full_buffer(Boundary boundary, EarlyEnd end) {
        assertEarlyEndStopsAll(boundary, end);
    }

    private static void assertEarlyEndStopsAll(Boundary boundary, EarlyEnd end) {
        Simulation.inManySchedules(_ -> {
            var probe = new PipelineProbe(Place.SINK, end == EarlyEnd.FAILED ? 5 : -1, () -> {
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> probe.pipeline(boundary, Integer.MAX_VALUE)
                    .peek(_ -> Simulation.sleep(1)) // meanwhile the stages that read ahead fill their buffers
                    .take(30)
                    .under(FanOut.unlimited().withoutInterrupts())
                    .forEach(probe::sink));

            assertThat(thrown == null).isEqualTo(end == EarlyEnd.TAKEN);
            probe.assertEnded();
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P9_the_deadline_is_visible_to_all_functions_except_the_close_action(Boundary boundary) {
        Simulation.inManySchedules(_ -> {
            Set<Optional<Duration>> observed = Collections.synchronizedSet(new HashSet<>());

            runInEachFunction(boundary, FanOut.unlimited().withTimeout(ofSeconds(60)), () -> observed.add(Context.current().remaining()));

            assertThat(observed).isSubsetOf(Optional.of(ofSeconds(60)), Optional.empty()).contains(Optional.of(ofSeconds(60)));
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P9_the_earlier_of_two_deadlines_applies(Boundary boundary) {
        Simulation.inManySchedules(simulation -> {
            var probe = new PipelineProbe(Place.SOURCE, 3, Blocking::untilCancelled);

            Throwable thrown = catchThrowable(() -> Context.current().withTimeout(ofSeconds(7)).run(() -> probe.pipeline(boundary, 9)
                    .under(FanOut.unlimited().withTimeout(ofSeconds(60)))
                    .forEach(probe::sink)));

            assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(7);
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P11_scoped_values_propagate_to_the_functions_of_all_stages(Boundary boundary) throws Exception {
        Set<String> observed = Collections.synchronizedSet(new HashSet<>());

        ScopedValue.where(USER, "ann").call(() -> {
            runInEachFunction(boundary, FanOut.unlimited().withScopedValues(USER), () -> observed.add(USER.isBound() ? USER.get() : "nobody"));
            return true;
        });

        if (boundary == Boundary.GENERATE) { // the generator's inner pipeline has its own policy
            assertThat(observed).contains("ann");
        } else {
            assertThat(observed).containsExactly("ann");
        }
    }

    @ParameterizedTest
    @EnumSource(names = "PARALLEL.*", mode = EnumSource.Mode.MATCH_ALL)
    void P11_thread_locals_propagate_to_stages_upstream_of_a_parallel_stage(Boundary boundary) throws Exception {
        ThreadLocal<String> request = new ThreadLocal<>();
        Set<String> observed = Collections.synchronizedSet(new HashSet<>());
        request.set("r1");

        boundary.applyTo(Pipeline.from(IntStream.range(0, 100).boxed().toList()).peek(_ -> observed.add(String.valueOf(request.get()))))
                .under(FanOut.unlimited().withPropagator(Propagator.of(request)))
                .count();

        assertThat(observed).containsExactly("r1");
    }

    @Test
    void under_adds_options_whether_it_gets_a_function_or_a_policy() throws Exception {
        Pipeline<String> pipeline = Pipeline.of(1)
                .under(FanOut.unlimited().withScopedValues(USER))
                .map(_ -> USER.orElse("nobody") + ", deadline " + Context.current().deadline().isPresent())
                .under(policy -> policy.withTimeout(Duration.ofDays(1)))
                .under(policy -> policy.withName("export"));
        var asAda = ScopedValue.where(USER, "Ada");

        assertThat(asAda.call(pipeline::toList)).containsExactly("Ada, deadline true");
        assertThat(asAda.call(pipeline.under(FanOut.unlimited())::toList)).containsExactly("Ada, deadline true");
    }

    @Test
    void P11_a_parallel_stage_gets_the_values_of_the_pipelines_policy() throws Exception {
        var bound = new AtomicInteger();

        ScopedValue.where(USER, "ann").call(() -> Pipeline.range(0, 100_000)
                .parallel(FanOut.limit(4), x -> {
                    if (USER.isBound()) {
                        bound.incrementAndGet();
                    }
                    return x;
                })
                .under(FanOut.unlimited().withScopedValues(USER))
                .count());

        assertThat(bound).hasValue(100_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"using", "flatMap", "groupBy"})
    void P11_a_nested_parallel_stage_gets_the_callers_values_through_the_pipelines_policy(String nesting) throws Exception {
        ThreadLocal<String> tenant = new ThreadLocal<>();
        FanOut queries = FanOut.limit(4).withPropagator(Propagator.of(tenant)).withScopedValues(USER);
        UnaryOperator<Pipeline<String>> query = ids -> ids.parallel(queries, _ -> tenant.get() + "/" + USER.orElse("nobody"));
        Pipeline<String> nested = switch (nesting) {
            case "using" -> Pipeline.using(() -> new StringReader(""), _ -> query.apply(Pipeline.of("id")));
            case "flatMap" -> Pipeline.of("id").flatMap(id -> query.apply(Pipeline.of(id)));
            default -> Pipeline.of("id").groupBy(id -> id, 4, (_, group) -> query.apply(group));
        };
        tenant.set("acme");

        assertThat(ScopedValue.where(USER, "ann").call(nested.under(queries)::toList)).containsExactly("acme/ann");
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P11_threads_inherit_the_context_class_loader_of_the_caller(Boundary boundary) throws Exception {
        Set<ClassLoader> observed = Collections.synchronizedSet(new HashSet<>());
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        var own = new ClassLoader(before) {};
        caller.setContextClassLoader(own);
        try {
            runInEachFunction(boundary, FanOut.unlimited(), () -> observed.add(Thread.currentThread().getContextClassLoader()));
        } finally {
            caller.setContextClassLoader(before);
        }

        assertThat(observed).containsExactly(own);
    }

    @Test
    void the_under_method_ignores_the_concurrency_limit_task_timeout_and_failure_tolerance() {
        Simulation.inManySchedules(simulation -> {
            List<Integer> results = Pipeline.of(1, 2, 3)
                    .parallel(FanOut.unlimited(), i -> {
                        Simulation.sleep(1);
                        return i;
                    })
                    .buffer(1)
                    .under(FanOut.limit(1).withTaskTimeout(ofSeconds(1).dividedBy(2)))
                    .toList();

            assertThat(results).containsExactly(1, 2, 3);
            assertThat(simulation.seconds()).isEqualTo(1);
        });
        assertThatThrownBy(() -> Pipeline.of(1)
                        .peek(_ -> {
                            throw new IOException("disk on fire");
                        })
                        .under(FanOut.limit(1).toleratingAll())
                        .count())
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void the_under_method_also_applies_to_later_stages_and_the_last_call_wins() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> pipeline = Pipeline.of(1, 2)
                    .under(FanOut.unlimited().withTimeout(ofSeconds(3)))
                    .peek(_ -> Simulation.sleep(10));

            assertThat(catchThrowable(pipeline::count)).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(3);
            assertThat(pipeline.under(FanOut.unlimited().withTimeout(ofSeconds(30))).count()).isEqualTo(2);
        });
    }

    @Test
    void the_deadline_exception_includes_the_policy_name() {
        Simulation.inManySchedules(_ -> {
            FanOut policy = FanOut.unlimited().withName("crawl").withTimeout(ofSeconds(3));

            Throwable thrown = catchThrowable(() -> Pipeline.of(1).peek(_ -> Simulation.sleep(10)).under(policy).count());

            assertThat(thrown).isInstanceOf(DeadlineExceededException.class).hasMessageContaining("crawl");
        });
    }
}

package dev.braid.pipeline.ownership;

import static dev.braid.pipeline.ownership.Ledger.USED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Sinks;
import dev.braid.pipeline.Stages;
import dev.braid.pipeline.ownership.Ledger.Kind;
import dev.braid.pipeline.ownership.LedgerPipeline.Injected;
import dev.braid.support.Simulation;
import dev.braid.test.internal.Seeds;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each result of a parallel stage is either received by user code or discarded exactly once. As soon as a result can no longer be
 * delivered, it is discarded by its own handler. The tests check this with a {@link Ledger}, in virtual time. The seed determines the
 * thread schedule and any parameters that a test does not enumerate.
 */
class ResultOwnerSpecTest {

    private static final int ELEMENTS = 12;

    enum Ending {
        SUCCESS,
        EARLY_STOP,
        SOURCE_FAILS,
        TASK_FAILS,
        LATER_STAGE_FAILS,
        CANCELLED
    }

    /** How the producing stage and the stages under test are nested in the pipeline. */
    enum Nesting {
        NONE,
        BOTH_IN_FLAT_MAP,
        BOTH_IN_USING,
        BOTH_IN_A_GROUP,
        PRODUCER_IN_FLAT_MAP,
        STAGES_IN_A_GROUP,
        STAGES_IN_USING_IN_A_GROUP,
        STAGES_IN_A_BRANCH,

        /**
         * The outer pipeline continues after the nested pipeline has been closed. By then, every nested result must have been received or
         * discarded.
         */
        BOTH_BEFORE_MORE_WORK
    }

    /** Whether the producing stage returns late results, what makes its attempts late, and what happens to the results. */
    enum Lateness {
        NEVER_LATE,
        CANCELLED,
        KEPT,
        DISCARDED_BY_THE_CLOCK,
        RETRIED,
        TOLERATED,
        HEDGED;

        FanOut addTo(FanOut policy) {
            return switch (this) {
                case NEVER_LATE, CANCELLED -> policy;
                case KEPT -> policy.withTaskTimeout(Duration.ofMillis(3)).keepingLateResults();
                case DISCARDED_BY_THE_CLOCK -> RETRIED.addTo(policy).discardingLateResults();
                case RETRIED -> policy.withTaskTimeout(Duration.ofMillis(3)).withRetry(Retry.times(100).onTimeout());
                case TOLERATED -> policy.withTaskTimeout(Duration.ofMillis(3)).toleratingAll();
                case HEDGED -> policy.withHedge(Duration.ofMillis(1));
            };
        }
    }

    private record Scenario(List<StageShape> stages, Nesting nesting, SinkShape sink, Ending ending, Kind kind, Lateness lateness) {

        Scenario(List<StageShape> stages, Nesting nesting, SinkShape sink, Ending ending, Kind kind) {
            this(stages, nesting, sink, ending, kind, Lateness.NEVER_LATE);
        }
    }

    static List<StageShape> stages() {
        return StageShape.all();
    }

    @Test
    void the_shapes_cover_every_stage_and_sink() {
        assertThat(StageShape.all().stream().map(StageShape::method)).containsAll(methodsOf(Stages.class));
        assertThat(SinkShape.all().stream().map(SinkShape::method)).containsAll(methodsOf(Sinks.class));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void each_result_has_one_owner_with_every_sink(StageShape stage) {
        Random random = randomFor("sinks", stage);
        for (SinkShape sink : SinkShape.all()) {
            for (int i = 0; i < 2; i++) {
                Ending ending = anyOf(Ending.values(), random);
                check(new Scenario(List.of(stage), Nesting.NONE, sink, ending, anyOf(Kind.values(), random)), random);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("stages")
    void each_result_has_one_owner_with_every_nesting_and_ending(StageShape stage) {
        Random random = randomFor("nestings", stage);
        for (Nesting nesting : Nesting.values()) {
            for (Ending ending : Ending.values()) {
                check(new Scenario(List.of(stage), nesting, anySink(random), ending, anyOf(Kind.values(), random)), random);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("stages")
    void each_result_has_one_owner_with_every_pair_of_stages(StageShape first) {
        Random random = randomFor("pairs", first);
        for (StageShape second : StageShape.all()) {
            Nesting nesting = random.nextBoolean() ? Nesting.BOTH_BEFORE_MORE_WORK : anyOf(Nesting.values(), random);
            Ending ending = anyOf(Ending.values(), random);
            check(new Scenario(List.of(first, second), nesting, anySink(random), ending, anyOf(Kind.values(), random)), random);
        }
    }

    @ParameterizedTest
    @MethodSource("stages")
    void each_late_result_has_one_owner(StageShape stage) {
        Random random = randomFor("late results", stage);
        for (Lateness lateness : EnumSet.complementOf(EnumSet.of(Lateness.NEVER_LATE))) {
            for (Ending ending : Ending.values()) {
                Nesting nesting = anyOf(Nesting.values(), random);
                check(new Scenario(List.of(stage), nesting, anySink(random), ending, anyOf(Kind.values(), random), lateness), random);
            }
        }
    }

    /** The stages that neither stop early nor fail on an element. */
    static Stream<StageShape> plainStages() {
        return stages().stream().filter(stage -> !stage.stopsEarly() && !stage.name().contains("throws"));
    }

    @ParameterizedTest
    @MethodSource("plainStages")
    void a_run_that_reads_its_whole_input_undoes_nothing(StageShape stage) {
        Random random = randomFor("success", stage);
        for (SinkShape sink : sinksThatReadAll()) {
            Kind kind = anyOf(Stream.of(Kind.values()).filter(Kind::undoes).toArray(Kind[]::new), random);
            var scenario = new Scenario(List.of(stage), anyOf(Nesting.values(), random), sink, Ending.SUCCESS, kind);
            check(scenario, random, ledger -> assertThat(ledger.discarded()).as("%s", scenario).isZero());
        }
    }

    @ParameterizedTest
    @MethodSource("stages")
    void no_stage_or_sink_hides_a_listener_that_throws_or_a_source_that_fails_halfway(StageShape stage) {
        Random random = randomFor("aborts", stage);
        Pipeline<Object> halfway = Pipeline.generate(out -> {
            out.emit(USED);
            throw new Injected("abort");
        });
        Pipeline<Object> aborting = LedgerPipeline.widen(Pipeline.of("x").map(Integer::valueOf)).dropFailed(_ -> {
            throw new Injected("abort");
        });
        for (SinkShape sink : sinksThatReadAll()) {
            for (Pipeline<Object> inner : List.of(halfway.drop(1), aborting)) {
                Simulation.withSchedule(random.nextLong(), _ -> {
                    var ledger = new Ledger(anyOf(Kind.values(), random));
                    LedgerPipeline line = stage.add().apply(new LedgerPipeline(ledger, Pipeline.of(1).flatMap(_ -> inner), 0));
                    Pipeline<Object> handled = ledger.withOuterHandlers(line.pipeline().dropFailed(_ -> {}));

                    assertThatThrownBy(() -> sink.call().run(line, handled), "%s", sink).hasMessage("abort");
                    ledger.check("after the run");
                    assertThat(ledger.faults()).as("%s", sink).isEmpty();
                });
            }
        }
    }

    /** The stages that emit an element before they have read all their input. */
    static Stream<StageShape> incrementalStages() {
        return stages().stream().filter(stage -> !stage.method().equals("collecting"));
    }

    @ParameterizedTest
    @MethodSource("incrementalStages")
    void no_stage_or_sink_reports_a_failure_that_lies_beyond_an_early_stop(StageShape stage) {
        Random random = randomFor("beyond", stage);
        for (SinkShape sink : sinksThatReadAll()) {
            Simulation.withSchedule(random.nextLong(), _ -> {
                var ledger = new Ledger(anyOf(Kind.values(), random));
                LedgerPipeline producer = producer(Ending.TASK_FAILS, Lateness.NEVER_LATE, ledger, Context.current().withCancel());
                LedgerPipeline line = stage.add().apply(producer);

                sink.call().run(line, ledger.withOuterHandlers(line.pipeline().take(1)));

                ledger.check("after the run");
                assertThat(ledger.faults()).as("%s", sink).isEmpty();
            });
        }
    }

    private static List<SinkShape> sinksThatReadAll() {
        return SinkShape.all().stream().filter(SinkShape::readsAll).toList();
    }

    private static void check(Scenario scenario, Random random) {
        check(scenario, random, _ -> {});
    }

    private static void check(Scenario scenario, Random random, Consumer<Ledger> moreChecks) {
        Simulation.withSchedule(random.nextLong(), _ -> {
            var ledger = new Ledger(scenario.kind);
            CancellableContext context = Context.current().withCancel();
            LedgerPipeline line = build(scenario, ledger, context).then(ledger::withOuterHandlers);
            try {
                context.run(() -> scenario.sink.call().run(line, line.pipeline()));
            } catch (Injected | CancelledException expected) {
                // the scenario injected this failure or cancellation
            } catch (Exception unexpected) {
                throw new AssertionError(scenario.toString(), unexpected);
            }
            ledger.check("after the run");

            assertThat(ledger.size()).as("results of %s", scenario).isPositive();
            assertThat(ledger.faults()).as("%s", scenario).isEmpty();
            moreChecks.accept(ledger);
        });
    }

    private static LedgerPipeline build(Scenario scenario, Ledger ledger, CancellableContext context) {
        LedgerPipeline producer = producer(scenario.ending, scenario.lateness, ledger, context);
        UnaryOperator<LedgerPipeline> stages = line -> {
            for (StageShape stage : scenario.stages) {
                line = stage.add().apply(line);
            }
            return withEnding(line, scenario.ending);
        };
        LedgerPipeline both = stages.apply(producer);
        UnaryOperator<Pipeline<Object>> onPart = part -> stages.apply(producer.with(part)).pipeline();
        Pipeline<Object> results = producer.pipeline();
        return both.with(switch (scenario.nesting) {
            case NONE -> both.pipeline();
            case BOTH_IN_FLAT_MAP -> Pipeline.of(1, 2).flatMap(_ -> both.pipeline());
            case BOTH_IN_USING -> Pipeline.using(StringWriter::new, _ -> both.pipeline());
            case BOTH_IN_A_GROUP -> Pipeline.<Object>of(1, 2).groupBy(key -> key, 2, (_, group) -> group.drop(1).concat(both.pipeline()));
            case PRODUCER_IN_FLAT_MAP -> onPart.apply(Pipeline.of(1, 2).flatMap(_ -> results));
            case STAGES_IN_A_GROUP -> results.groupByEvicting(_ -> ledger.nextCall() % 3, 2, (_, group) -> onPart.apply(group));
            case STAGES_IN_USING_IN_A_GROUP -> results.groupByEvicting(
                    _ -> ledger.nextCall() % 3, 1, (_, group) -> Pipeline.using(StringWriter::new, _ -> onPart.apply(group)));
            case STAGES_IN_A_BRANCH -> results.<Object>broadcast(onPart, producer::dropAll);
            case BOTH_BEFORE_MORE_WORK -> Pipeline.of(1)
                    .flatMap(_ -> both.pipeline())
                    .map(both::receive)
                    .dropFailed(_ -> {})
                    .concat(Pipeline.of(USED).peek(_ -> checkUnlessCancelled(ledger)));
        });
    }

    private static void checkUnlessCancelled(Ledger ledger) {
        if (!Context.current().isCancelled()) {
            ledger.check("while the run continues");
        }
    }

    private static LedgerPipeline producer(Ending ending, Lateness lateness, Ledger ledger, CancellableContext context) {
        long late = ledger.firstId() + ELEMENTS - 3;
        Pipeline<Long> source = Pipeline.range(ledger.firstId(), ledger.firstId() + ELEMENTS);
        Pipeline<?> failing = source.concat(Pipeline.unfold(0, _ -> {
            throw new Injected("source");
        }));
        var input = new LedgerPipeline(ledger, LedgerPipeline.widen(ending == Ending.SOURCE_FAILS ? failing : source), 0);
        TaskFunction<Object, Boolean, Exception> before = element -> {
            if (element.equals(late) && ending == Ending.TASK_FAILS) {
                throw new Injected("task");
            }
            return element.equals(late) && ending == Ending.CANCELLED && context.cancel();
        };
        return lateness == Lateness.NEVER_LATE ? input.inserting(0, before) : input.insertingLate(lateness::addTo, before);
    }

    private static LedgerPipeline withEnding(LedgerPipeline line, Ending ending) {
        return switch (ending) {
            case EARLY_STOP -> line.then(in -> in.take(2));
            case LATER_STAGE_FAILS -> line.then(in -> in.peek(each -> {
                if (line.sometimes()) {
                    line.receive(each);
                    throw new Injected("later stage");
                }
            }));
            case SUCCESS, SOURCE_FAILS, TASK_FAILS, CANCELLED -> line;
        };
    }

    private static Random randomFor(String test, StageShape stage) {
        return new Random(Seeds.derive(test + " " + stage.name()));
    }

    private static <T> T anyOf(T[] values, Random random) {
        return values[random.nextInt(values.length)];
    }

    private static SinkShape anySink(Random random) {
        return anyOf(SinkShape.all().toArray(SinkShape[]::new), random);
    }

    private static List<String> methodsOf(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .toList();
    }
}

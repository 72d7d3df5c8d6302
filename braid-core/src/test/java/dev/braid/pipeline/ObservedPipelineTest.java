package dev.braid.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Observer.StageCounts;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.channel.Channel;
import dev.braid.support.Simulation;
import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how failed elements are reported to the observers of a pipeline and of its stages. */
class ObservedPipelineTest {

    private static final FanOut STORE = FanOut.limit(2).withName("store");

    private final Recorder recorder = new Recorder();
    private final FanOut observed = FanOut.unlimited().withObserver(recorder);

    private static final class Recorder implements Observer {

        final List<String> failedElements = new CopyOnWriteArrayList<>();
        final List<String> tasks = new CopyOnWriteArrayList<>();
        final List<Summary> stageSummaries = new CopyOnWriteArrayList<>();
        final List<PipelineProgress> pipelines = new CopyOnWriteArrayList<>();

        @Override
        public OfRun observe(Run run) {
            boolean isStage = run.tasks().isEmpty();
            return new OfRun() {
                @Override
                public void pipelineStarted(PipelineProgress progress) {
                    pipelines.add(progress);
                }

                @Override
                public void elementFailed(String stage, Throwable failure) {
                    failedElements.add(stage + ": " + failure.getMessage());
                }

                @Override
                public OfTask taskStarted(Task task) {
                    return !isStage ? OfTask.NOBODY : new OfTask() {
                        @Override
                        public void ended(Outcome<?> outcome, Duration elapsed) {
                            tasks.add(task.name() + " " + outcome.getClass().getSimpleName());
                        }
                    };
                }

                @Override
                public void ended(Summary summary) {
                    if (isStage) {
                        stageSummaries.add(summary);
                    }
                }
            };
        }
    }

    private static long failAt(long bad, long row) {
        if (row == bad) {
            throw new IllegalArgumentException("row " + row);
        }
        return row;
    }

    private static Pipeline<Long> rows() {
        return Pipeline.range(0, 4);
    }

    private static Pipeline<Long> using(Pipeline<Long> inner) {
        return Pipeline.using(Object::new, _ -> inner, _ -> {});
    }

    private static Arguments stage(String name, Function<Pipeline<Long>, Pipeline<?>> failingAtTwo) {
        return Arguments.of(name, failingAtTwo);
    }

    static Stream<Arguments> failingStages() {
        return Stream.of(
                stage("map", in -> in.map(row -> failAt(2, row))),
                stage("parse", in -> in.map(row -> failAt(2, row)).named("parse")),
                stage("map #2", in -> in.map(row -> row).map(row -> failAt(2, row)).map(row -> row)),
                stage("map", in -> in.map(row -> failAt(2, row)).buffer(2).parallel(STORE, row -> row)),
                stage("filter", in -> in.filter(row -> failAt(2, row) > 0)),
                stage("peek", in -> in.peek(row -> failAt(2, row))),
                stage("scan", in -> in.scan(0L, (sum, row) -> sum + failAt(2, row))),
                stage("gather", in -> in.gather(Gatherers.scan(() -> 0L, (sum, row) -> sum + failAt(2, row)))),
                stage("collecting", in -> in.collecting(Collectors.summingLong(row -> failAt(2, row)))),
                stage("distinct", in -> in.distinct(row -> failAt(2, row))),
                stage("flatMapAll", in -> in.flatMapAll(row -> List.of(failAt(2, row)))),
                stage("flatMap", in -> in.flatMap(row -> Pipeline.of(failAt(2, row)))),
                stage("flatMap/map", in -> in.flatMap(row -> Pipeline.of(row).map(inner -> failAt(2, inner)))),
                stage("flatMap/map #2", in -> in.flatMap(row -> Pipeline.of(row).map(inner -> inner).map(inner -> failAt(2, inner)))),
                stage("parse", in -> in.flatMap(row -> Pipeline.of(row).map(inner -> failAt(2, inner)).named("parse"))),
                stage("parse", in -> in.balance(2, branch -> branch.map(row -> failAt(2, row)).named("parse"))),
                stage("parse", in -> using(in.map(row -> failAt(2, row)).named("parse"))),
                stage("store", in -> in.flatMap(row -> Pipeline.of(row).parallel(STORE, inner -> failAt(2, inner)))),
                stage("partition", in -> in.partition(row -> failAt(2, row) > 0, (yes, no) -> yes.merge(no))),
                stage("map", in -> in.map(row -> failAt(2, row))
                        .broadcast(2, copies -> copies.getFirst().merge(copies.getLast().filter(_ -> false)))),
                stage("store", in -> in.parallel(STORE, row -> failAt(2, row))),
                stage("parallelUnordered", in -> in.parallelUnordered(FanOut.limit(2), row -> failAt(2, row)).buffer(2)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("failingStages")
    void a_handled_failure_is_reported_once_under_the_name_of_its_stage(String name, Function<Pipeline<Long>, Pipeline<?>> stages)
            throws Exception {
        Pipeline<?> failing = stages.apply(rows());

        failing.dropFailed(_ -> {}).under(observed).count();
        failing.map(Object.class::cast).recover(_ -> "fallback").under(observed).count();
        failing.outcomes().under(observed).stream().forEach(_ -> {});

        assertThat(recorder.failedElements).containsExactly(name + ": row 2", name + ": row 2", name + ": row 2");
    }

    @Test
    void a_failed_element_is_reported_once_even_if_its_handler_throws() {
        assertThatThrownBy(rows().map(row -> failAt(2, row)).recover(_ -> failAt(9, 9)).under(observed)::count).hasMessage("row 9");

        assertThat(recorder.failedElements).containsExactly("map: row 2");
    }

    @Test
    void a_failure_that_stops_the_pipeline_is_not_reported_as_a_failed_element() {
        assertThatThrownBy(() -> rows().map(row -> failAt(2, row)).under(observed).count()).hasMessage("row 2");
        assertThatThrownBy(() -> rows().parallel(STORE, row -> failAt(2, row)).under(observed).count()).hasMessage("row 2");

        assertThat(recorder.failedElements).isEmpty();
    }

    @Test
    void an_unobserved_stage_reports_tolerated_failures_and_exhausted_retries_as_failed_elements() throws Exception {
        FanOut store = STORE.toleratingAll()
                .withPermits(Permits.adaptive(1, 2))
                .withRetry(Retry.times(0).onResult(Long.valueOf(3)::equals).returningLastResult());

        assertThat(rows().parallel(store, row -> failAt(2, row)).under(observed).toList()).containsExactly(0L, 1L, 3L);

        assertThat(recorder.failedElements)
                .containsExactlyInAnyOrder("store: row 2", "store: retries exhausted after 1 attempt: returned a java.lang.Long");
        assertThat(recorder.pipelines.getFirst().stages()).containsExactly(new StageCounts("store", 0, 2, 1, 1, 0));
    }

    @Test
    void an_observer_of_both_the_pipeline_and_a_stage_sees_each_failure_once() throws Exception {
        var other = new Recorder();

        rows().parallel(STORE.withObserver(recorder), row -> failAt(2, row))
                .dropFailed(_ -> {})
                .under(observed.withObserver(other))
                .count();

        assertThat(recorder.tasks).contains("store/2 Failure");
        assertThat(recorder.failedElements).isEmpty();
        assertThat(other.failedElements).containsExactly("store: row 2");
    }

    @Test
    void an_element_that_failed_upstream_is_not_reported_as_a_task_of_a_parallel_stage() throws Exception {
        rows().map(row -> failAt(2, row)).parallel(STORE.withObserver(recorder), row -> row).dropFailed(_ -> {}).count();

        assertThat(recorder.tasks).containsExactlyInAnyOrder("store/0 Success", "store/1 Success", "store/3 Success");
        assertThat(recorder.stageSummaries).singleElement().satisfies(summary -> {
            assertThat(List.of(summary.succeeded(), summary.failed(), summary.cancelled())).containsExactly(3L, 0L, 0L);
            assertThat(summary.notStarted()).hasValue(0);
        });
    }

    @Test
    void the_read_count_includes_sources_inside_using_but_not_sources_inside_flatMap() throws Exception {
        Pipeline<Long> twice = rows().concat(using(rows().filter(row -> row > 1)));

        twice.flatMap(row -> using(Pipeline.of(row, row))).under(observed).count();

        assertThat(recorder.pipelines.getFirst().read()).isEqualTo(8);
        assertThat(recorder.pipelines.getFirst().delivered()).isEqualTo(12);
    }

    static Stream<Arguments> sourcesOfTwoElements() {
        Pipeline<Integer> generated = Pipeline.generate(emitter -> Pipeline.of(1, 2).forEach(emitter::emit));
        Channel<Integer> channel = Channel.buffered(2);
        assertThat(channel.trySend(1) && channel.trySend(2)).isTrue();
        channel.close();
        return Stream.of(
                Arguments.of("collection", Pipeline.of(1, 2)),
                Arguments.of("iterator", Pipeline.from(List.of(1, 2).iterator())),
                Arguments.of("stream", Pipeline.from(Stream.of(1, 2))),
                Arguments.of("fromStream", Pipeline.fromStream(() -> Stream.of(1, 2))),
                Arguments.of("channel", Pipeline.from(channel)),
                Arguments.of("publisher", Pipeline.from(Pipeline.of(1, 2).publisher())),
                Arguments.of("lines", Pipeline.lines(new ByteArrayInputStream("1\n2\n".getBytes(UTF_8)))),
                Arguments.of("unfold", Pipeline.unfold(0, n -> n < 2 ? Optional.of(new Unfolded<>(n, n + 1)) : Optional.empty())),
                Arguments.of("generate", generated),
                Arguments.of("generate with a buffer", generated.buffer(4)),
                Arguments.of("generate inside using", Pipeline.using(StringWriter::new, _ -> generated)),
                Arguments.of(
                        "generate before and inside groupBy",
                        generated.groupBy(n -> n, 2, (_, group) -> Pipeline.<Integer>generate(emitter -> group.forEach(emitter::emit)))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sourcesOfTwoElements")
    void each_element_of_a_source_counts_as_read_once(String name, Pipeline<?> source) throws Exception {
        source.under(observed).count();

        assertThat(recorder.pipelines.getFirst().read()).as(name).isEqualTo(2);
    }

    @Test
    void the_number_of_reported_stages_is_bounded_when_each_element_creates_a_new_stage_name() throws Exception {
        Pipeline.range(0, 1_500)
                .flatMap(row -> Pipeline.of(row).map(inner -> failAt(inner, inner)).named("row " + row))
                .dropFailed(_ -> {})
                .under(observed)
                .count();

        List<StageCounts> stages = recorder.pipelines.getFirst().stages();
        assertThat(stages).hasSizeLessThan(1_010);
        assertThat(stages.stream().mapToLong(StageCounts::failed).sum()).isEqualTo(1_500);
    }

    @Test
    void a_stage_stopped_by_the_pipeline_deadline_reports_DEADLINE_EXCEEDED() {
        Simulation.inManySchedules(_ -> assertThatThrownBy(() -> rows().parallel(STORE.withObserver(recorder), row -> {
                            Simulation.sleep(9);
                            return row;
                        })
                        .under(FanOut.unlimited().withTimeout(ofSeconds(1)))
                        .count())
                .isInstanceOf(DeadlineExceededException.class));

        assertThat(recorder.stageSummaries).extracting(Observer.Summary::end).containsOnly(Observer.End.DEADLINE_EXCEEDED);
    }

    @Test
    void the_progress_can_be_read_during_the_run() {
        Simulation.inManySchedules(simulation -> {
            simulation.noteAt(5, () -> {
                Observer.PipelineProgress progress = recorder.pipelines.getLast();
                return progress.read() + " read, " + progress.delivered() + " delivered, " + progress.stages();
            });

            Pipeline.range(0, 10)
                    .map(row -> failAt(0, row))
                    .parallelUnordered(STORE, row -> {
                        Simulation.sleep(2);
                        return row;
                    })
                    .dropFailed(_ -> {})
                    .under(observed.withTimeout(ofSeconds(60)))
                    .count();

            assertThat(simulation.notes()).containsExactly(
                    "7 read, 4 delivered, "
                            + List.of(new StageCounts("map", 0, 0, 0, 1, 0), new StageCounts("store", 2, 4, 0, 0, 0)) + " at 5");
        });
    }
}

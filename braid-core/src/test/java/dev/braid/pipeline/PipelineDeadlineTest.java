package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.support.Simulation;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A pipeline's deadline and cancellation messages describe its stages rather than the single task that runs the pipeline. */
class PipelineDeadlineTest {

    private static final FanOut TIMED = FanOut.unlimited().withName("crawl").withTimeout(ofSeconds(5));
    private static final FanOut FETCH = FanOut.limit(4).withName("fetch");
    private static final String PLACE = "in dev.braid.Context.sleep, called by dev.braid.support.Simulation.sleep";

    private static long hangAtSeven(long page) throws InterruptedException {
        Simulation.sleep(page == 7 ? 1_000 : 0);
        return page;
    }

    private static Pipeline<Long> fetched() {
        return Pipeline.range(0, 10).parallelUnordered(FETCH, PipelineDeadlineTest::hangAtSeven);
    }

    static Stream<Named<TaskFunction<Pipeline<Long>, Object, Exception>>> sinks() {
        return Stream.of(
                Named.of("toList", pages -> pages.under(TIMED).toList()),
                Named.of("stream", pages -> pages.under(TIMED).stream().toList()),
                Named.of("forEachOnCaller", pages -> {
                    pages.under(TIMED).forEachOnCaller(_ -> {});
                    return "done";
                }),
                Named.of("behind a buffer", pages -> pages.buffer(2).map(page -> page).under(TIMED).count()));
    }

    @ParameterizedTest
    @MethodSource("sinks")
    void P9_the_message_names_the_task_that_a_parallel_stage_was_waiting_for(TaskFunction<Pipeline<Long>, Object, Exception> sink) {
        Simulation.inFewSchedules(_ -> {
            var exceeded = catchThrowableOfType(DeadlineExceededException.class, () -> sink.apply(fetched()));

            assertThat(exceeded).hasMessage("crawl: deadline of 5 s passed with 10 elements read and 9 results delivered; "
                    + "stage fetch had 9 tasks done, still running: fetch/7 (5 s, " + PLACE + ")");
            assertThat(exceeded.done()).isEqualTo(9);
            assertThat(exceeded.running()).containsExactly("fetch/7");
            assertThat(exceeded.waiting()).isEmpty();
        });
    }

    @Test
    void P9_the_message_names_the_task_that_a_parallel_sink_was_waiting_for() {
        Simulation.inFewSchedules(_ -> assertThatThrownBy(
                        () -> Pipeline.range(0, 10).under(TIMED).forEach(FETCH, PipelineDeadlineTest::hangAtSeven))
                .hasMessage("crawl: deadline of 5 s passed with 10 elements read and 9 results delivered; "
                        + "stage fetch had 9 tasks done, still running: fetch/7 (5 s, " + PLACE + ")"));
    }

    @Test
    void P9_the_stages_of_an_inner_pipeline_are_reported_when_an_enclosing_deadline_passes() {
        Simulation.inFewSchedules(_ -> assertThatThrownBy(
                        () -> Context.current().withTimeout(ofSeconds(5)).call(() -> Pipeline.of(1).flatMap(_ -> fetched()).count()))
                .hasMessageContaining("stage fetch had 9 tasks done, still running: fetch/7"));
    }

    @Test
    void P9_the_message_uses_the_task_names_from_the_stage_policy() {
        FanOut named = FETCH.withTaskNames((Long page) -> "page " + page);

        Simulation.inManySchedules(_ -> assertThatThrownBy(
                        () -> Pipeline.range(0, 10).parallel(named, PipelineDeadlineTest::hangAtSeven).under(TIMED).count())
                .hasMessageContaining("7 results delivered", "fetch/7 (page 7, 5 s"));
    }

    @Test
    void P9_a_named_stage_inside_a_resource_is_reported_under_its_name() {
        Pipeline<Long> pages = Pipeline.using(Object::new, _ -> fetched().named("download"), _ -> {});

        Simulation.withSchedule(0, _ -> assertThatThrownBy(() -> pages.filter(_ -> false).under(TIMED).count())
                .hasMessageContaining("10 elements read and 0 results delivered; stage download had 9 tasks done"));
    }

    @Test
    void P9_the_deadline_message_of_a_stage_does_not_count_elements_that_failed_upstream() {
        Pipeline<Long> pages = Pipeline.range(0, 10)
                .map(page -> Long.valueOf(page < 5 ? "malformed" : page.toString()))
                .parallel(FETCH.withTimeout(ofSeconds(5)), PipelineDeadlineTest::hangAtSeven);

        Simulation.withSchedule(0, _ -> assertThatThrownBy(() -> pages.dropFailed(_ -> {}).count())
                .hasMessageStartingWith("fetch: deadline of 5 s passed with 4 of 5 tasks done"));
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> downstreamStages() {
        return Stream.of(
                Named.of("none", pages -> pages),
                Named.of("parallel", pages -> pages.parallel(FETCH, page -> page)),
                Named.of("buffer", pages -> pages.buffer(2)));
    }

    @ParameterizedTest
    @MethodSource("downstreamStages")
    void P9_the_message_shows_where_a_sequential_stage_was_blocked_regardless_of_its_thread(UnaryOperator<Pipeline<Long>> rest) {
        Pipeline<Long> pages = rest.apply(Pipeline.range(0, 10).map(PipelineDeadlineTest::hangAtSeven));

        Simulation.inFewSchedules(_ -> assertThatThrownBy(() -> pages.under(TIMED).count())
                .hasMessage("crawl: deadline of 5 s passed with 8 elements read and 7 results delivered; a sequential stage was " + PLACE));
    }

    @Test
    void the_cancellation_message_includes_the_element_counts() {
        Simulation.inFewSchedules(simulation -> {
            CancellableContext request = Context.current().withCancel();
            simulation.runConcurrently(() -> {
                Simulation.sleep(1);
                request.cancel(new CancelledException("the client left"));
            });

            assertThatThrownBy(() -> request.call(() -> fetched().count()))
                    .hasMessageStartingWith("pipeline was cancelled with 10 elements read and 9 results delivered");
        });
    }

    @Test
    void P9_only_a_few_of_many_busy_stages_are_listed() {
        Pipeline<Long> five = fetched().merge(fetched(), fetched(), fetched(), fetched());

        Simulation.withSchedule(0, _ -> assertThatThrownBy(() -> five.under(TIMED).count())
                .hasMessageContaining("50 elements read and 45 results delivered")
                .hasMessageEndingWith("; 2 more stages were busy"));
    }
}

package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the failures that end a run even though a stage downstream handles failed elements. */
class AbortedRunTest {

    static Stream<Named<Function<Pipeline<Integer>, Pipeline<?>>>> handlers() {
        return Stream.of(
                named("dropFailed", in -> in.dropFailed(_ -> {})),
                named("recover", in -> in.recover(_ -> 0)),
                named("outcomes", Pipeline::outcomes),
                named("after a parallel stage", in -> in.parallel(FanOut.limit(2), n -> n).outcomes()),
                named("around flatMap", in -> Pipeline.of(1).flatMap(_ -> in.filter(_ -> false)).outcomes()),
                named("around flatMap and mapError", in -> Pipeline.of(1)
                        .flatMap(_ -> Pipeline.of(1).flatMap(_ -> in.mapError(RuntimeException::new).buffer(1).drop(9)))
                        .outcomes()));
    }

    private static Pipeline<Integer> failingAfter(int count) {
        return Pipeline.generate(out -> {
            for (int i = 0; i < count; i++) {
                out.emit(i);
            }
            throw new IOException("cut off");
        });
    }

    @ParameterizedTest
    @MethodSource("handlers")
    void an_exception_from_a_listener_or_a_recover_function_ends_the_run(Function<Pipeline<Integer>, Pipeline<?>> handler) {
        Pipeline<Integer> rows = Pipeline.of("x", "1").map(Integer::valueOf);
        Pipeline<Integer> listening = rows.dropFailed((_, _) -> {
            throw new IOException("too many bad rows");
        });
        Pipeline<Integer> recovering = rows.recover(_ -> {
            throw new IOException("too many bad rows");
        });

        assertThatThrownBy(handler.apply(listening)::count).hasRootCauseMessage("too many bad rows");
        assertThatThrownBy(handler.apply(recovering)::count).hasRootCauseMessage("too many bad rows");
    }

    @ParameterizedTest
    @MethodSource("handlers")
    void an_inner_source_that_fails_after_an_element_ends_the_run(Function<Pipeline<Integer>, Pipeline<?>> handler) {
        assertThatThrownBy(handler.apply(Pipeline.of(2).flatMap(AbortedRunTest::failingAfter))::count)
                .hasRootCauseMessage("cut off")
                .hasStackTraceContaining("flatMap: element 0");
    }

    @Test
    void an_inner_source_that_fails_halfway_ends_the_run_even_if_flatMap_has_emitted_nothing() {
        Pipeline<Long> counts = Pipeline.of(2).flatMap(n -> failingAfter(n).collecting(Collectors.counting()));

        assertThatThrownBy(counts.dropFailed(_ -> {})::count).hasRootCauseMessage("cut off");
    }

    @Test
    void an_inner_pipeline_that_fails_after_an_element_ends_the_run_whatever_part_has_failed() {
        inFewSchedules(_ -> {
            Pipeline<Integer> secondSource = Pipeline.of(1).flatMap(n -> Pipeline.of(n).concat(failingAfter(0)));
            Pipeline<Integer> silent =
                    Pipeline.of(1).flatMap(_ -> Pipeline.of(0, 9).peek(Simulation::sleep).idleTimeout(ofSeconds(1)).drop(9));
            Pipeline<Integer> collection = Pipeline.of(1).flatMapAll(_ -> Arrays.asList(1, null, 3));

            assertThatThrownBy(secondSource.outcomes()::count).hasRootCauseMessage("cut off");
            assertThatThrownBy(silent.outcomes()::count).isInstanceOf(TaskTimeoutException.class);
            assertThatThrownBy(collection.outcomes()::count).hasMessageContaining("contains null");
        });
    }

    @Test
    void an_inner_source_that_fails_before_its_first_element_can_be_skipped() throws Exception {
        List<Object> skipped = new ArrayList<>();

        List<String> lines = Pipeline.of("a", "unreadable", "b")
                .flatMap(file -> Pipeline.range(1, 9)
                        .zip(file.equals("unreadable") ? failingAfter(0) : Pipeline.of(0), (number, _) -> file + number))
                .dropFailed((file, _) -> skipped.add(file))
                .toList();

        assertThat(lines).containsExactly("a1", "b1");
        assertThat(skipped).containsExactly("unreadable");
    }

    @Test
    void a_failure_beyond_an_inner_stop_does_not_keep_the_next_element_from_being_skipped() {
        inManySchedules(_ -> assertThat(Pipeline.of(2, 0).flatMap(n -> failingAfter(n).buffer(9).map(i -> i).buffer(9).take(1))
                        .recover(_ -> -1)
                        .toList())
                .containsExactly(0, -1));
    }
}

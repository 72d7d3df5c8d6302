package dev.braid.errors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * If a call omits failed tasks from its result, it logs the first {@code Error}, so that a problem such as a missing class does not go
 * unnoticed.
 */
class OmittedErrorsTest {

    private static final FanOut ROWS = FanOut.limit(1).withName("rows");
    private static final FanOut TOLERANT = ROWS.toleratingAll();

    /** Tasks 1 to 24 throw more exceptions than a run retains. Only then does task 25 throw the first {@code Error}. */
    private static final List<Integer> TASKS = IntStream.rangeClosed(1, 30).boxed().toList();

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private static int store(int row) throws IOException {
        if (row < 25) {
            throw new IOException("malformed");
        }
        if (row < 30) {
            throw new NoClassDefFoundError("com/acme/Driver");
        }
        return row;
    }

    static Stream<Named<TaskCallable<Object, Exception>>> omittingCalls() {
        return Stream.of(
                Named.of("map", () -> TOLERANT.map(TASKS, OmittedErrorsTest::store).getFirst()),
                Named.of("tolerating(n)", () -> ROWS.tolerating(29).map(TASKS, OmittedErrorsTest::store).getFirst()),
                Named.of("collect", () -> TOLERANT.collect(TASKS, OmittedErrorsTest::store, Collectors.summingInt(row -> row))),
                Named.of("stream", () -> TOLERANT.stream(TASKS, OmittedErrorsTest::store).toList().getFirst()),
                Named.of("pipeline", () -> Pipeline.from(TASKS).parallel(TOLERANT, OmittedErrorsTest::store).toList().getFirst()),
                Named.of("firstSuccess", () -> ROWS.firstSuccess(TASKS, OmittedErrorsTest::store)),
                Named.of("race", () -> ROWS.race(() -> store(25), () -> store(30))),
                Named.of("hedge", OmittedErrorsTest::hedgesThatThrow),
                Named.of("inner pipelines", () -> Pipeline.from(TASKS)
                        .flatMap(row -> Pipeline.of(row).parallel(TOLERANT, OmittedErrorsTest::store))
                        .toList()
                        .getFirst()));
    }

    private static int hedgesThatThrow() throws Exception {
        Set<Integer> started = new HashSet<>();
        List<Integer> results = ROWS.withHedge(ofSeconds(1)).map(List.of(25, 26), row -> {
            if (!started.add(row)) {
                return store(row);
            }
            Simulation.sleep(2);
            return 30;
        });
        return results.getFirst();
    }

    @ParameterizedTest
    @MethodSource("omittingCalls")
    void P2_the_first_error_is_logged_and_the_result_is_unchanged(TaskCallable<Object, Exception> call) {
        Simulation.withSchedule(0, _ -> assertThat(call.call()).isEqualTo(30));

        assertThat(log.messages()).singleElement().asString().startsWith("rows").contains("a task threw an error");
    }

    @Test
    void P2_the_error_is_logged_before_the_run_finishes() throws Exception {
        List<Integer> logged = TOLERANT.map(List.of(25, 30), row -> row == 30 ? log.messages().size() : store(row));

        assertThat(logged).containsExactly(1);
    }

    @Test
    void neither_tolerated_exceptions_nor_errors_that_reach_the_caller_are_logged() throws Exception {
        TOLERANT.map(List.of(1, 30), OmittedErrorsTest::store);
        TOLERANT.outcomes(TASKS, OmittedErrorsTest::store);
        Pipeline.from(TASKS).parallel(TOLERANT, OmittedErrorsTest::store).dropFailed(_ -> {}).count();
        assertThatThrownBy(() -> ROWS.race(() -> store(25), () -> store(1))).isInstanceOf(NoClassDefFoundError.class);
        assertThatThrownBy(() -> ROWS.map(List.of(25), OmittedErrorsTest::store)).isInstanceOf(NoClassDefFoundError.class);

        assertThat(log.messages()).isEmpty();
    }
}

package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.counting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** {@code groupBy} gives each key exactly one group, or the run fails. */
class TooManyKeysTest {

    static final List<Named<Function<Pipeline<Long>, Pipeline<?>>>> HANDLERS = List.of(
            named("dropFailed", groups -> groups.dropFailed(_ -> {})),
            named("recover", groups -> groups.recover(_ -> 0L)),
            named("outcomes", Pipeline::outcomes),
            named("a tolerant stage", groups -> groups.parallel(FanOut.limit(2).toleratingAll(), n -> n).dropFailed(_ -> {})),
            named("around flatMap", groups -> Pipeline.of(1).flatMap(_ -> groups).dropFailed(_ -> {})),
            named("around using", groups -> Pipeline.using(StringWriter::new, _ -> groups).dropFailed(_ -> {})),
            named("around merge", groups -> groups.merge(Pipeline.of(0L)).dropFailed(_ -> {})),
            named("around a group", groups -> Pipeline.of(0L).groupBy(n -> n, 1, (_, group) -> group.concat(groups)).dropFailed(_ -> {})));

    @Test
    void a_run_that_writes_a_file_per_key_fails_instead_of_overwriting_the_files(@TempDir Path directory) {
        Pipeline<Long> written = Pipeline.range(0, 1010).groupBy(n -> n % 101, 100, (key, rows) -> Pipeline.using(
                () -> Files.newBufferedWriter(directory.resolve(key + ".csv")), file -> rows.peek(row -> file.write(row + "\n"))));

        assertThatThrownBy(written::count)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("Pipeline.groupBy: the input has at least 101 distinct keys, but maxOpen allows 100; raise maxOpen,"
                        + " or use groupByEvicting if a key may get several groups, one after another");
    }

    @Test
    void groupByEvicting_keeps_every_row_in_files_that_are_opened_for_appending(@TempDir Path directory) throws Exception {
        Pipeline.range(0, 1010)
                .groupByEvicting(n -> n % 101, 100, (key, rows) -> Pipeline.using(
                        () -> Files.newBufferedWriter(directory.resolve(key + ".csv"), CREATE, APPEND),
                        file -> rows.peek(row -> file.write(row + "\n"))))
                .count();

        for (int key = 0; key < 101; key++) {
            assertThat(Files.readAllLines(directory.resolve(key + ".csv"))).hasSize(10);
        }
    }

    @Test
    void exactly_maxOpen_keys_fit() {
        inFewSchedules(_ -> assertThat(Pipeline.range(0, 12).groupBy(n -> n % 3, 3, (_, group) -> group.collecting(counting())).toList())
                .containsExactly(4L, 4L, 4L));
    }

    @ParameterizedTest
    @FieldSource("HANDLERS")
    void a_handler_for_failed_elements_does_not_hide_the_failure(Function<Pipeline<Long>, Pipeline<?>> handler) {
        inFewSchedules(_ -> assertThatThrownBy(handler.apply(Pipeline.range(0, 9).groupBy(n -> n, 2, (_, group) -> group))::count)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("groupByEvicting"));
    }

    @Test
    void the_exception_does_not_reveal_the_key() {
        var trace = new StringWriter();

        catchThrowable(Pipeline.of("ada", "secret").groupBy(name -> name, 1, (_, group) -> group)::count)
                .printStackTrace(new PrintWriter(trace));

        assertThat(trace.toString()).contains("maxOpen").doesNotContain("secret");
    }

    @Test
    void a_key_whose_group_has_finished_gets_no_second_group() {
        inFewSchedules(_ -> assertThat(Pipeline.range(0, 9).peek(_ -> sleep(1)).groupBy(n -> n % 3, 3, (_, all) -> all.take(1)).toList())
                .containsExactly(0L, 1L, 2L));
    }

    @Test
    void P8_the_keys_of_finished_groups_count_toward_maxOpen() {
        inFewSchedules(_ -> assertThatThrownBy(Pipeline.range(0, 4).peek(_ -> sleep(1)).groupBy(n -> n, 3, (_, all) -> all.take(1))::count)
                .hasMessageContaining("maxOpen allows 3"));
    }

    @Test
    void the_open_groups_emit_no_partial_totals() {
        inManySchedules(_ -> assertThatThrownBy(Pipeline.range(0, 9).groupBy(n -> n % 3, 2, (_, all) -> all.collecting(counting()))::first)
                .hasMessageContaining("maxOpen allows 2"));
    }

    @Test
    void P1_the_resources_of_the_open_groups_are_closed() {
        inManySchedules(_ -> {
            var open = new AtomicInteger();

            assertThatThrownBy(Pipeline.range(0, 9)
                            .groupBy(n -> n, 3, (_, all) -> Pipeline.using(open::incrementAndGet, _ -> all, _ -> open.decrementAndGet()))
                            ::count)
                    .hasMessageContaining("maxOpen allows 3");

            assertThat(open).hasValue(0);
        });
    }

    @Test
    void every_result_is_either_received_or_discarded_including_the_one_with_the_extra_key() {
        inManySchedules(_ -> {
            List<String> created = new CopyOnWriteArrayList<>();
            List<String> settled = new CopyOnWriteArrayList<>();
            Pipeline<String> results = Pipeline.range(0, 20).parallel(FanOut.limit(4).closingDiscarded(String.class, settled::add), n -> {
                String result = "result " + n;
                created.add(result);
                return result;
            });

            assertThatThrownBy(() -> results.groupBy(result -> result, 2, (_, group) -> group).forEach(settled::add))
                    .hasMessageContaining("maxOpen allows 2");

            assertThat(settled).contains("result 2").containsExactlyInAnyOrderElementsOf(created);
        });
    }
}

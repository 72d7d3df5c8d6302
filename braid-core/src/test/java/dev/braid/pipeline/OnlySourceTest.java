package dev.braid.pipeline;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** If {@code using} is a pipeline's only source, its resource stays open until its elements have passed the last stage. */
class OnlySourceTest {

    private static final int ROWS = 20;

    @TempDir
    Path directory;

    interface Chain extends UnaryOperator<Pipeline<PrintWriter>> {}

    static Stream<Named<Chain>> chains() {
        return Stream.of(
                named("buffer", rows -> rows.buffer(16)),
                named("timed batch", rows -> rows.batch(5, ofSeconds(1)).flatMapAll(batch -> batch)),
                named("parallel and buffer", rows -> rows.parallel(FanOut.limit(2), row -> row).buffer(16)),
                named("balance and buffer", rows -> rows.balance(2, branch -> branch).buffer(16)),
                named("buffer and groupBy", rows -> rows.buffer(16).groupBy(_ -> "key", 1, (_, group) -> group)),
                named("inside another using", rows -> Pipeline.using(() -> "outer", _ -> rows.buffer(16), _ -> {}).buffer(16)));
    }

    @ParameterizedTest
    @MethodSource("chains")
    void the_sink_can_use_the_resource(Chain chain) {
        Simulation.inFewSchedules(_ -> {
            chain.apply(writers()).forEach(OnlySourceTest::write);

            assertThat(Files.readAllLines(file())).hasSize(ROWS);
        });
    }

    @ParameterizedTest
    @MethodSource("chains")
    void the_reader_of_a_stream_can_use_the_resource(Chain chain) {
        Simulation.inFewSchedules(_ -> {
            try (Stream<PrintWriter> rows = chain.apply(writers()).stream()) {
                rows.forEach(out -> Context.runUnchecked(() -> write(out)));

                assertThat(Files.readAllLines(file())).hasSize(ROWS);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("chains")
    void a_stage_after_collecting_finds_the_file_closed(Chain chain) {
        Simulation.inFewSchedules(_ -> {
            List<Integer> uploaded = chain.apply(writers())
                    .peek(OnlySourceTest::write)
                    .collecting(Collectors.counting())
                    .parallel(FanOut.limit(1), _ -> Files.readAllLines(file()).size())
                    .toList();

            assertThat(uploaded).containsExactly(ROWS);
        });
    }

    static Stream<Named<Function<Pipeline<PrintWriter>, Pipeline<?>>>> totals() {
        return Stream.of(
                named("groupBy", rows -> rows.groupBy(_ -> "key", 1, (_, group) -> group.collecting(Collectors.counting()))),
                named("balance", rows -> rows.balance(2, branch -> branch.collecting(Collectors.counting()))));
    }

    @ParameterizedTest
    @MethodSource("totals")
    void collecting_in_a_branch_or_group_closes_a_file_that_read_ahead_has_kept_open(Function<Pipeline<PrintWriter>, Pipeline<?>> total) {
        Simulation.inFewSchedules(_ -> {
            Pipeline<?> totals = total.apply(writers().peek(OnlySourceTest::write).buffer(4));

            assertThat(totals.map(_ -> Files.readAllLines(file()).size()).toList()).containsOnly(ROWS);
        });
    }

    @Test
    void collecting_emits_nothing_if_closing_fails() {
        Simulation.inFewSchedules(_ -> {
            List<Long> announced = new ArrayList<>();
            Pipeline<Long> rows = Pipeline.using(() -> "transaction", _ -> Pipeline.range(0, 3), _ -> {
                throw new IllegalStateException("commit failed");
            });

            assertThatThrownBy(() -> rows.collecting(Collectors.counting()).forEach(announced::add)).hasMessage("commit failed");
            assertThat(announced).isEmpty();
        });
    }

    @Test
    void the_stream_of_fromStream_stays_open_too() {
        Simulation.inFewSchedules(simulation -> {
            Pipeline.fromStream(() -> Stream.of(1, 2).onClose(() -> simulation.note("closed"))).buffer(16).forEach(_ -> sleep(1));

            assertThat(simulation.notes()).containsExactly("closed at 2");
        });
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> combinations() {
        return Stream.of(
                named("concat", query -> query.concat(query).concat(query)),
                named("merge", query -> query.merge(query).merge(query)),
                named("flatMap", query -> Pipeline.range(0, 3).flatMap(_ -> query)),
                named("groupBy", query -> Pipeline.range(0, 3).groupBy(key -> key, 3, (_, group) -> group.flatMap(_ -> query))),
                named("inside using", query -> Pipeline.using(() -> query, one -> one.concat(one).concat(one), _ -> {})));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void one_of_several_sources_returns_its_connection_when_it_is_exhausted(UnaryOperator<Pipeline<Long>> combine) {
        Simulation.inManySchedules(_ -> {
            var pool = new Semaphore(1);
            Pipeline<Long> query = Pipeline.using(() -> {
                pool.acquire();
                return pool;
            }, _ -> Pipeline.range(0, 5), Semaphore::release);

            assertThat(combine.apply(query.buffer(16)).buffer(16).count()).isEqualTo(15);
        });
    }

    private Path file() {
        return directory.resolve("rows.txt");
    }

    /** Emits the writer once per row. A closed {@code PrintWriter} drops writes silently. */
    private Pipeline<PrintWriter> writers() {
        return Pipeline.using(() -> new PrintWriter(Files.newBufferedWriter(file())), out -> Pipeline.range(0, ROWS).map(_ -> out));
    }

    private static void write(PrintWriter out) throws InterruptedException {
        sleep(1);
        out.println("row");
    }
}

package dev.braid.deadline;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A run's timeout applies to its tasks, not its reader. A slow reader must not receive every result and then fail with "deadline of 10 s
 * passed with 3 of 3 tasks done".
 */
class SlowReaderTest {

    private static final List<Integer> ROWS = List.of(1, 2, 3);
    private static final FanOut LOOKUPS = FanOut.limit(8).withTimeout(ofSeconds(10));

    enum Reader {
        STREAM,
        STREAM_OF_AN_ITERATOR,
        PARALLEL,
        PARALLEL_WITH_A_FULL_WINDOW,
        PARALLEL_UNORDERED,
        PARALLEL_PER,
        TWO_STAGES,
        PIPELINE_STREAM;

        void read(TaskFunction<Integer, Integer, InterruptedException> lookup, TaskConsumer<Integer, InterruptedException> store)
                throws InterruptedException {
            Pipeline<Integer> rows = Pipeline.from(ROWS);
            switch (this) {
                case STREAM -> drain(LOOKUPS.stream(ROWS, lookup), store);
                case STREAM_OF_AN_ITERATOR -> drain(LOOKUPS.stream(ROWS.iterator(), lookup), store);
                case PARALLEL -> rows.parallel(LOOKUPS, lookup).forEach(store);
                case PARALLEL_WITH_A_FULL_WINDOW -> rows.map(row -> row).parallel(LOOKUPS.withLimit(1), lookup).forEach(store);
                case PARALLEL_UNORDERED -> rows.parallelUnordered(LOOKUPS, lookup).forEach(store);
                case PARALLEL_PER -> rows.parallelPer(row -> row % 2, LOOKUPS, lookup).forEach(store);
                case TWO_STAGES -> rows.parallel(LOOKUPS, lookup).parallel(LOOKUPS, row -> row).forEach(store);
                case PIPELINE_STREAM -> drain(rows.map(lookup).under(LOOKUPS).stream(), store);
            }
        }

        private static void drain(Stream<Integer> results, TaskConsumer<Integer, InterruptedException> store) throws InterruptedException {
            try (results) {
                for (Iterator<Integer> each = results.iterator(); each.hasNext(); ) {
                    store.accept(each.next());
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Reader.class)
    void P9_a_run_whose_tasks_finished_in_time_succeeds_however_slowly_it_is_read(Reader reader) {
        inManySchedules(_ -> {
            List<Integer> stored = new ArrayList<>();

            reader.read(row -> row, row -> {
                sleep(20);
                stored.add(row);
            });

            assertThat(stored).containsExactlyInAnyOrderElementsOf(ROWS);
        });
    }

    @ParameterizedTest
    @EnumSource(Reader.class)
    void P9_a_run_whose_last_task_is_late_still_times_out(Reader reader) {
        inManySchedules(_ -> assertThatThrownBy(() -> reader.read(
                        row -> {
                            sleep(row == 3 ? 11 : 1);
                            return row;
                        },
                        _ -> sleep(20)))
                .isInstanceOf(DeadlineExceededException.class));
    }
}

package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.TaskConsumer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A failure to close a resource is thrown even if the reader stops early. This also holds if the whole input fits into a buffer, in which
 * case the resource is closed before the reader stops.
 */
class CloseFailureAfterEarlyStopTest {

    private static Pipeline<Long> audited(Pipeline<Long> rows) {
        return Pipeline.using(() -> "audit.log", _ -> rows, _ -> {
            throw new IOException("disk full");
        });
    }

    private static void readTwo(Pipeline<Long> rows) throws InterruptedException {
        rows.peek(_ -> sleep(1)).take(2).count();
    }

    private static void streamOne(Pipeline<Long> rows) throws InterruptedException {
        try (Stream<Long> stream = rows.stream()) {
            stream.iterator().next();
            sleep(1);
        }
    }

    static Stream<Named<TaskConsumer<Pipeline<Long>, Exception>>> readers() {
        return Stream.of(
                named("stream", rows -> streamOne(audited(rows))),
                named("buffer", rows -> readTwo(audited(rows).buffer(8))),
                named("merge", rows -> readTwo(audited(rows).merge(Pipeline.empty()))),
                named("two buffers", rows -> readTwo(audited(rows).buffer(8).map(row -> row).buffer(8))),
                named("buffer and stream", rows -> streamOne(audited(rows).buffer(8).map(row -> row))),
                named("concat and parallel", rows -> readTwo(audited(rows).concat(rows).parallel(FanOut.limit(8), row -> row))),
                named("group", rows -> readTwo(rows.groupBy(_ -> "host", 1, (_, group) -> audited(group)))));
    }

    @ParameterizedTest
    @MethodSource("readers")
    void a_failure_to_close_is_thrown_once_whatever_the_length_of_the_input(TaskConsumer<Pipeline<Long>, Exception> reader) {
        for (int length : new int[] {5, 1_000}) {
            inFewSchedules(_ -> {
                Throwable thrown = catchThrowable(() -> reader.accept(Pipeline.range(0, length)));

                assertThat(thrown).isInstanceOf(FanOutException.class).hasNoSuppressedExceptions().cause().hasMessage("disk full");
            });
        }
    }

    @Test
    void a_close_failure_is_not_thrown_if_it_is_handled_as_a_failed_element() throws InterruptedException {
        List<Throwable> dropped = new ArrayList<>();

        long count = Pipeline.of("a", "b").flatMap(_ -> audited(Pipeline.range(0, 3))).dropFailed(dropped::add).count();

        assertThat(count).isEqualTo(6);
        assertThat(dropped).hasSize(2);
    }
}

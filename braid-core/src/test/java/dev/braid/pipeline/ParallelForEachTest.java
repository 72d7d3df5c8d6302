package dev.braid.pipeline;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Retry;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests {@code forEach(policy, consumer)}, the sink that calls its consumer concurrently. */
class ParallelForEachTest {

    static final List<Retry> RULES = List.of(
            Retry.times(3),
            Retry.times(3).onResult(Objects::isNull),
            Retry.times(3).onResult(Objects::isNull).onResult(_ -> true),
            Retry.times(3).onResult(status -> (int) status == 503));

    @ParameterizedTest
    @FieldSource("RULES")
    void a_successful_write_is_never_retried(Retry retry) throws Exception {
        var written = new ConcurrentLinkedQueue<Long>();

        Pipeline.range(0, 20).forEach(FanOut.limit(4).withRetry(retry), written::add);

        assertThat(written).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void a_slow_element_occupies_only_its_own_slot() {
        inManySchedules(simulation -> {
            Pipeline.range(0, 101).forEach(FanOut.limit(2), row -> sleep(row == 0 ? 60 : 1));

            assertThat(simulation.seconds()).isEqualTo(80);
        });
    }

    @Test
    void P3_a_write_that_fails_after_its_retries_cancels_the_others() {
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> Pipeline.range(0, 20).forEach(FanOut.limit(2).withRetry(Retry.times(1)), row -> {
                simulation.note(row);
                sleep(row == 1 ? 1 : 60);
                throw new IOException("disk full");
            })).isInstanceOf(FanOutException.class).hasRootCauseMessage("disk full").hasStackTraceContaining("forEach: task 1");

            assertThat(simulation.notes()).containsExactly("0 at 0", "1 at 0", "1 at 1");
            assertThat(simulation.seconds()).isEqualTo(2);
        });
    }
}

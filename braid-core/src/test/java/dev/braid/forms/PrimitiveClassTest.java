package dev.braid.forms;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A primitive class token matches boxed values. This matters in Kotlin, where {@code Long::class.java} is {@code long.class}. No object is
 * an instance of that class.
 */
class PrimitiveClassTest {

    private static long insert(int row) throws IOException {
        if (row == 2) {
            throw new IOException("constraint violated");
        }
        return row * 1000L;
    }

    @Test
    void handlingDiscarded_and_handlingUnstarted_match_boxed_values_against_a_primitive_class() {
        List<Long> undone = new ArrayList<>();
        List<Integer> requeued = new ArrayList<>();
        FanOut inserts = FanOut.limit(1).handlingDiscarded(long.class, undone::add).handlingUnstarted(int.class, requeued::add);

        assertThatIOException().isThrownBy(() -> inserts.map(List.of(1, 2, 3), PrimitiveClassTest::insert));

        assertThat(undone).containsExactly(1000L);
        assertThat(requeued).containsExactly(3);
    }

    @Test
    void delayFrom_matches_a_boxed_result_against_a_primitive_class() {
        Simulation.inFewSchedules(simulation -> {
            Retry retry = Retry.times(1).onResult(_ -> true).delayFrom(int.class, seconds -> Optional.of(ofSeconds(seconds)));

            FanOut.unlimited().withRetry(retry.returningLastResult()).call(() -> 7);

            assertThat(simulation.seconds()).isEqualTo(7);
        });
    }
}

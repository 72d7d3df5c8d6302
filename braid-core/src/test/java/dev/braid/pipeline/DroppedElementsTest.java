package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the stages that never block their source: buffers that drop elements, and {@code sample}. */
class DroppedElementsTest {

    /** Emits 0, 1, 2 and so on, one each second. */
    private static Pipeline<Integer> eachSecond(int count) {
        return Pipeline.generate(emitter -> {
            for (int i = 0; i < count; i++) {
                Simulation.sleep(1);
                emitter.emit(i);
            }
        });
    }

    @Test
    void the_oldest_elements_are_dropped_reported_and_counted() {
        Simulation.inManySchedules(_ -> {
            List<Integer> dropped = new ArrayList<>();
            var watch = new Watch();

            List<Integer> got = eachSecond(9)
                    .buffer(2, Overflow.DROP_OLDEST, dropped::add)
                    .peek(_ -> sleep(20))
                    .watchedBy(watch)
                    .toList();

            assertThat(got).containsExactly(0, 7, 8); // while the sink is busy with 0, the buffer keeps the last two
            assertThat(dropped).containsExactly(1, 2, 3, 4, 5, 6);
            assertThat(watch.stages().get(1).dropped()).isEqualTo(6);
        });
    }

    private static void sleep(int seconds) throws InterruptedException {
        Simulation.sleep(seconds);
    }

    @Test
    void the_newest_elements_are_dropped_and_reported() {
        Simulation.inManySchedules(_ -> {
            List<Integer> dropped = new ArrayList<>();

            List<Integer> got = eachSecond(9)
                    .buffer(2, Overflow.DROP_NEWEST, dropped::add)
                    .peek(_ -> sleep(20))
                    .toList();

            assertThat(got).containsExactly(0, 1, 2);
            assertThat(dropped).containsExactly(3, 4, 5, 6, 7, 8);
        });
    }

    @Test
    void failed_elements_are_not_dropped() {
        Simulation.inManySchedules(_ -> {
            List<Integer> got = eachSecond(6)
                    .map(i -> {
                        if (i % 2 == 1) {
                            throw new IOException("odd");
                        }
                        return i;
                    })
                    .buffer(1, Overflow.DROP_OLDEST, _ -> {})
                    .recover(_ -> -1)
                    .peek(_ -> sleep(3))
                    .toList();

            assertThat(got.stream().filter(i -> i == -1)).hasSize(3);
        });
    }

    @Test
    void sample_emits_the_last_element_of_each_period_and_the_final_element() {
        Simulation.inManySchedules(simulation -> {
            eachSecond(8).sample(ofSeconds(3)).forEach(simulation::note);

            // At 3 s and 6 s, an element arrives just as the period ends, so it may belong to either period.
            assertThat(simulation.notes()).last().isEqualTo("7 at 8");
            assertThat(simulation.notes().getFirst()).matches("[12] at 3");
            assertThat(simulation.notes().get(1)).matches("[45] at 6");
            assertThat(simulation.notes()).hasSize(3);
        });
    }
}

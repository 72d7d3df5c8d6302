package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.Simulation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A group that is reopened after eviction must not overlap the previous group with the same key. Otherwise, splitting a log into one file
 * per host could reorder the lines of a host whose file is closed and reopened.
 */
class ReopenedGroupTest {

    @Test
    void P7_a_reopened_group_starts_only_after_the_previous_group_with_its_key_has_finished() {
        List<Integer> keys = List.of(1, 2, 3, 1, 2, 3, 1, 4, 2, 1, 3, 1);
        for (int seed = 1; seed <= 300; seed++) {
            Simulation.withSchedule(seed, _ -> {
                Set<Integer> open = new HashSet<>();
                long count = Pipeline.from(keys)
                        .groupByEvicting(key -> key, 2, (key, group) -> Pipeline.using(
                                () -> {
                                    assertThat(open.add(key)).as("only one group with key %s may be open at a time", key).isTrue();
                                    return (AutoCloseable) () -> {
                                        Thread.yield();
                                        open.remove(key);
                                    };
                                },
                                _ -> group))
                        .count();
                assertThat(count).isEqualTo(keys.size());
            });
        }
    }
}

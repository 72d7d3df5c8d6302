package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TestClusterTest {

    @Test
    void map_on_a_cluster_returns_all_results_in_order() throws Exception {
        VirtualTime.run(() -> {
            TestCluster cluster = TestCluster.of("a", "b", "c");
            List<Integer> numbers = IntStream.range(0, 1000).boxed().toList();

            assertThat(FanOut.unlimited().on(cluster).map(numbers, i -> i * 2)).isEqualTo(numbers.stream().map(i -> i * 2).toList());
        });
    }
}

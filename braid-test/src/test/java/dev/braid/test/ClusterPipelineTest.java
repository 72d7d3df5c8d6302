package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Parallel stages on the members of a cluster. */
class ClusterPipelineTest {

    private static final List<Integer> NUMBERS = IntStream.range(0, 300).boxed().toList();

    @Test
    void P7_a_stage_on_a_cluster_preserves_input_order() throws Exception {
        VirtualTime.explore(20, () -> {
            TestCluster cluster = TestCluster.of("a", "b");

            assertThat(Pipeline.from(NUMBERS).parallel(FanOut.unlimited().on(cluster), i -> i * 2).map(i -> i + 1).toList())
                    .isEqualTo(NUMBERS.stream().map(i -> i * 2 + 1).toList());
        });
    }

    @Test
    void P8_a_stage_on_a_cluster_has_bounded_read_ahead() throws Exception {
        VirtualTime.run(() -> {
            var taken = new AtomicInteger();
            TestCluster cluster = TestCluster.of("a", "b");

            List<Integer> first = Pipeline.from(Stream.iterate(0, i -> i + 1).peek(_ -> taken.incrementAndGet()))
                    .parallel(FanOut.unlimited().on(cluster), i -> i)
                    .take(3)
                    .toList();

            assertThat(first).containsExactly(0, 1, 2);
            assertThat(taken).hasValueLessThan(10_000);
        });
    }

    @Test
    void P2_a_failure_on_a_member_fails_the_pipeline() throws Exception {
        VirtualTime.run(() -> {
            TestCluster cluster = TestCluster.of("a", "b");

            assertThatThrownBy(() -> Pipeline.from(NUMBERS)
                            .parallelUnordered(FanOut.unlimited().on(cluster), ClusterPipelineTest::failing)
                            .toList())
                    .hasRootCauseInstanceOf(IOException.class);
        });
    }

    private static int failing(int i) throws IOException {
        if (i == 17) {
            throw new IOException("disk on fire");
        }
        return i;
    }
}

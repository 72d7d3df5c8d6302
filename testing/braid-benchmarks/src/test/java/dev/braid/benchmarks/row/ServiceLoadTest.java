package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.benchmarks.peer.Sequential;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ServiceLoadTest {

    private final ServiceLoad load = new ServiceLoad(3, 4);
    private final AtomicInteger tasks = new AtomicInteger();

    @Test
    void every_caller_makes_all_its_calls_with_five_tasks_each() throws Exception {
        load.measure(new Sequential(), task -> {
            tasks.incrementAndGet();
            return task + 1;
        });

        assertThat(tasks).hasValue(3 * 4 * 5);
    }

    @Test
    void a_single_wrong_result_fails_the_measurement() {
        assertThatThrownBy(() -> load.measure(new Sequential(), task -> tasks.incrementAndGet() == 17 ? 0 : task + 1))
                .hasMessageContaining("wrong results");
    }

    @Test
    void one_percent_of_the_values_exceed_the_99th_percentile() {
        assertThat(ServiceLoad.percentile99(LongStream.range(0, 1_000).map(i -> 1_000 - i).toArray())).isEqualTo(990);
    }
}

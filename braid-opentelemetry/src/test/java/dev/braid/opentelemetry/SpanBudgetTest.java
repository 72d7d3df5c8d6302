package dev.braid.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpanBudgetTest {

    private final SpanBudget budget = new SpanBudget(100);

    @Test
    void the_tasks_with_the_lowest_indices_get_spans_regardless_of_start_order() {
        List<Integer> withSpan = IntStream.range(0, 500).map(late -> 499 - late).filter(budget::hasSpan).boxed().toList();

        assertThat(withSpan).containsAll(IntStream.range(0, 100).boxed().toList());
    }

    @Test
    void the_number_of_sampled_tasks_grows_logarithmically() {
        long samples = IntStream.range(1_000, 1_000_000).filter(budget::hasSpan).count();

        assertThat(samples).isBetween(200L, 500L);
    }
}

package dev.braid.examples.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowsTest {

    private static final FanOut POLICY = FanOut.limit(4);

    /** Simulates a thread-bound transaction. */
    private final ThreadLocal<String> transaction = new ThreadLocal<>();

    private Stream<Integer> rows(int count) {
        transaction.set("open");
        return IntStream.range(0, count).boxed().peek(row -> {
            if (transaction.get() == null) {
                throw new IllegalStateException("no transaction");
            }
        });
    }

    @Test
    void all_rows_are_read_by_the_caller_and_processed_by_other_threads() throws Exception {
        Set<Integer> handled = ConcurrentHashMap.newKeySet();

        Rows.forEach(POLICY, rows(2_500), row -> {
            assertThat(transaction.get()).isNull();
            handled.add(row);
        });

        assertThat(handled).hasSize(2_500);
    }

    @Test
    void after_a_failure_no_more_rows_are_read() {
        var read = new AtomicInteger();

        assertThatThrownBy(() -> Rows.forEach(POLICY, rows(5_000).peek(row -> read.incrementAndGet()), row -> {
            throw new IOException("disk on fire");
        })).isInstanceOf(IOException.class);

        assertThat(read).hasValueLessThanOrEqualTo(1_001);
    }

    @Test
    void a_pipeline_gatherer_also_reads_rows_on_the_calling_thread() {
        List<Integer> all = rows(2_500).gather(Pipeline.gatherer(in -> in.parallel(POLICY, row -> row))).toList();

        assertThat(all).hasSize(2_500);
    }

    /** Demonstrates the problem that {@link Rows} solves. */
    @Test
    void a_stream_passed_directly_to_a_fan_out_is_read_on_other_threads() {
        assertThatThrownBy(() -> POLICY.forEach(rows(10), row -> {})).hasMessage("no transaction");
        assertThatThrownBy(() -> Pipeline.from(rows(10)).parallel(POLICY, row -> row).toList()).hasMessage("no transaction");
    }
}

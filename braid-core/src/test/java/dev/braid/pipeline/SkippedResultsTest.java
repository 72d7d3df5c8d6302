package dev.braid.pipeline;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Results that a stage skips must be closed promptly. If they stayed open until the pipeline finished, a long run would exhaust its
 * connections.
 */
class SkippedResultsTest {

    private static final int ELEMENTS = 4_000;

    /** An upper bound on the number of elements in the windows and buffers of any pipeline in this test. */
    private static final int MAX_OPEN = 1_100;

    private static final FanOut CONNECTING = FanOut.limit(4).closingDiscarded();

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger peak = new AtomicInteger();

    enum Skipping {
        OUTCOMES_BEFORE_SAMPLE,
        BATCH_BEFORE_SAMPLE,
        BATCH_BEFORE_DEBOUNCE,
        SLIDING_BEFORE_DROP,
        TAKE_IN_A_GROUP,
        TAKE_IN_A_PART,
        TAKE_IN_FLAT_MAP,
        TAKE_IN_USING
    }

    private final class Connection implements AutoCloseable {

        private final long id;

        Connection(long id) {
            this.id = id;
            peak.accumulateAndGet(open.incrementAndGet(), Math::max);
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }

    @ParameterizedTest
    @EnumSource(Skipping.class)
    void P8_skipped_results_are_closed_while_the_pipeline_runs(Skipping skipping) throws Exception {
        Pipeline<Connection> all = Pipeline.range(0, ELEMENTS).parallel(CONNECTING, Connection::new);
        Pipeline<Connection> few = Pipeline.range(0, 4).parallel(CONNECTING, Connection::new);
        Pipeline<Long> rounds = Pipeline.range(0, ELEMENTS / 4);
        Pipeline<?> pipeline = switch (skipping) {
            case OUTCOMES_BEFORE_SAMPLE -> all.outcomes().sample(ofMillis(5));
            case BATCH_BEFORE_SAMPLE -> all.batch(2).sample(ofMillis(5));
            case BATCH_BEFORE_DEBOUNCE -> all.batch(2).debounce(ofMillis(5));
            case SLIDING_BEFORE_DROP -> all.sliding(3).drop(ELEMENTS - 3);
            case TAKE_IN_A_GROUP -> all.groupBy(connection -> connection.id % 2, 2, (_, group) -> group.take(1));
            case TAKE_IN_A_PART -> all.partition(connection -> connection.id % 2 == 0, (even, odd) -> even.merge(odd.take(1)));
            case TAKE_IN_FLAT_MAP -> rounds.flatMap(_ -> few.batchByWeight(3, _ -> 2L).take(1).concat(few.batch(9).drop(1)));
            case TAKE_IN_USING -> rounds.flatMap(_ -> Pipeline.using(() -> new Connection(0), _ -> few.batch(9).drop(1)));
        };

        pipeline.forEach(SkippedResultsTest::use);

        assertThat(peak).hasValueLessThan(MAX_OPEN);
        assertThat(open).hasValue(0);
    }

    private static void use(Object element) {
        switch (element) {
            case List<?> list -> list.forEach(SkippedResultsTest::use);
            case Outcome<?> outcome -> use(outcome.getOrThrow());
            default -> ((Connection) element).close();
        }
    }
}

package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the benchmarks that vary the task size and the number of cores. */
class SweepsTest {

    /**
     * Returns the rows to test. Only the last {@link ConcurrentCallers} row is included, because it uses all cores and so does not change
     * the parallelism of this JVM's scheduler.
     */
    static Stream<Row> rows() {
        return Stream.concat(
                Page.STREAMING.sections(Size.QUICK).stream().map(section -> section.rows().get(1)),
                Stream.of(ConcurrentCallers.section(Size.QUICK).rows().getLast()));
    }

    /** A measurement throws if the result is wrong, so any reported time implies a correct result. */
    @ParameterizedTest
    @MethodSource("rows")
    void every_candidate_computes_the_correct_result(Row row) {
        List<Candidate> candidates = row.candidates().get();

        assertThat(candidates).allSatisfy(candidate -> assertThat(candidate.measurement().call()).isPositive());
        assertThat(row.baselines()).flatExtracting(Baseline::variants).isSubsetOf(candidates.stream().map(Candidate::name).toList());
    }

    @Test
    void core_counts_double_from_one_up_to_the_number_of_cores() {
        assertThat(ConcurrentCallers.coreCounts(1)).containsExactly(1);
        assertThat(ConcurrentCallers.coreCounts(8)).containsExactly(1, 2, 4, 8);
        assertThat(ConcurrentCallers.coreCounts(12)).containsExactly(1, 2, 4, 8, 12);
    }
}

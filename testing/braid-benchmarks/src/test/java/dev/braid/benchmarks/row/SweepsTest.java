package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The sweeps over task sizes and over cores. */
class SweepsTest {

    /** The last row of callers uses all cores, so it leaves this JVM's scheduler as it is. */
    static Stream<Row> rows() {
        return Stream.concat(
                Page.STREAMING.sections(Size.QUICK).stream().map(section -> section.rows().get(1)),
                Stream.of(ConcurrentCallers.section(Size.QUICK).rows().getLast()));
    }

    /** A candidate with a wrong result throws. */
    @ParameterizedTest
    @MethodSource("rows")
    void every_candidate_does_the_work(Row row) {
        List<Candidate> candidates = row.candidates().get();

        assertThat(candidates).allSatisfy(candidate -> assertThat(candidate.measurement().call()).isPositive());
        assertThat(row.targets()).extracting(Target::candidate).isSubsetOf(candidates.stream().map(Candidate::name).toList());
    }

    @Test
    void callers_are_measured_from_one_core_to_all() {
        assertThat(ConcurrentCallers.coreCounts(1)).containsExactly(1);
        assertThat(ConcurrentCallers.coreCounts(8)).containsExactly(1, 2, 4, 8);
        assertThat(ConcurrentCallers.coreCounts(12)).containsExactly(1, 2, 4, 8, 12);
    }
}

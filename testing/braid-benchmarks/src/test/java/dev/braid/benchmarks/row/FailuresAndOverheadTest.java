package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.peer.Braid;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FailuresAndOverheadTest {

    @ParameterizedTest
    @MethodSource("rows")
    void every_candidate_completes_its_work(Row row) throws Exception {
        for (Candidate candidate : row.candidates().get()) {
            assertThat(candidate.measurement().call()).as(candidate.name()).isFinite().isNotNegative();
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void every_claim_refers_to_a_candidate_in_its_row(Row row) {
        assertThat(row.candidates().get())
                .extracting(Candidate::name)
                .contains(Braid.NAME)
                .containsAll(Claim.of(row).stream().map(Claim::usualPeer).toList());
    }

    static Stream<Row> rows() {
        return Stream.of(Page.FAILURES, Page.OVERHEAD, Page.PROTECTED_CALLS)
                .flatMap(page -> page.sections(Size.QUICK).stream())
                .flatMap(section -> section.rows().stream());
    }
}

package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ChannelsTest {

    @ParameterizedTest
    @EnumSource
    void section_titles_row_ids_and_row_titles_are_unique(Size size) {
        assertThat(sections(size)).extracting(Section::title).doesNotHaveDuplicates();
        assertThat(sections(size)).flatExtracting(Section::rows).extracting(Row::id).doesNotHaveDuplicates();
        assertThat(sections(size)).flatExtracting(Section::rows).extracting(Row::title).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void candidate_names_are_unique_within_a_row(Row row) {
        List<String> names = row.candidates().get().stream().map(Candidate::name).toList();

        assertThat(names).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void a_row_supplies_the_same_candidates_each_time(Row row) {
        List<Candidate> once = row.candidates().get();
        List<Candidate> again = row.candidates().get();

        assertThat(again).extracting(Candidate::name).containsExactlyElementsOf(once.stream().map(Candidate::name).toList());
    }

    static Stream<Row> rows() {
        return sections(Size.QUICK).stream().flatMap(section -> section.rows().stream());
    }

    private static List<Section> sections(Size size) {
        return Page.CHANNELS.sections(size);
    }
}

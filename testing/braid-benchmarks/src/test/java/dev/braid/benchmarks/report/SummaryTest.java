package dev.braid.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.row.Claim;
import dev.braid.benchmarks.row.Section;
import dev.braid.benchmarks.row.Sections;
import dev.braid.benchmarks.row.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SummaryTest {

    private static final Path RESULTS = Path.of("results");
    private static final Path OVERVIEW = RESULTS.resolve("README.md");

    @Test
    void the_overview_matches_the_result_pages() throws IOException {
        assertThat(OVERVIEW).content().as("update it with bench/side-by-side --summary").isEqualTo(new Summary(OVERVIEW, RESULTS).text());
    }

    @Test
    void the_ratio_to_the_best_peer_is_never_below_the_ratio_to_the_usual_peer() throws IOException {
        Pattern ratios = Pattern.compile("\\*\\*(?<usual>[0-9.]+)[^|\n]+\\| \\*\\*(?<best>[0-9.]+)");

        assertThat(ratios.matcher(new Summary(OVERVIEW, RESULTS).text()).results()).isNotEmpty().allSatisfy(row ->
                assertThat(Double.valueOf(row.group("best"))).as(row.group()).isGreaterThanOrEqualTo(Double.valueOf(row.group("usual"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/benchmarks.md"})
    void each_ratio_quoted_in_the_docs_appears_in_the_overview_with_the_same_workload_and_peer(String page) throws IOException {
        List<String> overview = Files.readString(OVERVIEW).replace("`", "").lines().toList();
        String text = Files.readString(Path.of("../..", page)).replace("`", "");
        Pattern tableRow = Pattern.compile("\\| (?<workload>.+) \\| (?<peer>.+) \\| (?<ratio>[0-9.]+( \\(tie\\))?) \\|");

        assertThat(tableRow.matcher(text).results()).hasSizeGreaterThanOrEqualTo(4).allSatisfy(row -> assertThat(overview)
                .filteredOn(line -> line.contains(row.group("workload")))
                .anySatisfy(line -> assertThat(line).contains("**" + row.group("ratio") + "** " + row.group("peer"))));
    }

    @Test
    void a_ratio_of_exactly_one_keeps_its_decimal_place() throws IOException {
        assertThat(new Summary(OVERVIEW, RESULTS).text()).doesNotContain("**1**", "**1 ");
    }

    @Test
    void each_claim_has_a_row_that_measures_it() {
        assertThat(Sections.all(Size.FULL))
                .flatExtracting(Section::rows)
                .extracting(Row::id)
                .containsAll(Claim.ALL.stream().map(Claim::row).toList());
        assertThat(Claim.ALL).extracting(Claim::row).doesNotHaveDuplicates();
    }

    @Test
    void pages_that_have_not_been_measured_are_left_out(@TempDir Path noResults) throws IOException {
        assertThat(new Summary(OVERVIEW, noResults).text()).doesNotContain("(fan-out.md#");
    }

    @Test
    void a_page_without_markers_is_left_unchanged(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("benchmarks.md"), "# By hand\n");

        assertThatThrownBy(() -> new Summary(page, RESULTS).write()).isInstanceOf(IOException.class).hasMessageContaining("lacks the lines");

        assertThat(page).content().isEqualTo("# By hand\n");
    }
}

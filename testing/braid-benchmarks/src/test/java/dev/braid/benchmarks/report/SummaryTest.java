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

class SummaryTest {

    private static final Path RESULTS = Path.of("results");

    @Test
    void the_table_in_the_docs_says_what_the_results_say() throws IOException {
        Path page = Path.of("../../docs/benchmarks.md");

        assertThat(page).content().as("bench/side-by-side --summary writes it again").isEqualTo(new Summary(page, RESULTS).text());
    }

    @Test
    void each_ratio_in_the_readme_is_on_the_benchmark_page_with_the_same_workload_and_peer() throws IOException {
        List<String> page = Files.readString(Path.of("../../docs/benchmarks.md")).replace("`", "").lines().toList();
        String readme = Files.readString(Path.of("../../README.md")).replace("`", "");
        Pattern tableRow = Pattern.compile("\\| (?<workload>.+) \\| (?<peer>.+) \\| (?<ratio>[0-9.]+) \\|");

        assertThat(tableRow.matcher(readme).results()).hasSizeGreaterThan(5).allSatisfy(row -> assertThat(page)
                .filteredOn(line -> line.contains(row.group("workload")))
                .anySatisfy(line -> assertThat(line).contains("**" + row.group("ratio") + "** " + row.group("peer"))));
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
        assertThat(new Summary(Path.of("../../docs/benchmarks.md"), noResults).text()).doesNotContain("- [fan-out]");
    }

    @Test
    void a_page_without_markers_is_left_unchanged(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("benchmarks.md"), "# By hand\n");

        assertThatThrownBy(() -> new Summary(page, RESULTS).write()).isInstanceOf(IOException.class).hasMessageContaining("lacks the lines");

        assertThat(page).content().isEqualTo("# By hand\n");
    }
}

package dev.braid.benchmarks.report;

import static dev.braid.benchmarks.measure.Rows.result;
import static dev.braid.benchmarks.measure.Rows.row;
import static dev.braid.benchmarks.measure.Rows.samples;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.row.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsPageTest {

    private static final Machine MACHINE =
            new Machine("a processor, 2 cores, 8 GB", "a system", LocalDate.of(2026, 11, 25), List.of("JDK 25", "no Go"));

    private ResultsPage page;

    @BeforeEach
    void in(@TempDir Path folder) {
        page = new ResultsPage(folder.resolve("some.md"));
    }

    @Test
    void a_page_describes_the_machine_and_lists_the_best_candidate_first() throws IOException {
        write(10, 100);

        assertThat(page.file()).content()
                .startsWith("# Results: some\n")
                .contains("`bench/side-by-side --page some --processes 5 --warm-ups 4 --rounds 3`")
                .contains("2026-11-25. a processor, 2 cores, 8 GB. a system. JDK 25, no Go. Medians of 15 rounds.")
                .contains("![A section](section.svg)")
                .containsSubsequence("| **Braid** | 10.0 | 1.000 |\n", "| peer | 100 | 0.100 |\n");
    }

    @Test
    void a_baseline_adds_a_column_with_the_ratios_of_its_variants() throws IOException {
        var baseline = new Baseline("peer", List.of("variant"));

        write(result(row(baseline), samples(Braid.NAME, 10), samples("peer", 20), samples("variant", 50)));

        assertThat(page.file()).content().endsWith("""
                | some work | ns | Braid / this | this / peer |
                |---|---|---|---|
                | **Braid** | 10.0 | 1.000 |  |
                | peer | 20.0 | 0.500 |  |
                | variant | 50.0 | 0.200 | 2.500 |
                """);
    }

    @Test
    void few_rounds_show_their_range_and_a_constant_shows_no_spread() throws IOException {
        write(result(row(), samples(Braid.NAME, 10, 30, 20), samples("peer", 40, 40, 40)));

        assertThat(page.file()).content().endsWith("""
                | some work | ns | range | Braid / this |
                |---|---|---|---|
                | **Braid** | 20.0 | 10.0 … 30.0 | 1.000 |
                | peer | 40.0 |  | 0.500 |
                """);
    }

    @Test
    void many_rounds_show_their_quartiles_and_the_range_of_the_ratios_of_each_JVM() throws IOException {
        double[] rising = IntStream.range(10, 25).asDoubleStream().toArray();
        double[] constant = DoubleStream.generate(() -> 100).limit(15).toArray();

        write(result(row(), samples(Braid.NAME, rising), samples("peer", constant)));

        assertThat(page.file()).content().endsWith("""
                | some work | ns | quartiles | Braid / this | range over 5 JVMs |
                |---|---|---|---|---|
                | **Braid** | 17.0 | 13.5 … 20.5 | 1.000 |  |
                | peer | 100 |  | 0.170 | 0.110 … 0.230 |
                """);
    }

    @Test
    void a_ratio_is_a_tie_if_the_spreads_overlap() throws IOException {
        Result result = write(result(
                row(new Baseline("slower", List.of("overlapping"))),
                samples(Braid.NAME, 10, 20, 30), samples("overlapping", 30, 40, 50), samples("slower", 40, 80, 120)));

        assertThat(page.file()).content().endsWith("""
                | **Braid** | 20.0 | 10.0 … 30.0 | 1.000 |  |
                | overlapping | 40.0 | 30.0 … 50.0 | 0.500 (tie) | 0.500 (tie) |
                | slower | 80.0 | 40.0 … 120 | 0.250 |  |
                """);
        assertThat(page.table(result.row())).extracting(ResultsPage.Line::tie).containsExactly(false, true, false);
    }

    @Test
    void overlapping_spreads_are_no_tie_if_many_JVMs_agree_on_the_winner() throws IOException {
        double[] drifting = IntStream.range(10, 25).asDoubleStream().toArray();
        double[] alwaysSlower = DoubleStream.of(drifting).map(value -> 1.25 * value).toArray();
        double[] fasterInOneJvm = DoubleStream.of(drifting).map(value -> value < 13 ? value - 1 : 1.25 * value).toArray();

        write(result(row(), samples(Braid.NAME, drifting), samples("slower", alwaysSlower), samples("mixed", fasterInOneJvm)));

        assertThat(page.file()).content().contains(
                "| slower | 21.3 | 16.9 … 25.6 | 0.800 |  |\n", "| mixed | 21.3 | 16.9 … 25.6 | 0.800 (tie) | 0.800 … 1.100 |\n");
    }

    @Test
    void a_table_can_be_read_back_from_the_written_page() throws IOException {
        Result result = write(10, 100);

        assertThat(page.file()).content().containsPattern("(?m)^2026-11-25. a processor.*Medians of 15 rounds.$");
        assertThat(page.table(result.row()))
                .containsExactly(new ResultsPage.Line(Braid.NAME, "10.0", 1, false), new ResultsPage.Line("peer", "100", 0.1, false));
    }

    private Result write(double braid, double peer) throws IOException {
        return write(result(row(), samples("peer", peer), samples(Braid.NAME, braid)));
    }

    private Result write(Result result) throws IOException {
        Section section = new Section("A section", "What it is.", List.of(result.row()), new Section.Bars("section"));
        page.write("some", MACHINE, new Plan(5, 4, 3), List.of(new ResultsPage.Part(section, List.of(result))));
        return result;
    }
}

package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChartsTest {

    private static final Pattern CHART_LINK = Pattern.compile("]\\(([\\w-]+\\.svg)\\)");

    @ParameterizedTest
    @EnumSource
    void only_the_charts_that_the_result_pages_show_are_generated_and_stored(Size size) throws IOException {
        var pages = new StringBuilder();
        for (Page page : Page.values()) {
            pages.append(Files.readString(Path.of("results", page.file())));
        }
        List<String> shown = CHART_LINK.matcher(pages).results().map(link -> link.group(1)).toList();

        assertThat(sectionsWithChart(size).map(section -> section.chart().orElseThrow().file())).containsExactlyInAnyOrderElementsOf(shown);
        try (Stream<Path> stored = Files.list(Path.of("results"))) {
            assertThat(stored.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".svg")))
                    .containsExactlyInAnyOrderElementsOf(shown);
        }
    }

    @ParameterizedTest
    @EnumSource
    void all_rows_of_a_chart_share_one_unit_and_a_bar_chart_has_no_more_rows_than_colors(Size size) {
        assertThat(sectionsWithChart(size)).isNotEmpty().allSatisfy(section -> {
            assertThat(section.rows().stream().map(Row::unit).distinct()).hasSize(1);
            if (section.chart().orElseThrow() instanceof Section.Bars) {
                assertThat(section.rows()).hasSizeBetween(1, 6);
            }
        });
    }

    private static Stream<Section> sectionsWithChart(Size size) {
        return Stream.of(Page.values()).flatMap(page -> page.sections(size).stream()).filter(section -> section.chart().isPresent());
    }
}

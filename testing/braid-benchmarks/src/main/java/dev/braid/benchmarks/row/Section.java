package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Row;
import java.util.List;
import java.util.Optional;

/**
 * Rows that belong together on a results page.
 *
 * @param title the heading on the page
 * @param text explains the rows to the reader
 * @param chart present only if the page shows a chart of the rows
 */
public record Section(String title, String text, List<Row> rows, Optional<Chart> chart) {

    /** How the rows are plotted. */
    public sealed interface Chart {

        String id();

        default String file() {
            return id() + ".svg";
        }
    }

    /** A bar for each candidate in each row. */
    public record Bars(String id) implements Chart {}

    /** A chart with one line per candidate, where {@code values} holds the x-coordinate of each row. */
    public record Lines(String id, String axis, List<Integer> values) implements Chart {}

    /** Like {@link Lines}, but with a logarithmic x-axis, and with values shown relative to the {@code baseline} candidate. */
    public record Ratios(String id, String axis, List<Integer> values, String baseline) implements Chart {}

    public Section(String title, String text, List<Row> rows) {
        this(title, text, rows, Optional.empty());
    }

    public Section(String title, String text, List<Row> rows, Chart chart) {
        this(title, text, rows, Optional.of(chart));
    }
}

package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Row;
import java.util.List;

/**
 * Rows that belong together and share a plot.
 *
 * @param id the name of its plot's file
 * @param title the heading on the page
 * @param text explains the rows to the reader
 */
public record Section(String id, String title, String text, List<Row> rows, Chart chart) {

    /** How the rows are plotted. */
    public sealed interface Chart {}

    /** A bar for each candidate in each row. */
    public record Bars() implements Chart {}

    /** A line for each candidate, over an x-axis that has one of the {@code values} for each row. */
    public record Lines(String axis, List<Integer> values) implements Chart {}

    /** Like {@link Lines}, but with a logarithmic x-axis, and each value divided by the {@code baseline} candidate's. */
    public record Ratios(String axis, List<Integer> values, String baseline) implements Chart {}

    /** Creates a section that is plotted as bars. */
    public Section(String id, String title, String text, List<Row> rows) {
        this(id, title, text, rows, new Bars());
    }
}

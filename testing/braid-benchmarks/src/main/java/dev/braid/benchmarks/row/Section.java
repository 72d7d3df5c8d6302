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
public record Section(String id, String title, String text, List<Row> rows) {}

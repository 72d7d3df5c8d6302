package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.row.Section;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleBiFunction;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/** Draws a line chart of a section, with one line per candidate and one point per row. */
final class LineChart {

    static final int HEIGHT = 480;

    private static final List<Color> COLORS =
            List.of(new Color(0x1b6ca8), Color.DARK_GRAY, new Color(0xe69f00), new Color(0x009e73), new Color(0xcc4400),
                    new Color(0xcc79a7), Color.GRAY, Color.BLACK, new Color(0x56b4e9));

    private LineChart() {}

    static JFreeChart of(ResultsPage.Part part, Section.Lines lines) {
        return of(part, new NumberAxis(lines.axis()), lines.values(), part.results().getFirst().row().unit(), Result::median);
    }

    static JFreeChart of(ResultsPage.Part part, Section.Ratios ratios) {
        var axis = new LogAxis(ratios.axis());
        axis.setTickUnit(new NumberTickUnit(1));
        axis.setNumberFormatOverride(NumberFormat.getIntegerInstance(Locale.ROOT));
        String unit = "time relative to " + ratios.baseline();
        return of(part, axis, ratios.values(), unit, (result, candidate) -> result.ratio(candidate, ratios.baseline()));
    }

    private static JFreeChart of(
            ResultsPage.Part part, ValueAxis axis, List<Integer> xs, String unit, ToDoubleBiFunction<Result, String> y) {
        var data = new XYSeriesCollection();
        var renderer = new XYLineAndShapeRenderer();
        // Sorted by name, so that a candidate keeps its color when the ranking changes.
        for (String candidate : part.results().getFirst().candidates().stream().sorted().toList()) {
            var series = new XYSeries(candidate);
            for (int row = 0; row < part.results().size(); row++) {
                series.add(xs.get(row).doubleValue(), y.applyAsDouble(part.results().get(row), candidate));
            }
            int index = data.getSeriesCount();
            renderer.setSeriesPaint(index, COLORS.get(index % COLORS.size()));
            renderer.setSeriesStroke(index, candidate.equals(Braid.NAME) ? new BasicStroke(3.5f) : dashed(3f * index + 2));
            data.addSeries(series);
        }
        var plot = new XYPlot(data, axis, new NumberAxis(unit), renderer);
        plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
        plot.setOutlineVisible(false);
        plot.setDomainGridlinePaint(Color.LIGHT_GRAY);
        plot.setRangeGridlinePaint(Color.LIGHT_GRAY);
        // Extends the axis below zero, so that a line at zero stays visible.
        plot.getRangeAxis().setLowerBound(-0.03 * plot.getRangeAxis().getUpperBound());
        var chart = new JFreeChart(part.section().title(), new Font(Font.SANS_SERIF, Font.BOLD, 15), plot, true);
        chart.setBackgroundPaint(Color.WHITE);
        chart.getLegend().setPosition(RectangleEdge.RIGHT);
        return chart;
    }

    /** Dashes of different lengths keep overlapping lines visible. */
    private static BasicStroke dashed(float length) {
        return new BasicStroke(2, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, new float[] {length, length / 2}, 0);
    }
}

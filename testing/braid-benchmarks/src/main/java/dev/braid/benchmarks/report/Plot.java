package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.row.Section;
import java.awt.Color;
import java.awt.Font;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import org.jfree.chart.ChartFactory;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.PlotOrientation;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.data.Range;
import org.jfree.data.category.DefaultCategoryDataset;
import org.jfree.data.general.DatasetUtils;
import org.jfree.svg.SVGGraphics2D;

/** Draws the medians of a section's rows as bars or lines, in an SVG file. */
public final class Plot {

    private static final int WIDTH = 900;
    private static final int BAR = 15;
    private static final int FRAME = 130;
    private static final Color[] COLORS = {
        new Color(0x1b6ca8), new Color(0x5fa8d3), new Color(0xa9d0e6), new Color(0xb5651d), new Color(0xd99a5b), new Color(0xeccfae)
    };

    private Plot() {}

    /** Writes the section's chart, if it has one. Bars get a logarithmic axis if their values are far apart. */
    public static void write(ResultsPage.Part part, Path directory) throws IOException {
        if (part.section().chart().isEmpty()) {
            return;
        }
        Section.Chart chart = part.section().chart().get();
        SVGGraphics2D svg = switch (chart) {
            case Section.Bars _ -> drawBars(part);
            case Section.Lines lines -> draw(LineChart.of(part, lines), LineChart.HEIGHT);
            case Section.Ratios ratios -> draw(LineChart.of(part, ratios), LineChart.HEIGHT);
        };
        Files.writeString(directory.resolve(chart.file()), svg.getSVGElement(chart.id()) + "\n");
    }

    private static SVGGraphics2D drawBars(ResultsPage.Part part) {
        var data = new DefaultCategoryDataset();
        List<String> candidates = part.results().stream()
                .flatMap(result -> result.candidates().stream())
                .distinct()
                .toList();
        for (Result result : part.results()) {
            for (String candidate : candidates) {
                double median = result.median(candidate);
                data.addValue(Double.isNaN(median) ? null : median, result.row().title(), candidate);
            }
        }
        return draw(chart(part, data), FRAME + BAR * candidates.size() * (part.results().size() + 1));
    }

    private static SVGGraphics2D draw(JFreeChart chart, int height) {
        var svg = new SVGGraphics2D(WIDTH, height);
        chart.draw(svg, new Rectangle2D.Double(0, 0, WIDTH, height));
        return svg;
    }

    private static JFreeChart chart(ResultsPage.Part part, DefaultCategoryDataset data) {
        String unit = part.results().getFirst().row().unit();
        JFreeChart chart = ChartFactory.createBarChart(
                part.section().title(), null, unit, data, PlotOrientation.HORIZONTAL, true, false, false);
        chart.setBackgroundPaint(Color.WHITE);
        chart.getTitle().setFont(new Font(Font.SANS_SERIF, Font.BOLD, 15));
        CategoryPlot plot = chart.getCategoryPlot();
        plot.setBackgroundPaint(Color.WHITE);
        plot.setRangeGridlinePaint(Color.LIGHT_GRAY);
        plot.setOutlineVisible(false);
        var bars = (BarRenderer) plot.getRenderer();
        bars.setBarPainter(new StandardBarPainter());
        bars.setShadowVisible(false);
        bars.setItemMargin(0);
        for (int series = 0; series < data.getRowCount(); series++) {
            bars.setSeriesPaint(series, COLORS[series % COLORS.length]);
        }
        if (isWideRange(data)) {
            plot.setRangeAxis(logarithmic(unit, data, bars));
        } else {
            ((NumberAxis) plot.getRangeAxis()).setAutoRangeIncludesZero(true);
        }
        plot.getDomainAxis().setTickLabelFont(new Font(Font.SANS_SERIF, Font.PLAIN, 12));
        plot.getDomainAxis().setTickLabelFont(Braid.NAME, new Font(Font.SANS_SERIF, Font.BOLD, 12));
        return chart;
    }

    private static boolean isWideRange(DefaultCategoryDataset data) {
        Range range = DatasetUtils.findRangeBounds(data);
        return range.getLowerBound() > 0 && range.getUpperBound() / range.getLowerBound() > 8;
    }

    private static LogAxis logarithmic(String unit, DefaultCategoryDataset data, BarRenderer bars) {
        var axis = new LogAxis(unit + " (logarithmic)");
        axis.setNumberFormatOverride(new DecimalFormat("#,##0.###", DecimalFormatSymbols.getInstance(Locale.ROOT)));
        Range range = DatasetUtils.findRangeBounds(data);
        double low = Math.pow(10, Math.floor(Math.log10(range.getLowerBound()) - 0.01));
        axis.setStandardTickUnits(NumberAxis.createIntegerTickUnits()); // integer exponents give ticks at 1, 10, 100, …
        axis.setMinorTickCount(9);
        axis.setMinorTickMarksVisible(true);
        axis.setRange(low, range.getUpperBound() * 1.3);
        bars.setBase(low);
        return axis;
    }
}

package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.row.Claim;
import dev.braid.benchmarks.row.Page;
import dev.braid.benchmarks.row.Section;
import dev.braid.benchmarks.row.Size;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The overview of the results: a table with a line for each {@link Claim}, taken from the result pages. Only the text between two markers
 * is generated, and the rest of the page is left unchanged.
 *
 * @param file the overview page, whose links assume that the result pages are in the same directory
 * @param results the directory of the result pages
 */
public record Summary(Path file, Path results) {

    private static final String BEGIN = "<!-- results: begin; written by testing/braid-benchmarks/bench/side-by-side -->\n";
    private static final String END = "<!-- results: end -->";

    /** Regenerates the table in the overview page. */
    public void write() throws IOException {
        Files.writeString(file, text());
    }

    /** Returns the text of the page, with the table regenerated from the stored results. Claims that have no results yet are omitted. */
    String text() throws IOException {
        String before = Files.readString(file);
        int begin = before.indexOf(BEGIN);
        int end = before.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IOException(file + " lacks the lines\n" + BEGIN + END + "\nbetween which the table belongs");
        }
        var text = new StringBuilder("\n| Workload | Braid | Ratio to the usual choice | Ratio to the best, if different |\n");
        text.append("|---|---|---|---|\n");
        for (Page page : measuredPages()) {
            for (Section section : page.sections(Size.FULL)) {
                for (Row row : section.rows()) {
                    for (Claim claim : Claim.of(row)) {
                        text.append(line(claim, page.file() + "#" + anchor(section), row.unit(), page(page).table(row)));
                    }
                }
            }
        }
        text.append('\n');
        return before.substring(0, begin) + BEGIN + text + before.substring(end);
    }

    private List<Page> measuredPages() {
        return Arrays.stream(Page.values()).filter(page -> Files.exists(page(page).file())).toList();
    }

    private static String line(Claim claim, String link, String unit, List<ResultsPage.Line> table) {
        if (table.isEmpty()) {
            return "";
        }
        ResultsPage.Line braid = lineOf(table, Braid.NAME);
        ResultsPage.Line usual = lineOf(table, claim.usualPeer());
        // Ratios are taken per round, so the peer with the lowest median does not always have the highest ratio.
        ResultsPage.Line best = table.stream()
                .filter(line -> Claim.isPeer(line.candidate()))
                .max(Comparator.comparingDouble(ResultsPage.Line::ratio))
                .orElseThrow();
        return "| [%s](%s) | %s %s | %s | %s |%n".formatted(
                claim.work(), link, braid.median(), unit, comparison(usual), best.equals(usual) ? "" : comparison(best));
    }

    private static ResultsPage.Line lineOf(List<ResultsPage.Line> table, String candidate) {
        return table.stream().filter(line -> candidate.equals(line.candidate())).findFirst().orElseThrow();
    }

    private static String comparison(ResultsPage.Line peer) {
        String ratio = BigDecimal.valueOf(peer.ratio()).round(new MathContext(2)).toPlainString();
        return "**%s%s** %s".formatted(ratio, peer.tie() ? Ratios.TIE : "", peer.candidate());
    }

    private ResultsPage page(Page page) {
        return new ResultsPage(results.resolve(page.file()));
    }

    /** Returns the anchor that GitHub gives to the section's heading. */
    private static String anchor(Section section) {
        return section.title().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
    }
}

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The table in the docs: a line for each {@link Claim}, taken from the pages of results. It stands between two markers; the text around them
 * is written by hand and stays.
 *
 * @param file the page in the docs
 * @param results the folder of the pages of results
 */
public record Summary(Path file, Path results) {

    private static final String BEGIN = "<!-- results: begin; written by testing/braid-benchmarks/bench/side-by-side -->\n";
    private static final String END = "<!-- results: end -->";

    /** Writes the table in place of the old one. */
    public void write() throws IOException {
        Files.writeString(file, text());
    }

    /** Returns the page with the table as the results say. Claims that have no results yet are left out. */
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
                        text.append(line(claim, link(page) + "#" + anchor(section), row.unit(), page(page).table(row)));
                    }
                }
            }
        }
        text.append('\n').append(machines()).append('\n');
        return before.substring(0, begin) + BEGIN + text + before.substring(end);
    }

    private List<Page> measuredPages() {
        return Arrays.stream(Page.values()).filter(page -> Files.exists(page(page).file())).toList();
    }

    private static String line(Claim claim, String link, String unit, List<ResultsPage.Line> table) {
        if (table.isEmpty()) {
            return "";
        }
        ResultsPage.Line braid = first(table, Braid.NAME::equals);
        ResultsPage.Line best = first(table, Claim::isPeer);
        ResultsPage.Line usual = first(table, claim.usualPeer()::equals);
        return "| [%s](%s) | %s %s | %s | %s |%n".formatted(
                claim.work(), link, braid.median(), unit, comparison(usual), best.equals(usual) ? "" : comparison(best));
    }

    private static ResultsPage.Line first(List<ResultsPage.Line> table, Predicate<String> candidate) {
        return table.stream().filter(line -> candidate.test(line.candidate())).findFirst().orElseThrow();
    }

    private static String comparison(ResultsPage.Line peer) {
        return "**%s** %s".formatted(new BigDecimal(peer.ratio()).round(new MathContext(2)).toPlainString(), peer.candidate());
    }

    /** Returns a line for each run, with links to its pages of results. */
    private String machines() throws IOException {
        Map<String, String> pagesOf = new LinkedHashMap<>();
        for (Page page : measuredPages()) {
            pagesOf.merge(page(page).machine(), "[%s](%s)".formatted(page.id(), link(page)), (some, more) -> some + ", " + more);
        }
        var text = new StringBuilder();
        pagesOf.forEach((machine, pages) -> text.append("- %s: %s%n".formatted(pages, machine)));
        return text.toString();
    }

    private ResultsPage page(Page page) {
        return new ResultsPage(results.resolve(page.file()));
    }

    private static String link(Page page) {
        return "../testing/braid-benchmarks/results/" + page.file();
    }

    /** Returns the anchor that GitHub gives to the section's heading. */
    private static String anchor(Section section) {
        return section.title().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
    }
}

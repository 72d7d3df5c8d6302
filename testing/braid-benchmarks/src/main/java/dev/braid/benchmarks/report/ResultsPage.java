package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.row.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A page of results: the machine, the missed targets, and a plot and tables for each section. */
public record ResultsPage(Path file) {

    /** The first line of the results begins with their date. */
    private static final Pattern MACHINE = Pattern.compile("^\\d{4}-\\d\\d-\\d\\d\\. .*$", Pattern.MULTILINE);

    /** A section and its results. */
    public record Part(Section section, List<Result> results) {}

    /** A candidate's line in a table; its figures are as they stand there. */
    record Line(String candidate, String median, double ratio, String target) {}

    /** Writes the page anew. */
    public void write(String title, Machine machine, int rounds, List<Part> parts) throws IOException {
        var text = new StringBuilder();
        text.append("# Results: %s%n%n".formatted(title));
        text.append("`testing/braid-benchmarks/bench/side-by-side` writes this page. [Benchmarks](../../../docs/benchmarks.md) says how it measures.\n\n");
        text.append("%s. %s. %s. %s. Medians of %d rounds.%n%n".formatted(
                machine.date(), machine.hardware(), machine.system(), String.join(", ", machine.versions()), rounds));
        appendMissed(text, parts);
        parts.forEach(part -> appendSection(text, part));
        Files.writeString(file, text.toString().stripTrailing() + "\n");
    }

    /** Names the missed targets; their figures stand in the sections. */
    private static void appendMissed(StringBuilder text, List<Part> parts) {
        String rows = parts.stream()
                .filter(part -> !missed(part).isEmpty())
                .map(part -> "| %s | %s |%n".formatted(part.section().title(), missed(part)))
                .collect(Collectors.joining());
        if (!rows.isEmpty()) {
            text.append("| section | missed targets stand beside |%n|---|---|%n%s%n".formatted(rows));
        }
    }

    private static String missed(Part part) {
        return part.results().stream()
                .flatMap(result -> result.verdicts().stream())
                .filter(verdict -> !verdict.isMet())
                .map(verdict -> verdict.target().candidate())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static void appendSection(StringBuilder text, Part part) {
        text.append("## %s%n%n%s%n%n".formatted(part.section().title(), part.section().text()));
        text.append("![%s](%s.svg)%n%n".formatted(part.section().title(), part.section().id()));
        for (Result result : part.results()) {
            boolean hasRatios = result.candidates().contains(Braid.NAME);
            text.append(header(result.row())).append(hasRatios ? " middle half | Braid / this |" : " middle half |").append(" target |\n");
            text.append("|---".repeat(hasRatios ? 5 : 4)).append("|\n");
            for (String candidate : result.candidates()) {
                String name = candidate.equals(Braid.NAME) ? "**" + candidate + "**" : candidate;
                text.append("| %s | %s | %s … %s | %s%s |%n".formatted(
                        name,
                        Numbers.value(result.median(candidate)),
                        Numbers.value(result.quartile(candidate, 1)),
                        Numbers.value(result.quartile(candidate, 3)),
                        hasRatios ? Numbers.ratio(result.ratio(Braid.NAME, candidate)) + " | " : "",
                        targets(result, candidate)));
            }
            text.append('\n');
        }
    }

    /** Returns the beginning of a table's first line, by which {@link #table} finds it. */
    private static String header(Row row) {
        return "| %s | %s |".formatted(row.title(), row.unit());
    }

    /** Returns the verdicts on the targets that stand beside a candidate. */
    private static String targets(Result result, String candidate) {
        return result.verdicts().stream()
                .filter(verdict -> verdict.target().candidate().equals(candidate))
                .map(Numbers::verdict)
                .collect(Collectors.joining("; "));
    }

    /** Returns the machine, its software and the date of the results. */
    String machine() throws IOException {
        return MACHINE.matcher(Files.readString(file)).results().findFirst().orElseThrow().group();
    }

    /** Returns the table of {@code row}, the fastest first; empty if the row has not been measured yet. */
    List<Line> table(Row row) throws IOException {
        return Files.readAllLines(file).stream()
                .dropWhile(line -> !line.startsWith(header(row)))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split(" *\\| *", -1)) // the first cell is number 1
                .map(cells -> new Line(cells[1].replace("*", ""), cells[2], Double.parseDouble(cells[4]), cells[5]))
                .toList();
    }
}

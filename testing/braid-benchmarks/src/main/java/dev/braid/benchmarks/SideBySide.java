package dev.braid.benchmarks;

import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Sample;
import dev.braid.benchmarks.report.Machine;
import dev.braid.benchmarks.report.Plot;
import dev.braid.benchmarks.report.ResultsPage;
import dev.braid.benchmarks.report.Summary;
import dev.braid.benchmarks.report.TextTable;
import dev.braid.benchmarks.row.Page;
import dev.braid.benchmarks.row.Section;
import dev.braid.benchmarks.row.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.commons.cli.help.HelpFormatter;

/** The command that runs Braid and its peers side by side, prints medians and ratios, and writes the results to files. */
public final class SideBySide {

    private static final String WARMUPS_OPTION = "warm-ups";

    private static final Plan QUICK = new Plan(1, 0, 1);

    private static final Options OPTIONS = new Options()
            .addOption(null, "quick", false, "little work and one round, as a test; writes no files")
            .addOption(number("processes", "how many processes measure each row, one after the other"))
            .addOption(number("rounds", "measured rounds in each process"))
            .addOption(number(WARMUPS_OPTION, "rounds in each process before the measured ones"))
            .addOption(Option.builder()
                    .longOpt("page")
                    .hasArg()
                    .argName("PAGE")
                    .desc("only the rows of one page of results: " + Page.ids())
                    .get())
            .addOption(null, "summary", false, "measure nothing; regenerate the table in results/README.md from the stored results")
            .addOption(null, "list", false, "print all rows")
            .addOption("h", "help", false, "print this help");

    private final Size size;
    private final Plan plan;
    private final List<Section> sections;
    private final Map<String, List<Sample>> samples = new HashMap<>();

    private SideBySide(Size size, Plan plan, List<Section> sections) {
        this.size = size;
        this.plan = plan;
        this.sections = sections;
    }

    private static Option number(String name, String description) {
        return Option.builder().longOpt(name).hasArg().argName("N").converter(Integer::valueOf).desc(description).get();
    }

    /** Runs the command. See {@code --help} for the arguments. */
    public static void main(String[] args) throws Exception {
        Locale.setDefault(Locale.ROOT); // titles and candidate names contain formatted numbers, and appear in the published results
        try {
            CommandLine line = new DefaultParser().parse(OPTIONS, args);
            if (line.hasOption("help")) {
                HelpFormatter.builder().setShowSince(false).get().printHelp(
                        "side-by-side [options] [ROW…]", "Measures Braid and its peers in the given rows, or in all.", OPTIONS,
                        "By default, each page uses its own number of processes and rounds.", false);
            } else if (line.hasOption("list")) {
                rows(pages(line), Size.FULL).forEach(row -> System.out.printf("%-24s %s%n", row.id(), row.title()));
            } else if (line.hasOption("summary")) {
                summary(home()).write();
            } else {
                run(line);
            }
        } catch (ParseException | IllegalArgumentException e) {
            System.err.println("side-by-side: " + e.getMessage());
            System.exit(2);
        }
    }

    private static void run(CommandLine line) throws Exception {
        Size size = line.hasOption("quick") ? Size.QUICK : Size.FULL;
        List<Page> pages = pages(line);
        Map<Page, Plan> plans = new EnumMap<>(Page.class);
        for (Page page : pages) {
            plans.put(page, plan(line, size == Size.QUICK ? QUICK : page.plan()));
        }
        List<String> ids = checkIds(line.getArgList(), rows(pages, size).map(Row::id).toList());
        Path home = home();
        Optional<GoProgram.Binary> go = GoProgram.build(home.resolve("src/main/go"), home.resolve("target"));
        Machine machine = Machine.here(go.map(GoProgram.Binary::version));
        // A results page must come from one complete run, so quick and partial runs do not write the page.
        boolean writesResults = !line.hasOption("quick") && ids.isEmpty();
        boolean complete = true;
        for (Map.Entry<Page, Plan> entry : plans.entrySet()) {
            Page page = entry.getKey();
            Plan plan = entry.getValue();
            var command = new SideBySide(size, plan, select(page.sections(size), ids));
            boolean measured = command.measure(go.map(GoProgram.Binary::program));
            List<ResultsPage.Part> parts = command.print();
            if (!measured) {
                System.err.println("side-by-side: some rows could not be measured (see above), so the results of this page are unchanged");
                complete = false;
            } else if (writesResults) {
                write(page, results(home), machine, plan, parts);
            }
        }
        if (writesResults) {
            summary(home).write();
        }
        if (!complete) {
            System.exit(1);
        }
    }

    private static Plan plan(CommandLine line, Plan defaults) throws ParseException {
        return new Plan(
                atLeast(1, line, "processes", defaults.processes()),
                atLeast(0, line, WARMUPS_OPTION, defaults.warmUps()),
                atLeast(1, line, "rounds", defaults.rounds()));
    }

    private static Path home() {
        return Path.of(System.getProperty(RowProcess.HOME, "testing/braid-benchmarks"));
    }

    private static Path results(Path home) {
        return home.resolve("results");
    }

    private static Summary summary(Path home) {
        return new Summary(results(home).resolve("README.md"), results(home));
    }

    private static void write(Page page, Path results, Machine machine, Plan plan, List<ResultsPage.Part> parts) throws IOException {
        Files.createDirectories(results);
        for (ResultsPage.Part part : parts) {
            Plot.write(part, results);
        }
        Path file = results.resolve(page.file());
        new ResultsPage(file).write(page.id(), machine, plan, parts);
        System.out.println("written: " + file);
    }

    private static List<Page> pages(CommandLine line) {
        return line.hasOption("page") ? List.of(Page.withId(line.getOptionValue("page"))) : List.of(Page.values());
    }

    private static int atLeast(int min, CommandLine line, String option, int defaultValue) throws ParseException {
        Integer value = line.getParsedOptionValue(option, defaultValue);
        if (value < min) {
            throw new ParseException("--" + option + " " + value + ": must be at least " + min);
        }
        return value;
    }

    private static Stream<Row> rows(List<Page> pages, Size size) {
        return pages.stream().flatMap(page -> page.sections(size).stream()).flatMap(section -> section.rows().stream());
    }

    private static List<String> checkIds(List<String> ids, List<String> known) {
        for (String id : ids) {
            if (!known.contains(id)) {
                throw new IllegalArgumentException("no row is called " + id + "; the rows are " + String.join(", ", known));
            }
        }
        return ids;
    }

    /** Filters the sections down to the rows with the given IDs. Returns all sections if no IDs are given. */
    private static List<Section> select(List<Section> all, List<String> ids) {
        if (ids.isEmpty()) {
            return all;
        }
        return all.stream()
                .map(section -> new Section(
                        section.title(),
                        section.text(),
                        section.rows().stream().filter(row -> ids.contains(row.id())).toList()))
                .filter(section -> !section.rows().isEmpty())
                .toList();
    }

    /**
     * Measures the rows in several passes, with a new process for each row and pass, so that each row's samples are spread over the whole
     * run.
     *
     * @return false if a row could not be measured
     */
    private boolean measure(Optional<Path> go) throws InterruptedException {
        List<Row> rows = sections.stream().flatMap(section -> section.rows().stream()).toList();
        boolean complete = true;
        for (int process = 0; process < plan.processes(); process++) {
            for (Row row : rows) {
                System.err.printf("process %d of %d: %s%n", process + 1, plan.processes(), row.title());
                List<Sample> rowSamples = samples.computeIfAbsent(row.id(), _ -> new ArrayList<>());
                try {
                    RowProcess.run(row, size, plan, process * plan.rounds(), go, rowSamples::add);
                } catch (IOException e) {
                    System.err.println("side-by-side: " + e.getMessage());
                    complete = false;
                }
            }
        }
        return complete;
    }

    private List<ResultsPage.Part> print() {
        List<ResultsPage.Part> parts = new ArrayList<>();
        for (Section section : sections) {
            List<Result> results = section.rows().stream()
                    .map(row -> new Result(row, samples.getOrDefault(row.id(), List.of())))
                    .toList();
            for (Result result : results) {
                System.out.println(TextTable.of(result, plan));
            }
            parts.add(new ResultsPage.Part(section, results));
        }
        return parts;
    }
}

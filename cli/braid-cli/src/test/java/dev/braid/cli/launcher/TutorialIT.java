package dev.braid.cli.launcher;

import static java.util.Objects.requireNonNull;
import static java.util.function.Function.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.FanOut;
import dev.braid.cli.launcher.Difference.Check;
import dev.braid.cli.launcher.Tutorial.Example;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples in the GNU parallel tutorial with both GNU parallel and {@code braid run}, and compares their output, their files and
 * whether they succeed. {@code tutorial-differences.txt} lists the examples that differ or cannot be tested.
 */
@Tag("slow")
class TutorialIT {

    private static final Path PAGE = Shell.launcher().resolveSibling("cli").resolve("braid-cli/results/compatibility.md");

    /** The version that {@code tutorial-differences.txt} was written for. */
    private static final String VERSION = "GNU parallel 20221122";

    /** Wrappers that shadow programs on the PATH. Both tools use the {@code all} directory, and only Braid uses {@code braid}. */
    private static final Map<String, String> PROGRAMS = Map.of(
            // Shortens each sleep to a hundredth of its duration.
            "all/sleep", "case $1 in *.*) exec /bin/sleep 0.0${1%.*}${1#*.};; *) exec /bin/sleep 0.0$1;; esac",
            "braid/parallel", "braid run \"$@\"; status=$?; [ $status != 2 ] || : > ~/refused; exit $status",
            "braid/sem", "exec parallel --semaphore \"$@\"");

    /** Matches examples that could connect to other machines or databases. */
    private static final Pattern UNSAFE = Pattern.compile("ssh|-S |SERVER|sql|http|ftp|mail|wget|curl");

    /** Matches the options that make GNU parallel print outputs in input order. */
    private static final Pattern ORDERED = Pattern.compile(" -k|--keep-order");

    @TempDir
    private static Path directory = Path.of("");

    /** The effects of an example that are compared between the two tools. */
    private record Outcome(boolean isRefused, boolean isSuccess, String output, Map<String, String> files) {}

    private record Run(Outcome outcome, String errors) {}

    @BeforeAll
    static void prepare() throws Exception {
        String installed = new Shell(directory).run("parallel --version").out().lines().findFirst().orElse("no GNU parallel");
        assumeTrue(installed.equals(VERSION), "tutorial-differences.txt describes " + VERSION + ", but this machine has " + installed);
        assumeTrue(Files.exists(Tutorial.PAGE), "GNU parallel's tutorial is not installed: " + Tutorial.PAGE);
        for (var program : PROGRAMS.entrySet()) {
            Path file = directory.resolve(program.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, "#!/bin/bash\n" + program.getValue() + "\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        Shell shell = new Shell(Files.createDirectory(directory.resolve("prepared")));
        for (String preparation : Tutorial.read().preparations()) {
            assertThat(shell.run(Map.of("HOME", directory.toString()), preparation).status()).as(preparation).isZero();
        }
    }

    static Stream<Example> equalExamples() throws Exception {
        Map<String, Difference> differences = differences();
        return Tutorial.read().examples().stream().filter(example -> !differences.containsKey(example.key()));
    }

    static Stream<Example> differentExamples() throws Exception {
        return examples(Check.DIFFERENT);
    }

    static Stream<Example> refusedExamples() throws Exception {
        return examples(Check.REFUSED);
    }

    private static Stream<Example> examples(Check check) throws Exception {
        Map<String, Difference> differences = differences();
        return Tutorial.read().examples().stream()
                .filter(example -> differences.containsKey(example.key()) && differences.get(example.key()).check == check);
    }

    /** Reads {@code tutorial-differences.txt} into a map from example key to the reason for the difference. */
    private static Map<String, Difference> differences() throws IOException, URISyntaxException {
        Path list = Path.of(requireNonNull(TutorialIT.class.getResource("tutorial-differences.txt")).toURI());
        return Files.readAllLines(list).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 4))
                .collect(Collectors.toMap(words -> words[0] + " " + words[1], words -> Difference.valueOf(words[2])));
    }

    @Test
    void every_listed_difference_refers_to_an_existing_example() throws Exception {
        assertThat(Tutorial.read().examples()).extracting(Example::key).containsAll(differences().keySet());
    }

    @Test
    void the_example_counts_on_the_result_page_are_correct() throws Exception {
        Map<Difference, Long> listed = differences().values().stream().collect(Collectors.groupingBy(identity(), Collectors.counting()));
        int all = Tutorial.read().examples().size();
        String rows = Stream.of(Difference.values())
                .filter(listed::containsKey)
                .map(difference -> "\n| " + listed.get(difference) + " | " + difference.description + " |")
                .collect(Collectors.joining("", "| " + (all - differences().size()) + " | behave the same |", "\n"));

        String page = Files.readString(PAGE);

        assertThat(page.contains(all + " examples")).as("%s says that there are %s examples", PAGE, all).isTrue();
        assertThat(page.contains(rows)).as("%s has these rows:\n%s", PAGE, rows).isTrue();
    }

    @ParameterizedTest
    @MethodSource("equalExamples")
    void braid_behaves_like_GNU_parallel(Example example) throws Exception {
        List<Run> runs = runBoth(example);

        assertThat(runs.getLast().outcome())
                .as("%s is not in the list\n%s\n%s", example.key(), example.script(), runs.getLast().errors())
                .isEqualTo(runs.getFirst().outcome());
    }

    @ParameterizedTest
    @MethodSource("differentExamples")
    void examples_listed_as_different_still_differ(Example example) throws Exception {
        List<Run> runs = runBoth(example);

        assertThat(runs.getLast().outcome()).as("%s is listed as different, but behaves the same\n%s", example.key(), example.script())
                .isNotEqualTo(runs.getFirst().outcome());
    }

    @ParameterizedTest
    @MethodSource("refusedExamples")
    void examples_listed_as_refused_are_still_refused(Example example) throws Exception {
        Run braid = run(example, "braid");

        assertThat(braid.outcome().isRefused()).as("%s is in the list as refused\n%s", example.key(), example.script()).isTrue();
        assertThat(braid.errors()).as("the error for %s suggests an alternative", example.key()).doesNotContain("unknown option;");
    }

    /** Runs an example with both tools, and returns the GNU parallel result followed by the Braid result. */
    private static List<Run> runBoth(Example example) throws Exception {
        return FanOut.unlimited().map(List.of("parallel", "braid"), tool -> run(example, tool));
    }

    private static Run run(Example example, String tool) throws IOException, InterruptedException {
        assertThat(example.script()).as("%s must be in the list as never run", example.key()).doesNotContainPattern(UNSAFE);
        Path home = Files.createDirectories(directory.resolve(example.number() + "-" + tool));
        Path work = Files.createDirectory(home.resolve("work"));
        Files.createDirectory(work.resolve("tmp"));
        for (Path file : list(directory.resolve("prepared"))) {
            Files.createLink(work.resolve(file.getFileName()), file);
        }
        Files.writeString(home.resolve("example"), example.script().replaceAll("(/var)?/tmp\\b", "tmp"));

        Result result = new Shell(work).run(Map.of("HOME", home.toString(), "TMPDIR", home.toString(), "PARALLEL_SHELL", "/bin/bash"),
                "PATH=" + directory.resolve(tool) + ":" + directory.resolve("all")
                + ":$PATH; exec timeout -s KILL 300 bash ~/example < /dev/null");

        String output = result.out().replace(work.toString(), ".");
        if (!ORDERED.matcher(example.script()).find()) {
            output = output.lines().sorted().collect(Collectors.joining("\n"));
        }
        return new Run(new Outcome(Files.exists(home.resolve("refused")), result.status() == 0, output, files(work)), result.err());
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** Maps each file's relative path to its Latin-1 content. The prepared input files map to an empty string. */
    private static Map<String, String> files(Path work) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(work)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                Path prepared = directory.resolve("prepared").resolve(path.getFileName());
                boolean isNew = !Files.exists(prepared) || !Files.isSameFile(path, prepared);
                files.put(work.relativize(path).toString(), isNew ? Files.readString(path, StandardCharsets.ISO_8859_1) : "");
            }
        }
        return files;
    }
}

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
 * Goes through GNU parallel's tutorial, with GNU parallel and with {@code braid run} in its place, and compares output, success and files.
 * {@code tutorial-differences.txt} lists the examples that differ or cannot run here.
 */
@Tag("slow")
class TutorialIT {

    private static final Path PAGE = Shell.launcher().resolveSibling("docs").resolve("migrating/xargs-and-gnu-parallel.md");

    /** The version whose tutorial the list describes. */
    private static final String VERSION = "GNU parallel 20221122";

    /** Programs that are found before those of the system: for all examples, and for those that run with Braid. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "all/sleep", "case $1 in *.*) exec /bin/sleep 0.0${1%.*}${1#*.};; *) exec /bin/sleep 0.0$1;; esac", // a hundredth of the time
            "braid/parallel", "braid run \"$@\"; status=$?; [ $status != 2 ] || : > ~/refused; exit $status",
            "braid/sem", "exec parallel --semaphore \"$@\"");

    /** Examples that could reach other machines or databases. */
    private static final Pattern UNSAFE = Pattern.compile("ssh|-S |SERVER|sql|http|ftp|mail|wget|curl");

    /** Options with which GNU parallel prints outputs in the order of the lines. */
    private static final Pattern ORDERED = Pattern.compile(" -k|--keep-order");

    @TempDir
    private static Path folder = Path.of("");

    /** What is compared of an example. */
    private record Outcome(boolean isRefused, boolean isSuccess, String output, Map<String, String> files) {}

    private record Run(Outcome outcome, String errors) {}

    @BeforeAll
    static void prepare() throws Exception {
        String installed = new Shell(folder).run("parallel --version").out().lines().findFirst().orElse("no GNU parallel");
        assumeTrue(installed.equals(VERSION), "tutorial-differences.txt describes " + VERSION + ", but this machine has " + installed);
        assumeTrue(Files.exists(Tutorial.PAGE), "GNU parallel's tutorial is not installed: " + Tutorial.PAGE);
        for (var program : PROGRAMS.entrySet()) {
            Path file = folder.resolve(program.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, "#!/bin/bash\n" + program.getValue() + "\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        Shell shell = new Shell(Files.createDirectory(folder.resolve("prepared")));
        for (String preparation : Tutorial.read().preparations()) {
            assertThat(shell.run(Map.of("HOME", folder.toString()), preparation).status()).as(preparation).isZero();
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

    /** Returns the list: by the key of each example, why it differs. */
    private static Map<String, Difference> differences() throws IOException, URISyntaxException {
        Path list = Path.of(requireNonNull(TutorialIT.class.getResource("tutorial-differences.txt")).toURI());
        return Files.readAllLines(list).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 4))
                .collect(Collectors.toMap(words -> words[0] + " " + words[1], words -> Difference.valueOf(words[2])));
    }

    @Test
    void the_list_names_examples_of_the_tutorial() throws Exception {
        assertThat(Tutorial.read().examples()).extracting(Example::key).containsAll(differences().keySet());
    }

    @Test
    void the_page_counts_the_examples() throws Exception {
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
    void braid_does_the_same(Example example) throws Exception {
        List<Run> runs = runBoth(example);

        assertThat(runs.getLast().outcome())
                .as("%s is not in the list\n%s\n%s", example.key(), example.script(), runs.getLast().errors())
                .isEqualTo(runs.getFirst().outcome());
    }

    @ParameterizedTest
    @MethodSource("differentExamples")
    void listed_examples_differ(Example example) throws Exception {
        List<Run> runs = runBoth(example);

        assertThat(runs.getLast().outcome()).as("%s is in the list, but does the same\n%s", example.key(), example.script()).isNotEqualTo(runs.getFirst().outcome());
    }

    @ParameterizedTest
    @MethodSource("refusedExamples")
    void listed_options_are_refused(Example example) throws Exception {
        Run braid = run(example, "braid");

        assertThat(braid.outcome().isRefused()).as("%s is in the list as refused\n%s", example.key(), example.script()).isTrue();
        assertThat(braid.errors()).as("another way instead of %s", example.key()).doesNotContain("unknown option;");
    }

    /** Runs an example with GNU parallel and with Braid, in this order of the results. */
    private static List<Run> runBoth(Example example) throws Exception {
        return FanOut.unlimited().map(List.of("parallel", "braid"), tool -> run(example, tool));
    }

    private static Run run(Example example, String tool) throws IOException, InterruptedException {
        assertThat(example.script()).as("%s must be in the list as never run", example.key()).doesNotContainPattern(UNSAFE);
        Path home = Files.createDirectories(folder.resolve(example.number() + "-" + tool));
        Path work = Files.createDirectory(home.resolve("work"));
        Files.createDirectory(work.resolve("tmp"));
        for (Path file : list(folder.resolve("prepared"))) {
            Files.createLink(work.resolve(file.getFileName()), file);
        }
        Files.writeString(home.resolve("example"), example.script().replaceAll("(/var)?/tmp\\b", "tmp"));

        Result result = new Shell(work).run(Map.of("HOME", home.toString(), "TMPDIR", home.toString(), "PARALLEL_SHELL", "/bin/bash"),
                "PATH=" + folder.resolve(tool) + ":" + folder.resolve("all") + ":$PATH; exec timeout -s KILL 300 bash ~/example < /dev/null");

        String output = result.out().replace(work.toString(), ".");
        if (!ORDERED.matcher(example.script()).find()) {
            output = output.lines().sorted().collect(Collectors.joining("\n"));
        }
        return new Run(new Outcome(Files.exists(home.resolve("refused")), result.status() == 0, output, files(work)), result.err());
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    /** Returns the contents by name, one character per byte; nothing for files that were there before. */
    private static Map<String, String> files(Path work) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(work)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                Path prepared = folder.resolve("prepared").resolve(path.getFileName());
                boolean isNew = !Files.exists(prepared) || !Files.isSameFile(path, prepared);
                files.put(work.relativize(path).toString(), isNew ? Files.readString(path, StandardCharsets.ISO_8859_1) : "");
            }
        }
        return files;
    }
}

package dev.braid.cli.launcher;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs each example in {@code docs/migrating/xargs-and-gnu-parallel.md} and in the resource {@code command-lines.md} with Braid and with
 * the original tool, in separate directories.
 */
@Tag("slow")
class CompatibilityIT {

    private static final Path PAGE = Shell.launcher().resolveSibling("docs").resolve("migrating/xargs-and-gnu-parallel.md");

    /** Matches a line in an indented code block. These commands work with Braid once the tool's name is replaced. */
    private static final Pattern DROP_IN = Pattern.compile("^ {4}(\\S.*)$", Pattern.MULTILINE);

    /** Matches a table row that contains an original command and its Braid equivalent. */
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\| `([^`]+)` \\|");

    /** The header of the table of commands that Braid rejects in their original form. */
    private static final String REFUSED = "| Unsupported | Alternative |";

    private static final Pattern ORIGINAL = Pattern.compile("\\b(xargs|parallel)\\b");

    private static final Map<String, String> FILES = Map.ofEntries(
            Map.entry("app.log", "one error\n"),
            Map.entry("old app.log", "some\nmore\nlines\n"),
            Map.entry("holiday.jpg", "sun"),
            Map.entry("two cats.jpg", "miaow"),
            Map.entry("raw/sea.jpg", "blue"),
            Map.entry("files.txt", "app.log\nholiday.jpg\n"),
            Map.entry("some-missing.txt", "app.log\nmissing.log\nholiday.jpg\n"),
            Map.entry("from-windows.txt", "app.log\r\nold app.log\r\n"),
            Map.entry("pairs.txt", "app.log app.copy\nholiday.jpg  holiday.copy\n"),
            Map.entry("by-two.txt", "app.log\napp.copy\nholiday.jpg\nholiday.copy\n"),
            Map.entry("words.txt", "a b  c\nd\n"),
            Map.entry("row.csv", "a,b c,d"),
            Map.entry("sizes.csv", "holiday.jpg, 50%\ntwo cats.jpg, 10%\n"),
            Map.entry("quoted.csv", "\"Sagt \"\"ja\"\"\";\"2\"\n\"Müller; Söhne\";\"1,5\"\n"),
            Map.entry("bash-commands.txt", "echo f{1..3}\n[[ -e app.log ]] && wc -c app.log &> size.txt\n"),
            Map.entry("table.csv", "file,width\nholiday.jpg,50\ntwo cats.jpg,10\n"),
            Map.entry("urls.txt", "https://a.invalid/1\nhttps://a.invalid/2?x=y&z\n"),
            Map.entry("hosts.txt", "alpha\nbeta\n"),
            Map.entry("logins.csv", "host,user\nalpha,ann\nbeta,bob\n"),
            Map.entry("commands.txt", "wc -c < app.log\necho two words | wc -w\n"),
            Map.entry("jobs.txt", """
                    Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand
                    1\t:\t1797757041.039\t     0.021\t0\t0\t0\t0\tgzip app.log
                    2\t:\t1797757041.080\t     0.034\t0\t0\t1\t0\tgzip 'old app.log'
                    """));

    /** Stubs for programs with external side effects. They only output their arguments. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "convert", "for last; do :; done; echo \"convert $*\" > \"$last\"",
            "curl", "echo \"curl $*\"",
            "ssh", "echo \"ssh $*\"");

    /** A command line and its Braid equivalent. */
    record Row(String original, String braid, boolean isRefused) {

        /** Returns whether the original command prints outputs in input order. */
        boolean isOrdered() {
            return original.contains("xargs") ? !original.contains("-P") && !original.contains("--max-procs") : original.contains("-k ");
        }

        @Override
        public String toString() {
            return original;
        }
    }

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void setUp() throws IOException {
        for (var program : PROGRAMS.entrySet()) {
            Path file = Files.createDirectories(directory.resolve("bin")).resolve(program.getKey());
            Files.writeString(file, "#!/bin/sh\n" + program.getValue() + "\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
    }

    static Stream<Row> rows() throws IOException, URISyntaxException {
        Path corpus = Path.of(requireNonNull(CompatibilityIT.class.getResource("command-lines.md")).toURI());
        return Stream.concat(readRows(PAGE), readRows(corpus));
    }

    private static Stream<Row> readRows(Path file) throws IOException {
        String page = Files.readString(file);
        int refused = page.indexOf(REFUSED);
        List<Row> dropIns = DROP_IN.matcher(page).results().map(line -> new Row(line.group(1), withBraid(line.group(1)), false)).toList();
        assertThat(dropIns).as("the code blocks of %s", file).isNotEmpty();
        Stream<Row> translations = ROW.matcher(page).results()
                .map(row -> new Row(code(row.group(1)), code(row.group(2)), row.start() > refused));
        return Stream.concat(dropIns.stream(), translations);
    }

    private static String withBraid(String commandLine) {
        return ORIGINAL.matcher(commandLine).replaceFirst("braid run");
    }

    /** Unescapes the pipe characters in a Markdown table cell. */
    private static String code(String cell) {
        return cell.replace("\\|", "|");
    }

    static Stream<Row> refusedRows() throws IOException, URISyntaxException {
        return rows().filter(Row::isRefused);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void braid_behaves_like_the_original_tool(Row row) throws Exception {
        requireOriginal(row.original());
        Path there = copy("there");
        Path here = copy("here");

        Result original = run(row.original(), there);
        Result braid = run(row.braid(), here);

        assertThat(lines(braid, row.isOrdered())).as(row.braid() + "\n" + braid.err()).isEqualTo(lines(original, row.isOrdered()));
        assertThat(braid.status() == 0).as(row.braid() + "\n" + braid.err()).isEqualTo(original.status() == 0);
        assertThat(files(here)).as(row.braid()).isEqualTo(files(there));
    }

    @ParameterizedTest
    @ValueSource(strings = {"< bash-commands.txt", "::: 'greet you' 'echo reads_{1,2}.fq' 'echo -e a' 'source ./commands.txt; true'"})
    void commands_that_need_bash_run_without_a_shell_option(String input) throws Exception {
        String setup = "greet() { echo hi $1; }; export -f greet; ";

        braid_behaves_like_the_original_tool(new Row(setup + "parallel -k " + input, setup + "PARALLEL_SHELL= braid run " + input, false));
    }

    @ParameterizedTest
    @MethodSource("refusedRows")
    void braid_rejects_an_unsupported_command_and_suggests_an_alternative(Row row) throws Exception {
        Path here = copy("here");
        Map<String, String> before = files(here);

        Result result = run(withBraid(row.original()), here);

        assertThat(result.status()).as(result.err()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("braid run: ").containsPattern("\\buse ").hasLineCount(1);
        assertThat(files(here)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            find . -name '*.log' -print0 | xargs -0 tar czf all.tgz           → -X -j 1
            xargs sort -o words.txt < files.txt                               → -X -j 1
            printf '\\nx\\n' | parallel --link mv :::: files.txt -            → fill it in
            printf 'app.log\\n\\nraw\\n' | parallel -N2 mv {1} {2}            → fill in the empty line
            """)
    void braid_stops_instead_of_losing_files(String original, String advice) throws Exception {
        Path here = copy("here");
        Map<String, String> before = files(here);

        Result result = run(withBraid(original), here);

        assertThat(result.status()).as(result.err()).isEqualTo(1);
        assertThat(result.err()).contains(advice);
        assertThat(files(here)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"parallel, braid run", "braid run -k, parallel"})
    void braid_and_parallel_resume_each_others_logs(String first, String second) throws Exception {
        requireOriginal("parallel");
        Path here = copy("here");
        run(first + " --joblog new.txt test -e ::: app.log missing.log raw", here);

        assertThat(run(second + " --joblog new.txt --resume-failed echo ::: app.log missing.log raw backup", here).out().lines())
                .containsExactlyInAnyOrder("missing.log", "backup");
        assertThat(run(first + " --joblog new.txt --resume-failed echo ::: app.log missing.log raw backup", here)).isEqualTo(new Result(0, "", ""));
    }

    private void requireOriginal(String commandLine) throws Exception {
        Matcher original = ORIGINAL.matcher(commandLine);
        assertThat(original.find()).as(commandLine).isTrue();
        assumeTrue(run("type " + original.group(), directory).status() == 0, original.group() + " is not installed");
        boolean needsModule = commandLine.contains("parallel --csv");
        assumeTrue(!needsModule || run("perl -MText::CSV -e 1", directory).status() == 0, "the Perl module Text::CSV is not installed");
    }

    private Path copy(String name) throws IOException {
        Path copy = directory.resolve(name);
        Files.createDirectories(copy.resolve("raw"));
        Files.createDirectory(copy.resolve("backup"));
        for (var file : FILES.entrySet()) {
            Path path = copy.resolve(file.getKey());
            Files.writeString(path, file.getValue());
            Files.setLastModifiedTime(path, FileTime.fromMillis(1_000_000_000_000L)); // gzip includes this time in its output
        }
        return copy;
    }

    private Result run(String commandLine, Path in) throws Exception {
        return new Shell(in)
                .run("export PATH=" + directory + "/bin:$PATH PARALLEL_HOME=" + directory
                + "/parallel PARALLEL_SHELL=/bin/bash; exec < /dev/null\n" + commandLine);
    }

    private static String lines(Result result, boolean isOrdered) {
        return isOrdered ? result.out() : result.out().lines().sorted().collect(Collectors.joining("\n"));
    }

    /**
     * Maps each file's relative path to its Latin-1 content. Omits the {@code seq} file that GNU parallel adds to each result, Braid's
     * checksums, and its copy of the replaced job log.
     */
    private static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            String omitted = ".*(/seq|\\.braid-sums|/jobs\\.txt\\.1)";
            for (Path path : paths.filter(Files::isRegularFile).filter(path -> !path.toString().matches(omitted)).toList()) {
                String content = new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
                files.put(directory.relativize(path).toString(), path.endsWith("jobs.txt") ? withoutTimes(content) : content);
            }
        }
        return files;
    }

    /** Returns the number, exit status, signal and command of each entry of a job log, sorted. */
    private static String withoutTimes(String log) {
        return log.lines().map(line -> line.replaceFirst("\t:(\t[^\t]*){4}", "")).sorted().collect(Collectors.joining("\n"));
    }
}

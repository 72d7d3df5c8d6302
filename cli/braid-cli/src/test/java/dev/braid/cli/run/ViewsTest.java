package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.text.Bytes;
import dev.braid.fixtures.os.Errno;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTML report, the trace file, the live dashboard and {@code braid report}. */
@Tag("slow")
class ViewsTest {

    /** A command that fails immediately for every tenth input. */
    private static final String[] TENTH_FAILS = {"sh", "-c", "case $1 in *0) echo \"no $1\" >&2; exit 3;; esac", "_"};

    private static final Pattern END = Pattern.compile("\"end\":.*\"succeeded\":(\\d+),\"failed\":(\\d+),\"cancelled\":(\\d+),\"notStarted\":(\\d+)}");

    @TempDir
    private Path directory = Path.of("");

    private Path page = Path.of("");

    @BeforeEach
    void setUp() {
        page = directory.resolve("run.html");
    }

    private static String[] command(List<String> options, String... command) {
        return Stream.concat(options.stream(), Stream.of(command)).toArray(String[]::new);
    }

    /** Counts the jobs in the report that have the given outcome: 0 for succeeded, 1 for failed, or 2 for cancelled. */
    private long jobs(int outcome) throws IOException {
        return Pattern.compile("[\\[,]\\[\\d+,\\d+,\\d+,\\d+," + outcome + ",\"").matcher(log()).results().count();
    }

    /** Returns the event log that is embedded in the report. */
    private String log() throws IOException {
        String text = Files.readString(page);
        return text.substring(text.indexOf("{\"braid\""));
    }

    private static long count(String text, String part) {
        return Pattern.compile(part, Pattern.LITERAL).matcher(text).results().count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "soon", "now"})
    void the_job_counts_in_the_report_match_the_JSON_lines_and_the_summary(String halt) throws Exception {
        var result = Command.reading(numbers(1, 200)).run(command(
                List.of("--jsonl", "--halt", halt, "-j", "4", "--report", page.toString()), TENTH_FAILS));

        Matcher end = END.matcher(log());
        assertThat(end.find()).isTrue();
        long succeeded = count(result.out(), "\"outcome\":\"ok\"");
        long failed = count(result.out(), "\"outcome\":\"failed\"");
        long cancelled = count(result.out(), "\"outcome\":\"cancelled\"");
        long skipped = count(result.out(), "\"outcome\":\"skipped\"");
        assertThat(succeeded + failed + cancelled + skipped).isEqualTo(200);
        assertThat(failed).isPositive();
        assertThat(List.of(end.group(1), end.group(2), end.group(3), end.group(4))).containsExactly("" + succeeded, "" + failed, "" + cancelled, "" + skipped);
        assertThat(List.of(jobs(0), jobs(1), jobs(2))).containsExactly(succeeded, failed, cancelled);
        assertThat(result.err()).contains(succeeded + " done", failed + " failed");
    }

    @Test
    void failed_jobs_with_similar_output_are_grouped_under_one_cause() throws Exception {
        Command.reading(numbers(1, 30)).run(command(List.of("-k", "--report", page.toString()), TENTH_FAILS));

        assertThat(log())
                .containsOnlyOnce("\"kind\":")
                .contains("\"kind\":\"exit status 3\",\"text\":\"no ", "\"pattern\":\"no …\"");
    }

    @Test
    void a_failed_job_shows_its_exception_as_the_title_and_its_full_output_without_colors() throws Exception {
        String script = "echo starting; { printf '\\033[31ma.DbException: locked\\033[0m\\n'; yes '\tat a.Db.run(Db.java:9)' | head -200; } >&2; exit 1";
        String lines = Command.reading("a\n").run("--jsonl", "--report", page.toString(), "sh", "-c", script).out();
        String expected = "\"text\":\"a.DbException: locked\",\"detail\":\"a.DbException: locked" + "\\n\\tat a.Db.run(Db.java:9)".repeat(200)
                + "\\n\\n[standard output]\\nstarting\"";

        assertThat(log()).contains(expected);
        report(store(lines, StandardCharsets.UTF_8), page);
        assertThat(log()).as("the report built from JSON lines").contains(expected);
    }

    @Test
    void the_last_output_of_a_killed_job_is_not_used_as_its_title() throws Exception {
        String lines =
                Command.reading("a\n").run("--jsonl", "--report", page.toString(), "sh", "-c", "echo connected; kill -KILL $$").out();
        String expected = "\"kind\":\"killed by SIGKILL\",\"text\":\"\",\"detail\":\"connected\"";

        assertThat(log()).contains(expected);
        report(store(lines, StandardCharsets.UTF_8), page);
        assertThat(log()).as("the report built from JSON lines").contains(expected);
    }

    @Test
    void the_report_includes_a_command_to_rerun_a_failed_job() throws Exception {
        String lines = Command.reading("a $b\n").run("--jsonl", "--report", page.toString(), "false").out();
        assertThat(log()).contains("\"command\":\"false 'a $b'\"");

        report(store(lines, StandardCharsets.UTF_8), page);
        assertThat(log()).as("the report built from JSON lines").contains("\"command\":\"false 'a $b'\"");

        Command.reading("a\n").run("--wd", directory + "/{}", "--report", page.toString(), "false");
        assertThat(log()).contains("\"command\":\"(cd -- " + directory + "/a && false a)\"");
    }

    @Test
    void the_report_includes_the_partial_output_of_a_cancelled_job() throws Exception {
        String script = "if [ $1 = hangs ]; then echo locking; touch $2; exec sleep 1000; fi; until [ -e $2 ]; do sleep 0.01; done; exit 1";

        Command.reading("hangs\nfails\n").run("-j", "2", "--report", page.toString(), "sh", "-c", script, "_", "{}", directory + "/begun");

        assertThat(log()).contains(",2,\"hangs\",{\"detail\":\"locking\",\"command\":\"sh -c ");
    }

    @Test
    void the_report_lists_each_failed_attempt_with_its_cause() throws Exception {
        Command.reading("10\n").run(command(List.of("-k", "--retries", "3", "--report", page.toString()), TENTH_FAILS));

        assertThat(log()).containsPattern("\"attempts\":\\[(\\[\\d+,\\d+,1,0,1],?){3}]");
    }

    @Test
    void only_the_owner_can_read_the_report_and_the_trace() throws Exception {
        Path trace = directory.resolve("run.json");
        Files.createFile(page);

        Command.reading("1\n").run("--report", page.toString(), "--trace", trace.toString(), "true");

        assertThat(Files.getPosixFilePermissions(page)).hasToString("[OWNER_READ, OWNER_WRITE]").isEqualTo(Files.getPosixFilePermissions(trace));
        assertThat(Files.readString(trace)).startsWith("[\n{\"ph\":\"M\"").endsWith("\n]\n").contains("\"name\":\"1\"", "\"cat\":\"task\"");
    }

    @Test
    void an_unusable_file_or_port_is_reported_before_any_job_starts() throws Exception {
        Path touched = directory.resolve("touched");
        for (String option : List.of("--report", "--trace")) {
            assertThatThrownBy(() -> Command.reading("1\n").run(option, directory + "/missing/run", "touch", touched.toString()))
                    .isInstanceOf(UsageException.class)
                    .hasMessage(option + " " + directory + "/missing/run: cannot be written: " + Errno.ENOENT.message());
        }
        try (var taken = new ServerSocket(0)) {
            assertThatThrownBy(() -> Command.reading("1\n").run("--ui=" + taken.getLocalPort(), "touch", touched.toString()))
                    .isInstanceOf(UsageException.class)
                    .hasMessage("--ui=" + taken.getLocalPort() + ": cannot start the dashboard: " + Errno.EADDRINUSE.message() + "; "
                            + "use just --ui for any free port");
        }
        assertThat(touched).doesNotExist();
    }

    @Test
    void no_file_that_the_run_needs_is_overwritten() throws Exception {
        Path lines = Files.writeString(directory.resolve("lines"), "a\n");
        Path link = Files.createSymbolicLink(directory.resolve("link"), lines);

        assertThatThrownBy(() -> Command.reading("").run("-a", lines.toString(), "--report", link.toString(), "echo"))
                .isInstanceOf(UsageException.class)
                .hasMessage("--report " + link + ": it is an input file; use another file");
        assertThatThrownBy(() -> Command.reading("1\n").run("--report", page.toString(), "--trace", page.toString(), "echo"))
                .hasMessage("--trace " + page + ": it is already used by --report; use another file");
        assertThatThrownBy(() -> report(lines, lines)).isInstanceOf(UsageException.class);
        assertThat(lines).hasContent("a\n");
        assertThat(Command.reading("1\n").run("--report", "/dev/null", "--joblog", "/dev/null", "true").status()).isZero();
    }

    @Test
    void a_job_waiting_for_the_rate_limit_is_not_shown_as_running() throws Exception {
        Command.reading("1\n2\n3\n").run("--rate", "1/h", "-j", "3", "--halt", "soon", "--report", page.toString(), "false");

        assertThat(log()).contains("\"succeeded\":0,\"failed\":1,\"cancelled\":0,\"notStarted\":2}");
        assertThat(jobs(1)).isEqualTo(1);
        assertThat(log()).doesNotContain("\"running\"");
    }

    @Test
    void the_report_shows_the_jobs_that_are_waiting_for_the_rate_limit() throws Exception {
        String queues = "\"queues\":{\"waiting for rate ";
        String failOnceReported = "until grep -qF \"$1\" \"$2\"; do sleep 0.1; done; exit 1";

        Command.reading("1\n2\n").run(command(List.of("--rate", "1/h", "-j", "2", "--halt", "soon", "--report", page.toString()),
                "sh", "-c", failOnceReported, "_", queues, page.toString()));

        assertThat(log()).contains(queues);
    }

    @Test
    void the_live_dashboard_shows_the_command_and_can_cancel_the_run() throws Exception {
        var address = new CompletableFuture<String>();
        var err = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                super.write(bytes, from, length);
                Matcher printed = Pattern.compile("http://\\S+").matcher(toString(StandardCharsets.UTF_8));
                if (printed.find()) {
                    address.complete(printed.group());
                }
            }
        };
        List<String> received = new ArrayList<>();
        CompletableFuture<Integer> responseStatus = address.thenApplyAsync(found -> {
            URI uri = URI.create(found);
            HttpRequest cancel = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + uri.getPort() + "/cancel/1?" + uri.getQuery())).POST(BodyPublishers.noBody()).build();
            try (HttpClient browser = HttpClient.newHttpClient()) {
                HttpRequest events = HttpRequest.newBuilder(uri.resolve("/events?" + uri.getQuery())).build();
                try (Stream<String> lines = browser.send(events, BodyHandlers.ofLines()).body()) {
                    lines.takeWhile(line -> !line.contains("\"running\"")).forEach(received::add);
                }
                return browser.send(cancel, BodyHandlers.discarding()).statusCode();
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }, Thread::startVirtualThread);

        var result = Command.reading("1000\n2\n").err(err).run("--ui", "-j", "1", "sleep");

        assertThat(responseStatus.get()).isEqualTo(200);
        assertThat(received).anyMatch(line -> line.contains("\"command\":\"braid run --ui -j 1 sleep\""));
        assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("braid run: cancelled from the dashboard: 0 done, 1 cancelled, 1 not started");
    }

    // Reports on earlier runs

    private Path store(String lines, Charset charset) throws IOException {
        return Files.write(directory.resolve("run.jsonl"), lines.getBytes(charset));
    }

    private static Command.Result report(Path... files) throws UsageException {
        return Command.reading("").report(Stream.of(files).map(file -> Bytes.of(file.toString())).toList());
    }

    @Test
    void a_report_built_from_JSON_lines_has_the_same_counts_as_the_run() throws Exception {
        String lines = Command.reading(numbers(1, 60)).run(command(List.of("--jsonl", "-k", "-j", "4"), TENTH_FAILS)).out();

        assertThat(report(store(lines, StandardCharsets.UTF_8)).out()).isEqualTo(page + "\n");

        assertThat(log()).contains("\"succeeded\":54,\"failed\":6,\"cancelled\":0,\"notStarted\":0}", "\"pattern\":\"no …\"");
        assertThat(List.of(jobs(0), jobs(1))).containsExactly(54L, 6L);
        assertThatThrownBy(() -> report(directory.resolve("run.jsonl")))
                .hasMessageContaining("run.html already exists; to replace it, use braid report");
        assertThat(report(directory.resolve("run.jsonl"), page).status()).isZero();
    }

    @Test
    void JSON_lines_are_read_regardless_of_encoding_and_line_endings() throws Exception {
        String lines = Command.reading("a\nb\n").run("--jsonl", "echo").out();

        for (String saved : List.of(lines.replace("\n", "\r\n"), "\ufeff" + lines, "\n" + lines + "\n\n", lines.strip())) {
            report(store(saved, StandardCharsets.UTF_8), page);
            assertThat(jobs(0)).as(saved).isEqualTo(2);
        }
        report(store("\ufeff" + lines, StandardCharsets.UTF_16LE), page);
        assertThat(jobs(0)).as("jobs read from a UTF-16 file").isEqualTo(2);
    }

    @Test
    void concatenated_JSON_files_are_shown_as_separate_runs() throws Exception {
        String lines = Command.reading("a\nb\n").run("--jsonl", "echo").out();

        report(store(lines + lines, StandardCharsets.UTF_8));

        assertThat(log()).contains("\"run\":1,\"end\"", "\"run\":2,\"end\"");
    }

    @Test
    void a_truncated_last_line_is_skipped_with_a_warning() throws Exception {
        String lines = Command.reading("a\nb\n").run("--jsonl", "echo").out();

        Command.Result result = report(store(lines.substring(0, lines.length() - 20), StandardCharsets.UTF_8));

        assertThat(result.err()).contains("run.jsonl: skipped the last line, which is truncated");
        assertThat(jobs(0)).isEqualTo(1);
    }

    @Test
    void a_file_truncated_in_its_first_line_yields_an_empty_run_whose_end_is_unknown() throws Exception {
        Command.Result result = report(store(Command.reading("a\n").run("--jsonl", "echo").out().substring(0, 20), StandardCharsets.UTF_8));

        assertThat(result.status()).isZero();
        assertThat(result.err()).contains("run.jsonl: skipped the last line, which is truncated");
        assertThat(log()).contains("\"began\"", "\"outcome\":\"unknown\"");
    }

    @Test
    void unreadable_lines_are_skipped_and_counted() throws Exception {
        String lines = Command.reading("a\nb\n").run("--jsonl", "echo").out();

        assertThat(report(store(lines + "braid run: failed\n", StandardCharsets.UTF_8), page).err())
                .contains("run.jsonl: skipped 1 unreadable line");
        assertThat(report(store("a\nb\n" + lines, StandardCharsets.UTF_8), page).err()).contains("run.jsonl: skipped 2 unreadable lines");
        assertThat(jobs(0)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1\n2\n", "{\"a\":1}\n", "no JSON", "[1]", "{\"seq\":\"x\"}", "{\"seq\":1,\"outcome\":\"ok\",\"queued\":\"yesterday\"}"})
    void a_file_that_is_not_braid_output_is_rejected(String content) throws Exception {
        Path file = store(content, StandardCharsets.UTF_8);

        assertThatThrownBy(() -> report(file)).hasMessage(file + ": cannot be read: not the output of braid run --jsonl");
        assertThat(page).doesNotExist();
    }

    // Comparing two runs

    private static Command.Result compare(Path... files) throws UsageException {
        return report(Stream.concat(Stream.of(Path.of("--compare")), Stream.of(files)).toArray(Path[]::new));
    }

    @Test
    void a_run_stored_as_JSON_lines_can_be_compared_with_a_run_stored_as_a_report() throws Exception {
        Path old = store(Command.reading("gone\n").run("--jsonl", "true").out(), StandardCharsets.UTF_8);
        Command.reading("comes\n").run("--report", page.toString(), "false");
        String reported = log().replace("</script>\n", "");
        Files.writeString(page, Files.readString(page).replace("\n", "\r\n") + "{\"run\":1,\"x\":\"</script><b>\"}\n");
        Path compared = directory.resolve("run-compared.html");

        assertThat(compare(old, page).out()).isEqualTo(compared + "\n");

        String html = Files.readString(compared);
        // Search only the data, because containsSubsequence takes quadratic time in the length of the text that it skips.
        assertThat(html.substring(html.indexOf("{\"file\":\"" + old)))
                .containsSubsequence("{\"file\":\"" + old + "\"}\n{\"braid\":1", "\"gone\"", "{\"file\":\"" + page + "\"}\n" + reported);
        assertThat(html).doesNotContain("</script><b>");
        assertThat(Files.getPosixFilePermissions(compared)).hasToString("[OWNER_READ, OWNER_WRITE]");
        assertThatThrownBy(() -> compare(old, page))
                .hasMessageEndingWith("to replace it, use braid report --compare " + old + " " + page + " " + compared);
        assertThatThrownBy(() -> compare(old, compared, directory.resolve("x")))
                .hasMessage(compared + ": cannot be read: this HTML file is not a report of a single run");
    }

    @Test
    void a_comparison_rejects_an_invalid_input_without_overwriting_its_output_file() throws Exception {
        Path lines = store(Command.reading("a\n").run("--jsonl", "true").out(), StandardCharsets.UTF_8);
        Path other = Files.writeString(directory.resolve("other.html"), "<!DOCTYPE html>\n<p>hello");
        Files.writeString(page, "earlier");

        assertThatThrownBy(() -> compare(lines)).hasMessageStartingWith("--compare: expected the old run, the new run");
        assertThatThrownBy(() -> compare(lines, directory.resolve("missing"), page))
                .hasMessageStartingWith(directory + "/missing: cannot be read");
        assertThatThrownBy(() -> compare(other, lines, page)).hasMessageStartingWith(other + ": cannot be read: this HTML file is not a report");
        assertThatThrownBy(() -> compare(lines, lines, lines)).hasMessageStartingWith(lines + " is an input file");
        assertThat(page).hasContent("earlier");
    }

    @Test
    void a_missing_or_empty_input_file_is_reported() throws Exception {
        Path empty = store("", StandardCharsets.UTF_8);

        assertThatThrownBy(() -> report(empty)).hasMessageStartingWith(empty + ": contains no jobs");
        assertThatThrownBy(() -> report(directory.resolve("other")))
                .hasMessage(directory + "/other: cannot be read: " + Errno.ENOENT.message());
        assertThatThrownBy(ViewsTest::report).hasMessageStartingWith("expected a file written by braid run --jsonl");
    }
}

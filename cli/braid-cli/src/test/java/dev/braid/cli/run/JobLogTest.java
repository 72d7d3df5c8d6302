package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests locking the job log, appending to it, and printing it. */
class JobLogTest {

    @TempDir
    private Path directory = Path.of("");

    private Path log = directory;

    @BeforeEach
    void setUp() {
        log = directory.resolve("log");
    }

    @Test
    void a_locked_log_rejects_a_second_run_but_allows_a_dry_run() throws Exception {
        Path go = directory.resolve("go");
        Path other = directory.resolve("other");
        String script = "[ $1 = b ] || until [ -e \"$0\" ]; do sleep 0.01; done; echo $1";
        var first = new FutureTask<>(
                () -> Command.reading("a\nb\n").run("-j2", "--joblog", log.toString(), "sh", "-c", script, go.toString()));
        Thread.startVirtualThread(first);
        try {
            Command.awaitLines(2, log);
            InputStream unread = Command.lines("x\n");
            for (String name : List.of(log.toString(), "+" + log, Files.createLink(directory.resolve("link"), log).toString())) {
                for (String option : List.of("--resume", "--report=" + other, "--results=" + other)) {
                    assertThatThrownBy(() -> new Command().in(unread).run("--joblog", name, option, "echo"))
                            .isInstanceOf(UsageException.class).hasMessageContaining("another run is using");
                }
            }
            assertThat(unread).hasContent("x");
            assertThat(other).doesNotExist();
            assertThat(Command.reading("a\nb\n").run("--dry-run", "--joblog", log.toString(), "--resume", "echo").out())
                    .isEqualTo("echo a\n");
        } finally {
            Command.create(go);
            assertThat(first.get()).isEqualTo(new Result(0, "a\nb\n", ""));
        }
        assertThat(firstColumn(Files.readString(log))).containsExactly("Seq", "2", "1");
    }

    @Test
    void a_dry_run_creates_and_deletes_nothing() throws Exception {
        Path waiting = Files.createDirectory(directory.resolve("log.waiting"));

        Command.reading("a\n").run("--dry-run", "--joblog", log.toString(), "echo");

        assertThat(log).doesNotExist();
        assertThat(waiting).exists();
    }

    @Test
    void a_plus_prefix_appends_to_the_log_and_resuming_uses_the_latest_entries() throws Exception {
        Command.reading("a\nb\n").run("-j1", "--joblog", "+" + log, "true");
        Command.reading("a\n").run("--joblog", "+" + log, "false");

        assertThat(Command.reading("a\nb\n").run("--joblog", "+" + log, "--resume-failed", "echo")).isEqualTo(new Result(0, "a\n", ""));
        assertThat(firstColumn(Files.readString(log))).containsExactlyInAnyOrder("1", "2", "1", "1");
    }

    @Test
    void appending_does_not_discard_unprinted_outputs() throws Exception {
        Command.reading("a\n").run("--joblog", log.toString(), "echo");
        Files.writeString(Files.createDirectory(directory.resolve("log.waiting")).resolve("1.out"), "waited\n");

        assertThatThrownBy(() -> Command.reading("a\n").run("--joblog", "+" + log, "echo")).hasMessageContaining("add --resume");
        assertThat(Command.reading("a\n").run("--joblog", "+" + log, "--resume", "echo").out()).isEqualTo("waited\n");
    }

    @Test
    void logging_to_standard_output_prints_each_entry_after_the_output_of_its_job() throws Exception {
        assertThat(firstColumn(Command.reading("a\nb\n").run("--joblog", "-", "echo").out())).containsExactly("Seq", "a", "1", "b", "2");
        assertThat(Command.reading("a\n").out(Command.CLOSED_OUTPUT).run("--joblog", "-", "true")).isEqualTo(new Result(141, "", ""));
    }

    @ParameterizedTest
    @CsvSource({"-, cannot be resumed", "/dev/stdout, cannot be resumed", "+, missing file name"})
    void resuming_requires_the_log_to_be_a_file(String name, String message) {
        assertThatThrownBy(() -> new Command().run("--joblog", name, "--resume", "echo")).hasMessageContaining(message);
    }

    @Test
    void resuming_adds_the_missing_newline_after_an_entry_that_ends_in_a_non_ASCII_byte() throws Exception {
        Files.writeString(log, "1\t:\t0.0\t0.0\t0\t2\t0\t0\techo é");

        Command.reading("é\nb\n").run("--joblog", log.toString(), "--resume", "echo");

        assertThat(Files.readAllLines(log).getFirst()).endsWith("echo é");
    }

    private static List<String> firstColumn(String text) {
        return text.lines().map(line -> line.replaceFirst("\t.*", "")).toList();
    }
}

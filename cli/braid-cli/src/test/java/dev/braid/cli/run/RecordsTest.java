package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import dev.braid.fixtures.os.Errno;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writing the job log, resuming from it, and storing job outputs in files. */
class RecordsTest {

    private static final String HEADER = "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand";

    @TempDir
    private Path directory = Path.of("");

    private Path log = directory;

    @BeforeEach
    void setUp() {
        log = directory.resolve("jobs.log");
    }

    @Test
    void the_job_log_has_the_same_nine_columns_as_in_GNU_parallel() throws Exception {
        Path slow = directory.resolve("slow");
        Command.reading("ok\nthree\nkill\nslow\n").advancingWhen(1, slow, ofSeconds(1)).run("-k", "-j1", "--task-timeout", "1s", "--joblog", log.toString(), "sh", "-c",
                "printf 12345; case $1 in three) exit 3;; kill) kill -9 $$;; slow) echo > " + slow + "; sleep 1000;; esac", "_", "{}");

        List<String> lines = Files.readAllLines(log);
        assertThat(lines).hasSize(5).startsWith(HEADER);
        assertThat(lines.subList(1, 5)).allMatch(line -> line.matches("\\d\t:\t\\d{10}\\.\\d{3}\t +\\d+\\.\\d{3}\t0\t5\t-?\\d+\t\\d+\tsh -c '.*' _ \\w+"));
        assertThat(lines.stream().skip(1).map(line -> String.join(" ", List.of(line.split("\t")).subList(6, 8)))).containsExactly("0 0", "3 0", "0 9", "-1 15");
    }

    @Test
    void the_resume_failed_option_reruns_the_failed_jobs() throws Exception {
        String[] command = {"-j1", "--joblog", log.toString(), "--resume-failed", "sh", "-c", "echo $1; [ $1 != 3 ] || [ -e $0 ]",
                directory.resolve("repaired").toString(), "{}"};
        assertThat(Command.reading(numbers(1, 5)).run(command).out()).isEqualTo(numbers(1, 3));
        Files.createFile(directory.resolve("repaired"));

        Result result = Command.reading(numbers(1, 5)).atTerminal().run(command);

        assertThat(result.out()).isEqualTo(numbers(3, 5));
        assertThat(result.err()).contains("3 done, 2 done by an earlier run in ");
        assertThat(Command.reading(numbers(1, 5)).run(command)).isEqualTo(new Result(0, "", ""));
        assertThat(Files.readAllLines(log)).filteredOn(line -> line.equals(HEADER)).hasSize(1);
    }

    @Test
    void an_incomplete_log_entry_is_ignored_and_the_next_entry_starts_on_a_new_line() throws Exception {
        Files.writeString(log, HEADER + "\n1\t:\t0.000\t0.001\t0\t2\t0\t0\techo 1\n2\t:\t0.0");

        Result result = Command.reading(numbers(1, 3)).run("-j1", "--joblog", log.toString(), "--resume", "echo");

        assertThat(result.out()).isEqualTo(numbers(2, 3));
        assertThat(Files.readAllLines(log)).hasSize(5).element(2).isEqualTo("2\t:\t0.0");
    }

    @Test
    void a_resumed_run_can_skip_failed_jobs() throws Exception {
        Files.writeString(log, HEADER + "\r\n1\t:\t1.0\t1.0\t0\t0\t7\t0\tx\r\n2\t:\t1.0\t1.0\t0\t0\t0\t0\tx\r\n3\t:\t17");

        assertThat(Command.reading("a\nb\nc\nd\n").run("--joblog", log.toString(), "--resume", "echo").out()).isEqualTo("c\nd\n");
        assertThat(Command.reading("a\nb\nc\nd\n").run("-n", "--joblog", log.toString(), "--resume-failed", "echo").out()).isEqualTo("echo a\n");
    }

    @Test
    void a_new_run_replaces_the_job_log() throws Exception {
        Command.reading("a\nb\n").run("--joblog", log.toString(), "echo");
        Command.reading("a\n").run("--joblog", log.toString(), "echo");

        assertThat(log).content().hasLineCount(2);
    }

    @Test
    void an_invalid_or_unwritable_job_log_is_rejected() throws Exception {
        Files.writeString(log, "precious\n");

        assertThatThrownBy(() -> Command.reading("a\n").run("--joblog", log.toString(), "--resume", "echo")).isInstanceOf(UsageException.class)
                .hasMessage("--joblog " + log + ": cannot be read: not a job log; expected a header with nine columns (Seq, Host, …)");
        assertThatThrownBy(() -> Command.reading("a\n").run("--joblog", "/no/such/folder/log", "echo")).isInstanceOf(UsageException.class)
                .hasMessage("--joblog /no/such/folder/log: cannot be written: " + Errno.ENOENT.message());
        assertThat(log).hasContent("precious");
    }

    @Test
    void outputs_are_stored_by_job_number() throws Exception {
        Path results = directory.resolve("a/b");

        Result result = Command.reading("a\n\nc\n").run("--results", results.toString(), "sh", "-c", "echo out $1; echo err $1 >&2", "_", "{}");

        assertThat(result).isEqualTo(new Result(0, "out a\nout c\n", "err a\nerr c\n"));
        assertThat(results.resolve("1/stdout")).hasContent("out a");
        assertThat(results.resolve("3/stderr")).hasContent("err c");
        assertThat(results.resolve("2")).doesNotExist();

        Command.reading("a\n").run("--results", results.toString(), "true");

        assertThat(results.resolve("1/stdout")).isEmptyFile();
    }

    @Test
    void a_job_whose_output_could_not_be_printed_is_not_logged() throws Exception {
        Result result = Command.reading(numbers(1, 9)).out(Command.CLOSED_OUTPUT).run("-k", "-j1", "--joblog", log.toString(), "echo");

        assertThat(result.status()).isEqualTo(141);
        assertThat(Files.readAllLines(log)).containsExactly(HEADER);
    }

    @Test
    void halting_cancels_a_job_that_is_waiting_to_retry_and_does_not_log_it() throws Exception {
        Path failed = directory.resolve("failed");

        Result result = new Command().in(new SequenceInputStream(Command.lines("x\n"), Command.linesAfter(failed, "a\0b\n"))).run(
                "-j2", "--halt", "soon", "--retries", "2", "--backoff", "1h", "--joblog", log.toString(), "sh", "-c", "touch $0; exit 1", failed.toString());

        assertThat(result.err()).contains("0 done, 1 failed, 1 cancelled");
        assertThat(Files.readAllLines(log)).hasSize(2).element(1).asString().startsWith("2\t");
    }

    @Test
    void a_job_that_finishes_out_of_order_is_logged_immediately_and_its_output_is_saved() throws Exception {
        Path waiting = directory.resolve("jobs.log.waiting");
        String script = "case $1 in 1) until grep -q '^3' " + log + "; do sleep 0.01; done; cat " + waiting + "/3.out; cat " + waiting + "/3.err;; *) echo out $1; echo err $1 >&2; exit 7;; esac";

        Result result = Command.reading(numbers(1, 3)).run("-k", "-j3", "--joblog", log.toString(), "sh", "-c", script, "_", "{}");

        assertThat(result.out()).startsWith("out 3\nerr 3\nbraid run: line 3 (\"3\"): exit status 7").endsWith("\nout 2\nout 3\n");
        assertThat(result.err()).startsWith("err 2\nbraid run: line 2 (\"2\"): exit status 7").contains("\nerr 3\nbraid run: line 3 (\"3\"): exit status 7");
        assertThat(waiting).doesNotExist();
    }

    @Test
    void a_resumed_run_prints_saved_outputs_in_input_order() throws Exception {
        Path waiting = Files.createDirectory(directory.resolve("jobs.log.waiting"));
        Files.writeString(log, HEADER + "\n2\t:\t0.0\t0.0\t0\t2\t0\t0\techo 2\n4\t:\t0.0\t0.0\t0\t2\t3\t0\techo 4\n");
        for (int job = 2; job <= 5; job++) { // the run was killed before it could log job 5
            Files.writeString(waiting.resolve(job + ".out"), "stored " + job + "\n");
        }
        Files.writeString(waiting.resolve("4.err"), "failed 4\n");
        String warning = "braid run: skipped 1 job that failed in an earlier run; use --resume-failed to rerun it\n";

        assertThat(Command.reading(numbers(1, 5)).run("--joblog", log.toString(), "--resume", "echo")).satisfies(result -> {
            assertThat(result.status()).as("the exit status must reflect the unreported failure of job 4").isEqualTo(1);
            assertThat(result.out()).isEqualTo("1\nstored 2\n3\nstored 4\n5\n");
            assertThat(result.err()).startsWith("failed 4\n" + warning + "braid run: 4 done, 1 failed");
        });
        assertThat(Command.reading(numbers(1, 5)).run("--joblog", log.toString(), "--resume", "echo"))
                .isEqualTo(new Result(1, "", warning));
    }

    @Test
    void a_resumed_dry_run_skips_jobs_with_saved_outputs() throws Exception {
        Path output = Files.writeString(Files.createDirectory(directory.resolve("jobs.log.waiting")).resolve("2.out"), "2\n");
        Files.writeString(log, HEADER + "\n2\t:\t0.0\t0.0\t0\t2\t0\t0\techo 2\n");

        assertThat(Command.reading(numbers(1, 3)).run("--dry-run", "--joblog", log.toString(), "--resume", "echo")).isEqualTo(new Result(0, "echo 1\necho 3\n", ""));
        assertThat(output).exists();
    }

    @Test
    void saved_outputs_are_readable_only_by_their_owner() throws Exception {
        String script = "[ $1 = 2 ] && echo secret || { until grep -q '^2' $0; do sleep 0.01; done; stat -c %a $0.waiting; }";

        assertThat(Command.reading(numbers(1, 2)).run("-j2", "--joblog", log.toString(), "sh", "-c", script, log.toString()).out()).isEqualTo("700\nsecret\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--group", "--unordered"})
    void a_finished_job_is_logged_even_while_a_slow_reader_blocks_the_output(String order) throws Exception {
        Path printing = directory.resolve("printing");
        var logWhileBlocked = new CompletableFuture<String>();
        var reader = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                if (!logWhileBlocked.isDone()) {
                    logWhileBlocked.complete(createAndAwaitEntry(printing));
                }
            }
        };

        Command.reading(numbers(1, 2)).out(reader).run(
                order, "-j2", "--joblog", log.toString(), "sh", "-c", "[ $1 = 1 ] || until [ -e $0 ]; do sleep 0.01; done; echo $1", printing.toString());

        assertThat(logWhileBlocked.get()).startsWith("2\t");
    }

    /** Creates {@code file} and waits for the first log entry. Returns the entry, or an empty string after about five minutes. */
    private String createAndAwaitEntry(Path file) {
        try {
            Files.createFile(file);
            for (int polls = 0; polls < 300_000 && Files.readAllLines(log).size() < 2; polls++) {
                LockSupport.parkNanos(1_000_000);
            }
            return Files.readAllLines(log).stream().skip(1).findFirst().orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip 'c d'", "gzip -9 c\\ d > log", "sh -c 'gzip \"$1\"' _ 'c d'", "echo -e 'c d'", "cat /x/'c d'"})
    void resuming_the_same_input_with_a_different_command_causes_no_warning(String command) throws Exception {
        Files.writeString(log, HEADER + "\n1\t:\t0.0\t0.0\t0\t2\t0\t0\t" + command + "\n");

        assertThat(Command.reading("/x/c d.txt\n").run("--joblog", log.toString(), "--resume", "echo")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void an_invalid_command_line_does_not_change_the_job_log() throws Exception {
        Command.reading("a\n").run("--joblog", log.toString(), "echo");

        assertThatThrownBy(() -> Command.reading("a\n").run("--joblog", log.toString(), "--results", "/dev/null/x", "echo")).isInstanceOf(UsageException.class);

        assertThat(log).content().hasLineCount(2);
    }

    @Test
    void a_log_can_be_a_device_and_a_full_disk_is_reported() throws Exception {
        assertThat(new Command().run("--joblog", "/dev/null", "echo", ":::", "a")).isEqualTo(new Result(0, "a\n", ""));
        assertThatThrownBy(() -> new Command().run("--joblog", "/dev/full", "echo", ":::", "a")).isInstanceOf(UsageException.class)
                .hasMessage("--joblog /dev/full: cannot be written: " + Errno.ENOSPC.message());
    }

    @Test
    void a_failure_to_store_results_fails_only_the_affected_job() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");
        assertThatThrownBy(() -> Command.reading("a\n").run("--results", file.toString(), "echo")).isInstanceOf(UsageException.class)
                .hasMessageStartingWith("--results: cannot create the directory: " + file);

        Files.writeString(directory.resolve("2"), "");
        Result result = Command.reading("a\nb\nc\n").run("-k", "-j1", "--results", directory.toString(), "echo");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("a\nc\n");
        assertThat(result.err()).contains("line 2 (\"b\"): failed: its output could not be stored: " + directory.resolve("2"));
    }
}

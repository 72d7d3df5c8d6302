package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which failures the job log records, and how a resumed run handles them. */
class ResumeAfterOutageTest {

    private final Path directory;
    private final Path log;

    ResumeAfterOutageTest(@TempDir Path directory) {
        this.directory = directory;
        this.log = directory.resolve("log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "now,fail=1", "soon,fail=1"})
    void jobs_that_fail_for_lack_of_a_member_run_again_on_resume(String halt) throws Exception {
        Result first = runOnCluster(numbers(1, 4), "--halt", halt, "echo");

        assertThat(first.status()).isEqualTo(1);
        assertThat(first.out()).isEqualTo("1\n2\n");
        assertThat(first.err()).contains("line 3 (\"3\"): failed: ", "no member is left");
        assertThat(entries()).containsExactly("1: 0", "2: 0");
        assertThat(runOnCluster(numbers(1, 4), "--resume", "echo")).isEqualTo(new Result(0, "3\n4\n", ""));
    }

    @Test void a_job_whose_last_retry_found_no_member_is_not_logged() throws Exception {
        assertThat(runOnCluster("a\n", "--retries", "3", "false").status()).isEqualTo(1);

        assertThat(entries()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void a_job_that_kills_its_member_is_logged_even_if_no_member_is_left_for_a_retry(String attempts) throws Exception {
        runOnCluster("poison\n", "--retries", attempts, "echo");

        assertThat(entries()).containsExactly("1: -1");
    }

    @ParameterizedTest
    @CsvSource({"no-such-program, 127", "/etc/passwd, 126", "--task-timeout 1ms sleep, -1"})
    void a_failure_of_the_job_itself_is_logged(String command, int status) throws Exception {
        runOnCluster("600\n", command.split(" "));

        assertThat(entries()).containsExactly("1: " + status);
    }

    @Test void a_rejected_input_is_logged() throws Exception {
        run("a\0b\n", "echo");

        assertThat(entries()).containsExactly("1: -1");
    }

    @Test void output_that_was_lost_with_a_member_is_printed_only_by_the_resumed_run() throws Exception {
        assertThat(runOnCluster("20000\n", "seq").out().length()).isZero();

        assertThat(run("20000\n", "--resume", "seq")).isEqualTo(new Result(0, numbers(1, 20_000), ""));
    }

    @Test void truncated_output_is_printed_if_there_is_no_job_log() throws Exception {
        try (var _ = FaultyClusterProvider.install(directory)) {
            assertThat(Command.reading("20000\n").run("--cluster", "127.0.0.1:1", "seq").out()).startsWith("1\n2\n");
        }
    }

    @Test void a_job_that_lacked_temporary_space_runs_again_on_resume_without_duplicate_output() throws Exception {
        Result first = Command.reading("20000\n").with("TMPDIR", directory + "/missing").run("--joblog", log.toString(), "seq");

        assertThat(first.status()).isEqualTo(1);
        assertThat(first.out().length()).isZero();
        assertThat(run("20000\n", "--resume", "seq")).isEqualTo(new Result(0, numbers(1, 20_000), ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--line-buffer", "-u"})
    void a_job_that_has_already_printed_output_is_logged_despite_a_storage_failure(String option) throws Exception {
        Path printed = directory.resolve("printed");
        Files.createSymbolicLink(Files.createDirectories(directory.resolve("results/1")).resolve("stderr"), Path.of("/dev/full"));

        Command.reading(printed + "\n").createWhenPrinted(printed, "begun").run(
                "--joblog", log.toString(), "--results", directory + "/results", option,
                "sh", "-c", "echo begun; until [ -e \"$0\" ]; do sleep 0.01; done; echo more >&2");

        assertThat(entries()).containsExactly("1: -1");
    }

    @Test void a_block_whose_results_could_not_be_stored_is_resumed_even_if_it_failed_out_of_order() throws Exception {
        Path results = Files.createDirectory(directory.resolve("results"));
        Path obstacle = Files.createFile(results.resolve("2"));
        String[] arguments = {"--resume", "--keep-going", "-j2", "--pipe", "-N1", "--results", results.toString(),
                "sh", "-c", "until [ -e \"$0/3\" ]; do sleep 0.01; done; cat", results.toString()};

        assertThat(run("a\nb\nc\n", arguments).out()).isEqualTo("a\nc\n");
        Files.delete(obstacle);

        assertThat(run("a\nb\nc\n", arguments)).isEqualTo(new Result(0, "b\n", ""));
        assertThat(results.resolve("2/stdout")).hasContent("b");
        assertThat(directory.resolve("log.waiting")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--wd={}", "--results=DIR"})
    void a_job_whose_input_conflicts_with_the_working_or_results_directory_is_logged_as_failed(String option) throws Exception {
        Path file = Files.writeString(Files.createDirectories(directory.resolve("results/1")).resolve("stdout"), "kept");

        run(file + "\n", option.replace("DIR", directory + "/results"), "echo");

        assertThat(entries()).containsExactly("1: -1");
    }

    @Test void a_job_stays_logged_as_failed_if_its_rerun_finds_no_member() throws Exception {
        run(numbers(1, 3), "--keep-going", "false");

        runOnCluster(numbers(1, 3), "--resume-failed", "echo");

        assertThat(entries()).containsExactly("1: 0", "1: 1", "2: 0", "2: 1", "3: 1");
        assertThat(run(numbers(1, 3), "--resume-failed", "echo")).isEqualTo(new Result(0, "3\n", ""));
    }

    @Test void an_earlier_success_in_an_appended_log_does_not_hide_a_job_that_could_not_run() throws Exception {
        run(numbers(1, 3), "echo");

        runOnCluster(numbers(1, 4), "--joblog", "+" + log, "--keep-going", "echo");

        assertThat(run(numbers(1, 4), "--resume", "echo").out()).isEqualTo("4\n");
        assertThat(run(numbers(1, 4), "--resume-failed", "echo").out()).isEqualTo("3\n");
    }

    @ParameterizedTest
    @CsvSource({"--keep-going, 1", "--dry-run, 0"})
    void a_resumed_run_reports_how_many_failed_jobs_it_skipped(String option, int status) throws Exception {
        run(numbers(1, 3), "--keep-going", "test", "2", "=");

        assertThat(run(numbers(1, 3), "--resume", option, "test", "2", "=")).isEqualTo(new Result(status, "",
                "braid run: skipped 2 jobs that failed in an earlier run; use --resume-failed to rerun them\n"));
    }

    private Result runOnCluster(String input, String... arguments) throws Exception {
        try (var _ = FaultyClusterProvider.install(directory)) {
            return run(input, Stream.concat(Stream.of("--cluster", "127.0.0.1:1", "-j1"), Stream.of(arguments)).toArray(String[]::new));
        }
    }

    private Result run(String input, String... arguments) throws UsageException {
        String[] all = Stream.concat(Stream.of("--joblog", log.toString()), Stream.of(arguments)).toArray(String[]::new);
        return Command.reading(input).run(all);
    }

    /** Returns the job number and exit status of each entry, sorted. */
    private List<String> entries() throws IOException {
        return Files.readAllLines(log).stream().skip(1)
                .map(line -> line.split("\t", -1))
                .map(columns -> columns[0] + ": " + columns[6])
                .sorted()
                .toList();
    }
}

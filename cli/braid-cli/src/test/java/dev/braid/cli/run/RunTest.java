package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import dev.braid.fixtures.os.Errno;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the basics of {@code braid run}: inputs, commands, output and failure handling. */
class RunTest {

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void no_file_is_left_behind() {
        assertThat(Command.SCRATCH).isEmptyDirectory();
    }

    // Inputs and commands

    @Test
    void the_input_replaces_the_placeholder_without_shell_expansion() throws UsageException {
        assertThat(Command.reading("b c\n\"q\" $(id) 'x'\n*\n").run("printf", "%s|%s-%s\n", "{}", "{}", "{}").out())
                .isEqualTo("b c|b c-b c\n\"q\" $(id) 'x'|\"q\" $(id) 'x'-\"q\" $(id) 'x'\n*|*-*\n");
    }

    @Test
    void placeholders_inside_an_input_are_not_expanded() throws UsageException {
        assertThat(Command.reading("{#} {} {%} $1 \\1\n").run("printf", "%s\n", "<{}>").out()).isEqualTo("<{#} {} {%} $1 \\1>\n");
    }

    @Test
    void without_a_placeholder_the_input_is_the_last_argument() throws UsageException {
        assertThat(Command.reading("one two\n-n\n").run("printf", "[%s]\n").out()).isEqualTo("[one two]\n[-n]\n");
    }

    @Test
    void the_job_number_and_slot_placeholders_are_expanded() throws UsageException {
        assertThat(Command.reading("a\nb\nc\n").run("-j", "1", "echo", "{#}{%}{}{#}").out()).isEqualTo("11a1\n21b2\n31c3\n");
    }

    @Test
    void no_two_running_jobs_have_the_same_slot() throws UsageException {
        Result result = Command.reading(numbers(1, 60)).run(
                "-j", "4", "--", "sh", "-c", "mkdir \"$0/$1\" && sleep 0.01 && rmdir \"$0/$1\" && echo $1", directory.toString(), "{%}");

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.out().lines().distinct()).isSubsetOf("1", "2", "3", "4");
    }

    @Test
    void without_a_command_each_line_runs_as_a_shell_command() throws UsageException {
        Result result = Command.reading("echo $((1+2))\n-x\nexit 3\n").run("-j", "1", "--keep-going");

        assertThat(result.out()).isEqualTo("3\n");
        assertThat(result.err()).contains("line 3 (\"exit 3\"): exit status 3");
    }

    @Test
    void inputs_can_be_given_on_the_command_line() throws UsageException {
        assertThat(new Command().run("echo", "<{}>", ":::", "a b", "--", "{}").out()).isEqualTo("<a b>\n<-->\n<{}>\n");
    }

    @Test
    void inputs_can_be_read_from_a_file() throws Exception {
        Path file = Files.writeString(directory.resolve("naïve list"), "a\nb");

        assertThat(Command.reading("not this\n").run("-a", file.toString(), "echo").out()).isEqualTo("a\nb\n");
    }

    @Test
    void NUL_terminated_inputs_may_contain_newlines() throws UsageException {
        assertThat(Command.reading("a\nb\0 c \0").run("-0", "printf", "[%s]").out()).isEqualTo("[a\nb][ c ]");
    }

    @Test
    void an_input_with_a_NUL_byte_fails_only_after_the_earlier_jobs_have_run() throws UsageException {
        Result result = Command.reading("a\nb\0c\n").run("-j", "1", "echo");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("a\n");
        assertThat(result.err())
                .contains("line 2 (\"b\\x00c\"): failed: the line contains a NUL byte").contains("use -0").contains("1 done, 1 failed");
    }

    @Test
    void an_invalid_input_does_not_hide_the_failure_of_an_earlier_job() throws UsageException {
        Result result = Command.reading("a\nb\0c\n").run("-j", "1", "false");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("line 1 (\"a\"): exit status 1").contains("stopped at the first failure, line 1 (\"a\"): 0 done, 1 failed");
    }

    @Test
    void every_byte_except_NUL_reaches_the_command_unchanged() throws UsageException {
        byte[] all = new byte[255];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) (i + 1);
        }
        Result result = Command.reading(all).run("-0", "sh", "-c", "printf %s \"$1\" | od -An -v -tu1 | tr -s ' \\n' ' '", "_", "{}");

        assertThat(result.out().strip())
                .isEqualTo(IntStream.rangeClosed(1, 255).mapToObj(String::valueOf).collect(Collectors.joining(" ")));
    }

    @Test
    void a_script_without_a_shebang_is_run_by_the_shell() throws IOException, UsageException {
        Path script = Files.writeString(directory.resolve("script"), "echo \"$# $1\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();

        assertThat(Command.reading("a b\n").run(script.toString()).out()).isEqualTo("1 a b\n");
    }

    @Test
    void an_argument_that_is_too_long_fails_only_its_own_job() throws UsageException {
        Result result = Command.reading("a\n" + "x".repeat(200_000) + "\nb\n").run("-k", "-j", "1", "echo");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("a\nb\n");
        assertThat(result.err()).contains("line 2 (\"xxx").contains("exit status 126").contains(Errno.E2BIG.message());
        assertThat(result.err().length()).isLessThan(2_000);
    }

    @Test
    void the_standard_input_of_a_job_is_empty() throws UsageException {
        assertThat(Command.reading("a\nb\n").run("sh", "-c", "cat; echo \"$1\"", "_", "{}").out()).isEqualTo("a\nb\n");
    }

    @Test
    void the_number_of_concurrent_processes_is_limited() throws UsageException {
        Result result = Command.reading(numbers(1, 12)).run(
                "-j", "3", "--", "sh", "-c", "mkdir \"$0/$1\"; ls \"$0\" | wc -l; sleep 0.02; rmdir \"$0/$1\"", directory.toString(), "{}");

        assertThat(result.status()).isZero();
        assertThat(result.out().lines().map(String::strip).map(Integer::valueOf)).hasSize(12).allMatch(n -> n <= 3);
    }

    @Test
    void empty_input_runs_no_jobs() throws UsageException {
        assertThat(Command.reading("").run("false")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void a_dry_run_prints_quoted_commands_and_runs_nothing() throws UsageException {
        Path file = directory.resolve("made");

        Result result = Command.reading("a\nb c\nd'e\n").run("-n", "-j", "2", "touch", file.toString(), "{}", "{#}", "{%}");

        assertThat(result.status()).isZero();
        assertThat(result.out()).isEqualTo("touch FILE a 1 1\ntouch FILE 'b c' 2 2\ntouch FILE 'd'\\''e' 3 1\n".replace("FILE", file.toString()));
        assertThat(file).doesNotExist();
    }

    // Outputs

    @Test
    void output_is_grouped_by_job_and_printed_in_input_order() throws UsageException {
        Result result = Command.reading(numbers(1, 40)).run(
                "-j", "8", "--", "sh", "-c", "echo \"a $1\"; sleep 0.0$((9 - $1 % 10)); echo \"b $1\"", "_", "{}");

        assertThat(result.status()).isZero();
        assertThat(result.out())
                .isEqualTo(IntStream.rangeClosed(1, 40).mapToObj(i -> "a " + i + "\nb " + i + "\n").collect(Collectors.joining()));
        assertThat(result.err()).isEmpty();
    }

    @Test
    void unordered_output_is_printed_in_completion_order() throws UsageException {
        Path seen = directory.resolve("seen");

        Result result = Command.reading("1\n2\n").createWhenPrinted(seen, "2\n").run(
                "-j", "2", "--unordered", "--", "sh", "-c", "[ $1 = 2 ] || while [ ! -e " + seen + " ]; do sleep 0.01; done; echo a; echo $1", "_", "{}");

        assertThat(result.out()).isEqualTo("a\n2\na\n1\n");
    }

    @Test
    void line_buffering_prints_each_line_as_soon_as_it_is_complete() throws UsageException {
        Path seen = directory.resolve("seen");

        Result result = Command.reading("1\n").createWhenPrinted(seen, "begun\n").run(
                "--line-buffer", "--", "sh", "-c", "printf beg; echo un; while [ ! -e " + seen + " ]; do sleep 0.01; done; printf end", "_");

        assertThat(result.out()).isEqualTo("begun\nend\n");
    }

    @Test
    void the_tag_option_prefixes_each_output_line_with_the_input() throws UsageException {
        Result result = Command.reading("a\tb\nc\n").run("-j", "1", "--tag", "sh", "-c", "echo 1; echo 2; printf 3; echo e >&2", "_", "{}");

        assertThat(result.out()).isEqualTo("a\\tb\t1\na\\tb\t2\na\\tb\t3\nc\t1\nc\t2\nc\t3\n");
        assertThat(result.err()).isEqualTo("a\\tb\te\nc\te\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--unordered", "--line-buffer", "--jobs=2"})
    void large_outputs_are_printed_intact(String option) throws UsageException {
        Result result = Command.reading("1\n2\n").run(
                option, "--", "sh", "-c", "head -c 10000000 /dev/zero | tr '\\0' $1; echo", "_", "{}");

        assertThat(result.out().lines().sorted()).containsExactly("1".repeat(10_000_000), "2".repeat(10_000_000));
    }

    @Test
    void the_output_of_a_job_includes_output_from_its_background_processes() throws UsageException {
        Result result = Command.reading("a\n").run("--grace", "1h", "sh", "-c", "{ sleep 0.1; echo late; } & echo early");

        assertThat(result).isEqualTo(new Result(0, "early\nlate\n", ""));
    }

    @Test
    void a_job_fails_if_its_output_cannot_be_stored_and_the_error_shows_the_directory() throws UsageException {
        String script = "[ $1 != 2 ] || { exec head -c 1000000 /dev/zero; }; echo $1";

        Result result = Command.reading(numbers(1, 3)).with("TMPDIR", directory.resolve("none").toString())
                .run("-k", "-j", "1", "sh", "-c", script, "_", "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).startsWith("1\n").endsWith("3\n");
        assertThat(result.err())
                .contains("line 2 (\"2\"): failed: its output could not be stored: "
                        + "cannot create a temporary directory in " + directory.resolve("none")
                        + " (set TMPDIR to change the location): " + Errno.ENOENT.message() + "\n")
                .contains("2 done, 1 failed in ");
    }

    @Test
    void a_write_error_stops_the_run_and_the_summary_accounts_for_every_job() throws UsageException {
        var full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("No space left on device");
            }
        };

        assertThat(Command.reading(numbers(1, 3)).out(full).run("-j", "1", "--line-buffer", "echo").err())
                .contains("the output could not be written: No space left on device: 0 done, 1 cancelled, 2 not started");
        String firstFailsLast = "[ $1 = 2 ] || { until [ -s $0 ] && [ ! -e /proc/$(cat $0) ]; do sleep 0.01; done; exit 3; };"
                + " echo $$ > $0; echo x";
        String pid = directory.resolve("pid").toString();
        assertThat(Command.reading("1\n2\n").out(full).run("-j", "2", "sh", "-c", firstFailsLast, pid, "{}").err())
                .as("the job's failure must be reported despite the write error").contains("line 1 (\"1\"): exit status 3");
        assertThat(Command.reading(numbers(1, 3)).out(full).run("-j", "1", "-n", "echo").err())
                .isEqualTo("braid run: the output could not be written: No space left on device\n");
    }

    @Test
    void messages_begin_on_a_new_line() throws UsageException {
        assertThat(Command.reading("a\n").run("sh", "-c", "printf oops >&2; exit 3").err()).startsWith("oops\nbraid run: line 1 (\"a\"): exit status 3");
    }

    @Test
    void P8_jobs_with_large_inputs_do_not_run_far_ahead_of_a_slow_job() throws UsageException {
        String line = "x".repeat(100_000);

        Result result = Command.reading("first\n" + (line + "\n").repeat(600)).run(
                "-k", "-j", "2", "sh", "-c", "case $1 in first) until [ $(ls $0 | wc -l) -ge 200 ]; do sleep 0.01; done; sleep 0.5; ls $0 | wc -l;;"
                        + " *) touch $0/$2;; esac", directory.toString(), "{}", "{#}");

        assertThat(result.status()).isZero();
        assertThat(Integer.parseInt(result.out().strip())).isBetween(200, 300);
        assertThat(directory).isDirectoryContaining("glob:**601");
    }

    // Failures and termination

    @Test
    void P2_the_first_failure_stops_the_run_and_appears_in_the_summary() throws UsageException {
        Result result = Command.reading("1\nx y\n3\n").run(
                "-j", "1", "--", "sh", "-c", "echo out; echo complaint >&2; [ \"$1\" != 'x y' ] || exit 7", "_", "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).as("the output of all finished jobs, including the failed job").isEqualTo("out\nout\n");
        assertThat(result.err())
                .containsPattern("complaint\nbraid run: line 2 \\(\"x y\"\\): exit status 7 after .*: sh -c ")
                .containsPattern("\nbraid run: stopped at the first failure, line 2 \\(\"x y\"\\): 1 done, 1 failed, 1 not started \\(.*\\)\n$");
    }

    @Test
    void P1_a_failure_terminates_the_other_jobs_and_their_child_processes() throws Exception {
        Path pids = directory.resolve("pids");

        Result result = Command.reading("sleep\nfail\n").run(
                "-j", "2", "--", "sh", "-c",
                "if [ $1 = sleep ]; then sleep 1000 & echo $! $$ > " + pids + ".tmp; mv " + pids + ".tmp " + pids + "; wait; "
                        + "else while [ ! -e " + pids + " ]; do sleep 0.01; done; false; fi", "_", "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("line 2 (\"fail\"): exit status 1").contains("0 done, 1 failed, 1 cancelled");
        for (String pid : Files.readString(pids).strip().split(" ")) {
            assertThat(ProcessHandle.of(Long.parseLong(pid)).filter(ProcessHandle::isAlive)).isEmpty();
        }
    }

    @Test
    void P3_nothing_is_started_after_the_first_failure() throws UsageException {
        Result result = Command.reading(numbers(1, 1_000)).run("-j", "1", "--", "sh", "-c", "echo $1; [ $1 != 7 ]", "_", "{}");

        assertThat(result.out()).isEqualTo(numbers(1, 7));
        assertThat(result.err()).contains("6 done, 1 failed, 993 not started");
    }

    @Test
    void P7_a_failed_run_still_prints_outputs_in_input_order() throws UsageException {
        Path go = directory.resolve("go");

        Result result = Command.reading("1\n2\n3\n").run(
                "-j", "2", "--", "sh", "-c",
                "case $1 in 1) while [ ! -e " + go + " ]; do sleep 0.01; done; echo out1; exit 1;; 3) echo out3; touch " + go + "; sleep 1000;;"
                        + " *) echo out$1;; esac", "_", "{}");

        assertThat(result.out()).isEqualTo("out1\nout2\n");
        assertThat(result.err()).contains("stopped at the first failure, line 1 (\"1\"): 1 done, 1 failed, 1 cancelled");
    }

    @Test
    void the_halt_soon_policy_lets_running_jobs_finish() throws UsageException {
        Path seen = directory.resolve("seen");

        Result result = Command.reading("1\n2\n3\n4\n").createWhenPrinted(seen, "line 2 (").run(
                "-j", "2", "--halt", "soon", "--unordered", "--", "sh", "-c",
                "if [ $1 = 1 ]; then touch $0; while [ ! -e " + seen + " ]; do sleep 0.01; done; echo whole; "
                        + "else while [ ! -e $0 ]; do sleep 0.01; done; exit 9; fi", directory.resolve("started").toString(), "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("whole\n");
        assertThat(result.err())
                .contains("line 2 (\"2\"): exit status 9").containsPattern("braid run: no more jobs started after the first failure, "
                        + "line 2 \\(\"2\"\\): 1 done, 1 failed, 2 not started \\(.*\\)\n$");
    }

    @ParameterizedTest
    @CsvSource({"--keep-going,", "-k,", "--halt, never"})
    void the_keep_going_option_runs_all_jobs_and_reports_each_failure(String option, String value) throws UsageException {
        String[] args = Stream.of(option, value, "-j", "2", "--", "sh", "-c", "echo $1; exit $(($1 % 2))", "_", "{}")
                .filter(arg -> arg != null).toArray(String[]::new);

        Result result = Command.reading(numbers(1, 6)).run(args);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo(numbers(1, 6));
        assertThat(result.err())
                .contains("line 1 (\"1\"): exit status 1", "line 3 (\"3\"): exit status 1", "line 5 (\"5\"): exit status 1")
                .containsPattern("braid run: 3 done, 3 failed in .*: lines 1 \\(\"1\"\\), 3 \\(\"3\"\\) and 5 \\(\"5\"\\)\n$");
    }

    @Test
    void a_job_killed_by_a_signal_is_reported_with_the_signal_name() throws UsageException {
        assertThat(Command.reading("a\n").run("sh", "-c", "kill -9 $$").err()).contains("line 1 (\"a\"): killed by SIGKILL after");
    }

    @Test
    void a_missing_program_is_reported_before_any_job_starts() throws UsageException {
        Result result = Command.reading("a\n").run("no-such-command");

        assertThat(result).isEqualTo(new Result(127, "", "braid run: no-such-command: command not found\n"));
    }

    @Test
    void a_non_executable_program_is_reported_before_any_job_starts() throws Exception {
        Path file = Files.writeString(directory.resolve("plain"), "echo hi\n");

        Result result = Command.reading("a\n").run(file.toString());

        assertThat(result).isEqualTo(new Result(126, "", "braid run: " + file + ": not executable\n"));
    }

    @Test
    void a_script_given_with_the_q_option_fails_with_a_hint_to_omit_the_option() throws UsageException {
        assertThat(new Command().run("-q", "echo a; echo b", ":::", "x").err())
                .contains("echo a; echo b: command not found").contains("without -q");
    }

    @Test
    void an_invalid_program_taken_from_the_input_fails_only_its_own_job() throws UsageException {
        Result result = Command.reading("true\nno-such-command\n/etc/passwd\n").run("-k", "-j", "1", "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err())
                .contains("line 2 (\"no-such-command\"): exit status 127: no-such-command: command not found\n")
                .contains("line 3 (\"/etc/passwd\"): exit status 126: /etc/passwd: not executable\n");
    }

    @Test
    void a_failed_run_exits_even_if_its_input_is_still_open() throws Exception {
        try (var writer = new PipedOutputStream();
                var never = new PipedInputStream(writer)) {
            writer.write("a\n".getBytes(StandardCharsets.UTF_8));
            writer.flush();

            Result result = new Command().in(never).run("false");

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.err()).contains("0 done, 1 failed, remaining input not read");
        }
    }

    @Test
    void a_broken_pipe_stops_the_run_silently() throws UsageException {
        assertThat(Command.reading(numbers(1, 1_000)).out(Command.CLOSED_OUTPUT).run("echo")).isEqualTo(new Result(141, "", ""));
    }
}

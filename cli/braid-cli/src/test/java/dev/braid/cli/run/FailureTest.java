package dev.braid.cli.run;

import static dev.braid.cli.run.Command.awaitLines;
import static dev.braid.cli.run.Numbers.numbers;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests halt conditions, retries, and when a failure takes effect. */
class FailureTest {

    private static final OutputStream FULL_DISK = new OutputStream() {
        @Override
        public void write(int b) throws IOException {
            throw new IOException("disk full");
        }
    };

    /** Shell code for a job that records its start in the file {@code $0}, and creates {@code $0.stopped} when it is terminated. */
    private static final String UNTIL_STOPPED = "trap 'touch $0.stopped; exit' TERM; echo $1 >> $0; while :; do sleep 0.01; done";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void P3_a_failure_halts_the_run_without_waiting_for_background_processes() throws Exception {
        Path started = directory.resolve("started");
        String failing = "trap '' TERM; until [ -e $0.stopped ]; do sleep 0.01; done & until [ -s $0 ]; do sleep 0.01; done; exit 22";

        Result result = Command.reading(numbers(1, 40)).run(
                "-j", "2", "--grace", "1h", "sh", "-c", "[ $1 != 1 ] || { " + failing + "; }; " + UNTIL_STOPPED, started.toString(), "{}");

        assertThat(result.err()).contains("line 1 (\"1\"): exit status 22").contains("stopped at the first failure, line 1 (\"1\"): ");
        assertThat(Files.readAllLines(started)).containsExactly("2");
    }

    @Test
    void P3_a_job_timeout_halts_the_run_without_waiting_for_the_grace_period() throws Exception {
        Path started = directory.resolve("started");
        String script = "case $1 in 1) trap '' TERM; echo $1 >> $0; until [ -e $0.stopped ]; do sleep 0.01; done;;"
                + " 2) until [ -e $0.go ]; do sleep 0.01; done;; *) " + UNTIL_STOPPED + ";; esac";
        var command = Command.reading(numbers(1, 40)).withClock(clock -> {
            awaitLines(1, started);
            clock.advance(ofMillis(500));
            Command.create(directory.resolve("started.go")); // job 3 starts 500 ms after job 1
            awaitLines(2, started);
            clock.advance(ofMillis(500));
        });

        Result result = command.run("-j", "2", "--task-timeout", "1s", "--grace", "1h", "sh", "-c", script, started.toString(), "{}");

        assertThat(result.err()).contains("line 1 (\"1\"): timed out").contains("stopped at the first failure, line 1 (\"1\"): ");
        assertThat(Files.readAllLines(started)).containsExactly("1", "3");
    }

    @Test
    void a_run_can_halt_after_a_given_number_of_failures() throws UsageException {
        Result result = Command.reading(numbers(1, 10)).run("-j1", "--halt", "soon,fail=3", "sh", "-c", "echo $1; exit $(($1 % 2))", "_", "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo(numbers(1, 5));
        assertThat(result.err())
                .contains("no more jobs started after 3 failures, most recently line 5 (\"5\"): 2 done, 3 failed, 5 not started");

        result = Command.reading(numbers(1, 10)).run("-j1", "--halt=now,fail=2", "sh", "-c", "echo $1; exit $(($1 % 2))", "_", "{}");

        assertThat(result.out()).isEqualTo(numbers(1, 3));
        assertThat(result.err()).contains("stopped at 2 failures, most recently line 3 (\"3\"): 1 done, 2 failed, 7 not started");
    }

    @Test
    void a_run_can_halt_at_the_first_success() throws UsageException {
        Result result = Command.reading(numbers(1, 9)).run("-j1", "--halt", "now,success=1", "sh", "-c", "echo $1; [ $1 = 3 ]", "_", "{}");

        assertThat(result.status()).isZero();
        assertThat(result.out()).isEqualTo(numbers(1, 3));
        assertThat(result.err()).contains("line 2 (\"2\"): exit status 1").doesNotContain("stopped");
        assertThat(new Command().run("-j2", "--halt", "now,success=1", "sh", "-c", "[ $1 = quick ] || sleep 1000", "_", ":::", "slow", "quick"))
                .as("the first success must cancel the other jobs").isEqualTo(new Result(0, "", ""));
        assertThat(Command.reading(numbers(1, 3)).run("-k", "--halt", "now,success=1", "false").status())
                .as("the exit status when no job succeeds")
                .isEqualTo(1);
        assertThat(Command.reading(numbers(1, 9)).atTerminal().run("-j1", "--halt", "soon,success=2", "sh", "-c", "[ $1 != 1 ]", "_", "{}").err())
                .contains("no more jobs started after 2 successes, most recently line 3 (\"3\"): 2 done, 1 failed, 6 not started");
    }

    @Test
    void a_run_can_halt_after_a_given_number_of_finished_jobs() throws UsageException {
        assertThat(Command.reading(numbers(1, 9)).run("-j1", "--halt", "now,done=2", "echo")).isEqualTo(new Result(0, numbers(1, 2), ""));
        assertThat(Command.reading(numbers(1, 9)).run("-j1", "--halt", "now,done=2", "false").status()).isEqualTo(1);
    }

    @Test
    void a_run_can_tolerate_a_percentage_of_failures() throws UsageException {
        Result result = Command.reading(numbers(1, 20)).run("-j1", "--halt", "soon,fail=20%", "sh", "-c", "echo $1; exit $(($1 % 2))", "_", "{}");

        assertThat(result.out()).as("the run must halt once 4 of the 20 jobs have failed").isEqualTo(numbers(1, 7));
        assertThat(Command.reading(numbers(1, 20)).run("--halt", "now,fail=60%", "sh", "-c", "exit $(($1 % 2))", "_", "{}").err())
                .contains("10 done, 10 failed in ");
    }

    @Test
    void a_failed_job_is_retried_and_only_the_last_attempt_is_printed() throws UsageException {
        String script = "echo x >> $0/$1; n=$(wc -l < $0/$1); echo $1 try $n; echo err $n >&2; [ $n -ge $1 ]";

        Result result = Command.reading(numbers(1, 4))
                .run("-k", "--retries", "3", "--backoff", "10ms", "sh", "-c", script, directory.toString(), "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("1 try 1\n2 try 2\n3 try 3\n4 try 3\n");
        assertThat(result.err()).startsWith("err 1\nerr 2\nerr 3\nerr 3\nbraid run: line 4 (\"4\"): exit status 1").contains(", the last of 3 attempts: ", "3 done, 1 failed in ");
    }

    @Test
    void a_failure_is_final_if_the_backoff_would_exceed_the_timeout() throws UsageException {
        Result result = Command.reading(numbers(1, 9)).run("-j1", "--retries", "3", "--backoff", "2h", "--timeout", "1h", "sh", "-c", "echo $1; [ $1 != 3 ]", "_", "{}");

        assertThat(result.out()).isEqualTo(numbers(1, 3));
        assertThat(result.err()).contains("exit status 1 after ").contains("stopped at the first failure, line 3 (\"3\"): 2 done, 1 failed, 6 not started");
    }

    @Test
    void P3_the_halt_soon_policy_starts_no_more_attempts() throws Exception {
        Path started = directory.resolve("started");
        String script = "echo $1 >> $0; [ $1 = 2 ] || { until [ $(wc -l < $0) -ge 2 ]; do sleep 0.01; done; exit 3; }; until [ $(wc -l < $0) -ge 3 ]; do sleep 0.01; done; exit 4";

        Result result = Command.reading(numbers(1, 9)).run(
                "-j2", "--halt", "soon", "--retries", "2", "--backoff", "1ms", "sh", "-c", script, started.toString(), "{}");

        assertThat(result.err())
                .contains("no more jobs started after the first failure, line ")
                .containsPattern("0 done, (2 failed|1 failed, 1 cancelled), 7 not started");
        assertThat(Files.readAllLines(started)).hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void P3_the_halt_soon_policy_does_not_start_jobs_that_are_waiting_for_the_rate_limit() throws UsageException {
        Result result = Command.reading(numbers(1, 9)).run("-j4", "--halt", "soon", "--delay", "1h", "sh", "-c", "echo $1; exit 1", "_", "{}");

        assertThat(result.out()).hasLineCount(1);
        assertThat(result.err()).contains("no more jobs started after the first failure, line ", ": 0 done, 1 failed, 8 not started");
    }

    @Test
    void the_failure_percentage_is_checked_as_soon_as_the_job_count_is_known() throws Exception {
        Path failed = directory.resolve("failed");

        Result result = new Command().in(new SequenceInputStream(Command.lines("1\n2\n3\n4\n"), Command.linesAfter(failed, ""))).run(
                "-j5", "--halt", "now,fail=25%", "sh", "-c", "[ $1 != 1 ] || { until [ -e $0.2 ] && [ -e $0.3 ] && [ -e $0.4 ]; do sleep 0.01; done; touch $0; exit 1; }; touch $0.$1; sleep 1000", failed.toString(), "{}");

        assertThat(result.err()).contains("0 done, 1 failed, 3 cancelled");
    }

    @Test
    void nothing_is_retried_if_the_output_cannot_be_written() throws Exception {
        Path started = directory.resolve("started");
        new Command().out(Command.CLOSED_OUTPUT).run("--line-buffer", "--retries", "3", "sh", "-c", "echo x >> $0; echo hi", started.toString(), ":::", "a");

        assertThat(Files.readAllLines(started)).hasSize(1);
    }

    @Test
    void an_output_error_is_reported_even_if_its_job_has_already_halted_the_run() throws UsageException {
        String printsWhenStopped = "(trap 'echo late; exit' TERM; : > $0; while :; do sleep 0.01; done) 2>/dev/null &"
                + " until [ -e $0 ]; do sleep 0.01; done; exit 3";

        Result result = Command.reading("a\n").out(FULL_DISK).run(
                "--line-buffer", "--grace", "1h", "sh", "-c", printsWhenStopped, directory.resolve("ready").toString());

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("the output could not be written: disk full");
    }

    @RepeatedTest(20)
    void an_output_error_is_reported_even_if_it_kills_the_job_with_SIGPIPE() throws UsageException {
        Result result = Command.reading("a\n").out(FULL_DISK).run("--line-buffer", "yes");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("the output could not be written: disk full");
    }

    @Test
    void a_job_with_invalid_input_is_not_retried() throws UsageException {
        assertThat(Command.reading("a\0b\n").run("--retries", "3", "--backoff", "1h", "echo").err())
                .contains("the line contains a NUL byte", "0 done, 1 failed");
    }

    @Test
    void a_failing_job_halts_the_run_only_after_its_last_attempt() throws UsageException {
        String script = "echo x >> $0/$1; [ $1 != 2 ] || [ $(wc -l < $0/$1) -ge 3 ]";

        assertThat(Command.reading(numbers(1, 9)).run("--retries", "3", "sh", "-c", script, directory.toString(), "{}"))
                .isEqualTo(new Result(0, "", ""));

        Result result = Command.reading(numbers(1, 9)).run("-j1", "--unordered", "--retries", "2", "sh", "-c", "echo $1; [ $1 != 2 ]", "_", "{}");

        assertThat(result.out()).isEqualTo("1\n2\n");
        assertThat(result.err()).contains("stopped at the first failure, line 2 (\"2\"): 1 done, 1 failed, 7 not started");
    }
}

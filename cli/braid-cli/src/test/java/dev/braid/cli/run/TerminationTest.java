package dev.braid.cli.run;

import static dev.braid.cli.run.Command.awaitLines;
import static dev.braid.cli.run.Numbers.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests timeouts and signals. Jobs report their progress through files, so that the tests know when to advance the clock. */
class TerminationTest {

    private static final int SIGINT = 2;

    /** A second signal within this interval is ignored as a duplicate. */
    private static final Duration DUPLICATE_TIME = Duration.ofMillis(200);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void P9_a_run_timeout_cancels_all_running_jobs_and_prints_a_summary() throws Exception {
        Path pids = directory.resolve("pids");

        Result result = Command.reading(numbers(1, 9)).advancingWhen(2, pids, ofSeconds(3)).run(
                "-j", "2", "--timeout", "3s", "sh", "-c", "[ $1 = 1 ] || { echo $$ >> " + pids + "; sleep 1000 & sleep 1000; }", "_", "{}");

        assertThat(result.status()).isEqualTo(124);
        assertThat(result.err())
                .contains("the run timed out after 3 s (for a per-job timeout, use --task-timeout): 1 done, 2 cancelled, 6 not started");
        assertAllExited(pids);
    }

    @Test
    void a_timed_out_job_fails_and_its_output_is_shown() throws Exception {
        Path pids = directory.resolve("pids");

        Result result = Command.reading("1\n2\n3\n").advancingWhen(1, pids, ofSeconds(1)).run(
                "-k", "-j", "1", "--task-timeout", "1s", "sh", "-c", "[ $1 != 2 ] || { echo why >&2; echo $$ >> " + pids + "; sleep 1000; }", "_", "{}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).containsPattern("why\nbraid run: line 2 \\(\"2\"\\): timed out after .*: sh -c")
                .containsPattern("2 done, 1 timed out in .*: line 2 \\(\"2\"\\)\n");
        assertAllExited(pids);
    }

    @Test
    void a_timed_out_job_stops_the_run() throws UsageException {
        Path started = directory.resolve("started");

        Result result = Command.reading("1\n2\n").advancingWhen(1, started, ofMillis(100)).run(
                "-j", "1", "--task-timeout", "100ms", "sh", "-c", "echo $1 >> $0; exec sleep 1000", started.toString(), "{}");

        assertThat(result.err()).contains("stopped at the first failure, line 1 (\"1\"): 0 done, 1 timed out, 1 not started");
    }

    @Test
    void when_one_job_times_out_the_others_are_reported_as_cancelled() throws Exception {
        Path pids = directory.resolve("pids");
        Path go = directory.resolve("go");
        var command = Command.reading("1\n2\n3\n").withClock(clock -> {
            awaitLines(1, pids);
            clock.advance(ofSeconds(2));
            Command.create(go); // job 3 starts 2 s after job 2
            awaitLines(2, pids);
            clock.advance(ofSeconds(2));
        });

        Result result = command.run("-j", "2", "--task-timeout", "4s", "sh", "-c",
                "if [ $1 = 1 ]; then until [ -e $0 ]; do sleep 0.01; done; else echo $$ >> " + pids + "; exec sleep 1000; fi", go.toString(), "{}");

        assertThat(result.err()).contains("line 2 (\"2\"): timed out after").doesNotContain("line 3 (")
                .contains("stopped at the first failure, line 2 (\"2\"): 1 done, 1 timed out, 1 cancelled");
        assertAllExited(pids);
    }

    @Test
    void a_process_that_ignores_TERM_is_killed_after_the_grace_period() throws Exception {
        Path pids = directory.resolve("pids");

        Result result = new Command().advancingWhen(2, pids, ofSeconds(1)).run(
                "--task-timeout", "1s", "--grace", "200ms", "sh", "-c",
                "trap '' TERM; echo $$ > " + pids + "; sleep 1000 & echo $! >> " + pids + "; wait; sleep 1000", ":::", "a");

        assertThat(result.err()).contains("timed out after");
        assertAllExited(pids);
    }

    @Test
    void a_timeout_also_terminates_a_descendant_in_a_separate_session() throws Exception {
        Path pids = directory.resolve("pids");

        new Command().advancingWhen(1, pids, ofSeconds(1)).run(
                "--task-timeout", "1s", "sh", "-c", "setsid sh -c 'echo $$ > " + pids + "; sleep 1000; true' & wait", ":::", "a");

        assertAllExited(pids);
    }

    @Test
    void processes_that_a_descendant_starts_during_shutdown_are_terminated() throws Exception {
        Path pids = directory.resolve("pids");
        String script = "trap 'sh -c \"echo \\$\\$ >> " + pids + "; exec sleep 1000\"; exit' TERM; echo $$ >> " + pids + "; sleep 1000 & wait";
        var command = Command.reading("a\n").signaled(listener -> {
            awaitLines(1, pids);
            listener.accept(15);
        });

        command.run("--grace", "2s", "sh", "-c", "setsid sh -c \"$0\" & wait", script);

        assertAllExited(pids);
    }

    @Test
    void a_process_can_finish_within_the_grace_period() throws UsageException {
        Path ready = directory.resolve("ready");

        Result result = new Command().advancingWhen(1, ready, ofSeconds(1)).run("-k", "--task-timeout", "1s", "--grace", "1h", "sh", "-c",
                "trap 'sleep 0.1; echo peace; exit 0' TERM; sh -c 'echo > " + ready + "; exec sleep 1000' & wait", ":::", "a");

        assertThat(result.out()).isEqualTo("peace\n");
        assertThat(result.err()).contains("timed out");
    }

    @ParameterizedTest
    @CsvSource({"2, 130, interrupted", "15, 143, terminated", "1, 129, 'stopped by a hangup (SIGHUP)'"})
    void a_signal_terminates_the_jobs_and_prints_a_summary(int signal, int status, String why) throws Exception {
        Path pids = directory.resolve("pids");
        var command = Command.reading(numbers(1, 9)).signaled(listener -> {
            awaitLines(2, pids);
            listener.accept(signal);
        });

        Result result = command.run(
                "-j", "2", "sh", "-c", "[ $1 != 1 ] || { echo one; exit; }; echo $$ >> " + pids + "; sleep 1000", "_", "{}");

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.out()).isEqualTo("one\n");
        assertThat(result.err())
                .contains("braid run: stopping: waiting for 2 jobs to exit; ")
                .contains("braid run: " + why + ": 1 done, 2 cancelled, 6 not started");
        assertAllExited(pids);
    }

    @Test
    void a_second_signal_kills_the_jobs_immediately() throws Exception {
        Path pids = directory.resolve("pids");
        Path killed = directory.resolve("killed");
        var command = Command.reading(numbers(1, 9)).createWhenPrinted(killed, "killed\n");
        command.signaled(listener -> {
            awaitLines(2, pids);
            listener.accept(SIGINT);
            command.advance(DUPLICATE_TIME.plusNanos(1));
            listener.accept(SIGINT);
            awaitLines(0, killed);
        });

        Result result = command.run("-j", "2", "--grace", "1h", "sh", "-c", "trap '' TERM; echo $$ >> " + pids + "; while :; do sleep 1000; done");

        assertThat(command.death()).isCompletedWithValue(SIGINT);
        assertThat(result.err()).contains("braid run: killed\n");
        assertAllExited(pids);
    }

    @Test
    void duplicate_signals_count_as_one() throws Exception {
        Path pids = directory.resolve("pids");
        var command = Command.reading("1\n");
        command.signaled(listener -> {
            awaitLines(1, pids);
            listener.accept(15);
            command.advance(DUPLICATE_TIME);
            listener.accept(15);
        });

        Result result = command.run("sh", "-c", "echo $$ >> " + pids + "; sleep 1000");

        assertThat(result.status()).isEqualTo(143);
        assertThat(command.death()).isNotDone();
    }

    @Test
    void a_job_that_kills_itself_fails_and_its_run_time_excludes_the_wait_for_a_signal() throws Exception {
        Path log = directory.resolve("log");
        long start = System.nanoTime();

        Result result = new Command().run("--joblog", log.toString(), "sh", "-c", "kill $$", ":::", "a");

        double elapsedSeconds = (System.nanoTime() - start) / 1e9;
        String[] entry = Files.readAllLines(log).getLast().split("\t", -1);
        assertThat(result.status()).isEqualTo(1);
        assertThat(entry[7]).isEqualTo("15");
        // This holds on a machine of any speed, because the wait lasts at least half a second.
        assertThat(Double.parseDouble(entry[3])).isBetween(0.0, elapsedSeconds - 0.5);
    }

    private static void assertAllExited(Path pids) throws IOException {
        List<String> started = Files.readAllLines(pids);
        assertThat(started).isNotEmpty();
        for (String pid : started) {
            assertThat(ProcessHandle.of(Long.parseLong(pid)).filter(ProcessHandle::isAlive)).as(pid).isEmpty();
        }
    }
}

package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that jobs are terminated even if Braid itself is killed, for example by {@code kill -9} or the OOM killer. */
@Tag("slow")
class KilledIT {

    /** Shell code that waits until a job has created the file {@code ready}. */
    private static final String UNTIL_READY = until("[ -e ready ]");

    @TempDir
    private Path directory = Path.of("");

    private Shell shell = new Shell(directory);

    /** Unique {@code sleep} durations that identify surviving processes. */
    private final String forever = "86400." + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);

    private final String freed = "86401." + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);

    @BeforeEach
    void setUp() {
        shell = new Shell(directory);
    }

    @AfterEach
    void killSurvivors() throws Exception {
        Path pid = directory.resolve("freed");
        if (Files.exists(pid)) {
            ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', KILL", "timeout --signal=KILL 1h, ALRM"}) // SIGALRM makes timeout(1) expire immediately
    void all_processes_are_terminated_except_those_started_with_setsid(String killer, String signal) throws Exception {
        Files.writeString(directory.resolve(forever), """
                setsid sh -c 'echo $$ > freed; exec sleep %2$s' &
                (sleep %1$s & sleep %1$s) &
                sh -c 'kill -STOP $$; sleep %1$s' &
                set -m
                sleep %1$s &
                until [ -s freed ]; do sleep 0.01; done
                touch ready
                sleep %1$s
                """.formatted(forever, freed));

        Result result = shell.run(killer + " braid run bash " + forever + " ::: a & p=$!;" + UNTIL_READY + " kill -" + signal + " $p; wait $p; echo $?");

        assertThat(result.out()).isEqualTo("137\n");
        awaitEndOf(forever);
        assertThat(Shell.runs(freed)).isTrue();
    }

    @Test
    void processes_get_TERM_and_may_clean_up_within_the_grace_period() throws Exception {
        shell.run("braid run --grace 1h sh -c 'exec 2>/dev/null; trap \"sleep 0.1; touch asked; exit\" TERM; touch ready; while :; do sleep 0.01; done' " + forever + " ::: a & p=$!;" + UNTIL_READY + " kill -KILL $p");

        awaitEndOf(forever);
        assertThat(directory.resolve("asked")).exists();
    }

    @Test
    void processes_that_ignore_TERM_are_killed_after_the_grace_period() throws Exception {
        shell.run("braid run --grace 0.5 sh -c 'trap \"\" TERM; touch ready; sleep " + forever + "' ::: a & p=$!;" + UNTIL_READY + " kill -KILL $p");

        awaitEndOf(forever);
    }

    @Test
    void jobs_that_are_still_starting_are_terminated() throws Exception {
        shell.run("seq 300 | braid run -j 300 sh -c 'touch started$1; [ $1 -lt 50 ] || touch ready; exec sleep " + forever + "' _ & p=$!;" + UNTIL_READY + " kill -KILL $p");

        awaitEndOf(forever);
    }

    @Test
    void background_processes_are_terminated_even_if_their_parent_has_exited() throws Exception {
        shell.run("braid run --grace 1h sh -c '(until [ ! -e /proc/$$ ]; do :; done; touch ready; exec sleep " + forever + ") &' ::: a & p=$!;" + UNTIL_READY + " kill -KILL $p");

        awaitEndOf(forever);
    }

    @Test
    void the_report_contains_the_jobs_that_started_before_braid_was_killed() throws Exception {
        shell.run("printf 'quick\\nstuck\\n' | braid run -j 1 --report run.html sh -c '[ $1 = quick ] || sleep " + forever + "' _ & p=$!;"
                + until("grep -qs '\"running\":\\[' run.html") + " kill -KILL $p");

        awaitEndOf(forever);
        String page = Files.readString(directory.resolve("run.html"));
        assertThat(page.substring(page.indexOf("{\"braid\":1"))).contains("\"quick\"", "\"stuck\"").doesNotContain("\"end\":");
    }

    /**
     * Kills the first run after a random number of jobs. Job 1 is slow, so the outputs of later jobs may still be waiting to be printed.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void resuming_repeats_no_finished_job_and_loses_no_output(int round) throws Exception {
        int ended = new Random(round).nextInt(1, 90);
        // Job 1 holds back all output until this many other jobs have run.
        int untilPrinted = 1 + new Random(round).nextInt(0, 60);
        // Each run records its jobs in a separate file, because a job from the first run may still write later. A process has no command
        // line in the middle of exec, so awaitEndOf can miss it.
        Files.writeString(directory.resolve(forever), "[ $1 != 1 ] ||" + untilRan(untilPrinted) + " echo $1 >> $RUNS; echo out $1\n");
        String run = "seq 100 | braid run -j 4 --joblog jobs.log ";

        shell.run("export RUNS=first-runs; touch $RUNS; " + run + "sh " + forever + " > first & p=$!;" + untilRan(ended)
                + " kill -KILL $p; wait $p");
        awaitEndOf(forever);
        List<String> logged = Files.readAllLines(directory.resolve("jobs.log")).stream().skip(1).filter(line -> line.contains(forever))
                .map(line -> line.split("\t")[0]).toList();
        Result second = shell.run("export RUNS=runs; seq 1000 > $RUNS; " + run + "--resume sh " + forever + " > second");

        assertThat(second.status()).as(second.err()).isZero();
        List<String> again = Files.readAllLines(directory.resolve("runs")).stream().skip(1000).toList();
        assertThat(again).doesNotContainAnyElementsOf(logged).hasSize(100 - logged.size());
        List<String> firstRuns = Files.readAllLines(directory.resolve("first-runs"));
        assertThat(firstRuns).filteredOn(again::contains).as("jobs that ran twice").hasSizeLessThanOrEqualTo(5);
        List<String> printed = new ArrayList<>(Files.readAllLines(directory.resolve("first")));
        List<String> rest = Files.readAllLines(directory.resolve("second"));
        printed.removeAll(rest); // output that was being printed during the kill may appear in both runs
        printed.addAll(rest);
        assertThat(printed).isEqualTo(IntStream.rangeClosed(1, 100).mapToObj(job -> "out " + job).toList());
        assertThat(directory.resolve("jobs.log.waiting")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false", "kill $PPID; sleep 1000"})
    void the_watchdog_exits_when_the_run_finishes(String command) throws Exception {
        assertThat(Shell.runs(watchdogOfRun(command))).isFalse();
    }

    @Test
    void the_watchdog_exits_when_a_second_signal_kills_the_run() throws Exception {
        String signalGap = " sleep 0.4;"; // signals in quick succession are treated as duplicates
        awaitEndOf(watchdogOfRun("trap \"touch asked\" TERM; kill $PPID;" + until("[ -e asked ]") + signalGap + " kill $PPID; sleep 1000"));
    }

    /** Runs {@code command} as a job, waits for Braid to exit, and returns the command line of the run's watchdog. */
    private String watchdogOfRun(String command) throws Exception {
        shell.run("braid run sh -c 'ps -o args= --ppid $PPID | grep watchdog-of > watchdog; " + command + "' ::: a");
        return assertThat(Files.readString(directory.resolve("watchdog")).strip()).startsWith("sh /proc/self/fd/4 watchdog-of ").actual();
    }

    /** Waits until no process has {@code text} in its command line, including processes that start during the wait. */
    private static void awaitEndOf(String text) throws Exception {
        for (List<ProcessHandle> running = Shell.running(text); !running.isEmpty(); running = Shell.running(text)) {
            for (ProcessHandle process : running) {
                process.onExit().get(5, TimeUnit.MINUTES);
            }
        }
    }

    private static String untilRan(int jobs) {
        return until("[ $(wc -l < $RUNS) -ge " + jobs + " ]");
    }

    /** Returns shell code that waits until a command succeeds. */
    private static String until(String command) {
        return " until " + command + "; do sleep 0.01; done;";
    }
}

package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests job logs and reports in cases that need shell redirections or a separate process. */
@Tag("slow")
class RecordFilesIT {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            braid run --joblog f echo < f                   | it is an input file
            braid run --jsonl --report f echo ::: a >> f    | standard output
            braid run --report /dev/stdout echo ::: a >> f  | standard output
            braid run -a g echo > g                         | this input is empty
            """)
    void a_file_used_in_a_shell_redirection_is_not_overwritten(String command, String message) throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "kept\n");

        Result result = new Shell(directory).run(command);

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains(message);
        assertThat(file).hasContent("kept");
    }

    @Test
    void a_job_log_or_report_can_be_written_to_a_redirected_stream() throws Exception {
        Result result = new Shell(directory).run("""
                echo kept > log
                braid run --jsonl --joblog /dev/stderr echo ::: a > run.jsonl 2>> log
                braid report run.jsonl /dev/stdout > page
                cut -f1 log; head -1 page
                """);

        assertThat(result).isEqualTo(new Result(0, "kept\nSeq\n1\n<!doctype html>\n", ""));
    }

    @Test
    void a_killed_run_releases_the_log_lock_even_if_its_job_and_watchdog_are_still_running() throws Exception {
        Result result = new Shell(directory).run("""
                mkfifo ready go
                braid run --grace 1h --joblog log sh -c 'trap "" TERM HUP; echo > ready; read x < go' ::: a & p=$!
                read x < ready; kill -KILL $p; wait $p
                braid run --joblog log --resume echo ::: a
                echo > go
                """);

        assertThat(result.out()).isEqualTo("a\n");
    }

    @Test
    void a_job_that_lacked_file_descriptors_is_omitted_from_the_log() throws Exception {
        // The limit leaves two spare descriptors, so that the JVM can open its jars. That is too few for the job, which needs six because
        // its block is larger than the pipe buffer.
        Result result = new Shell(directory).run("""
                mkfifo in
                braid run -j1 --pipe --joblog log wc < in & p=$!
                exec 3> in
                until [ -s log ]; do kill -0 $p || exit; sleep 0.01; done
                prlimit --pid $p --nofile=$(($(ls /proc/$p/fd | wc -l) + 2))
                seq 100000 >&3; exec 3>&-
                wait $p; echo $?; cut -f1 log
                """);

        assertThat(result.err()).contains("cannot create a pipe");
        assertThat(result.out()).isEqualTo("1\nSeq\n");
    }

    /** A file size limit stands in for the full disk. It cuts the first entry in its job number, or in its command. */
    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void a_briefly_full_disk_leaves_no_partial_entry_in_the_job_log(int freeBytes) throws Exception {
        Result result = new Shell(directory).run("""
                mkfifo in err
                braid run -j1 -N2 --joblog log true < in 2> err & p=$!
                exec 3> in 4< err
                until [ -s log ]; do kill -0 $p || exit; sleep 0.01; done
                prlimit --pid $p --fsize=$(($(wc -c < log) + %d)):
                seq 2 >&3
                read -r warning <&4
                prlimit --pid $p --fsize=unlimited:
                seq 3 4 >&3; exec 3>&-
                wait $p; echo $? "${warning%%:*}"; cut -f1 log
                seq 6 | braid run -N2 --joblog log --resume echo
                """.formatted(freeBytes));

        assertThat(result).isEqualTo(new Result(0, "1 braid run: the job log is incomplete\nSeq\n2\n1 2\n5 6\n", ""));
    }

    @Test
    void a_finished_job_closes_its_results_files_while_its_output_waits_behind_a_slow_job() throws Exception {
        // Job 3 starts once job 2 has finished, and lists Braid's open files while job 1 is still running.
        Result result = new Shell(directory).run("""
                mkfifo ready go
                braid run -j2 --results r ::: ': > ready; : < go' ': < ready; echo b' 'ls -l /proc/$PPID/fd > open 2>&1; : > go'
                grep -o '/r/./std.*' open | sort
                """);

        assertThat(result).isEqualTo(new Result(0, "b\n/r/1/stderr\n/r/1/stdout\n/r/3/stderr\n/r/3/stdout\n", ""));
    }

    @Test
    void earlier_results_stay_inside_the_working_directory() throws Exception {
        Result result = new Shell(directory).run("""
                mkdir here; cd here
                for input in a b; do braid run --results . echo ::: $input > /dev/null; done
                ls ..; cat */stdout .earlier.1/*/stdout
                """);

        assertThat(result.out()).isEqualTo("here\nb\na\n");
    }

    @Test
    void a_huge_job_number_in_a_damaged_log_does_not_exhaust_the_heap() throws Exception {
        Files.writeString(directory.resolve("log"), "999999999\t:\t0.0\t0.0\t0\t0\t1\t0\tx\n");

        assertThat(new Shell(directory).run("braid run --joblog log --resume echo ::: a")).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void a_device_used_as_the_job_log_is_not_locked() throws Exception {
        assertThat(new Shell(directory).run("braid run --joblog /dev/null braid run --joblog /dev/null true ::: a"))
                .isEqualTo(new Result(0, "", ""));
    }
}

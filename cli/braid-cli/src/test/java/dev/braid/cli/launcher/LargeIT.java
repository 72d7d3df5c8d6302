package dev.braid.cli.launcher;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.input.InputChecksum;
import dev.braid.cli.text.Bytes;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that memory use does not grow with the size of the input or output (P8). The launcher limits the heap to 128 MB. */
@Tag("slow")
class LargeIT {

    private static final long LIMIT_KB = 100_000;

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"10M, ''", "160M, ''", "160M, --unordered", "160M, --line-buffer", "50M, --jsonl"})
    void the_output_of_one_job_can_be_larger_than_the_heap(String size, String options) throws Exception {
        String pattern = "yes 'a line of text that says nothing' | head -c " + size;
        boolean isJson = options.contains("--jsonl");
        String own = isJson ? " | tr -d '\\n' | LC_ALL=C sed 's/.*\"stdout\":\"//; s/\".*//; s/\\\\n/\\n/g'" : "";
        String last = options.contains("--line-buffer") ? "; echo" : ""; // --line-buffer adds a missing final newline
        Shell shell = new Shell(directory);

        assertThat(shell.run("braid run " + options + " sh -c \"" + pattern + "\" ::: x" + own + " | md5sum"))
                .isEqualTo(shell.run("{ " + pattern + last + "; } | md5sum"));
    }

    @ParameterizedTest
    @CsvSource({
        "'-n echo', 1000000",
        "'-j 8 --timeout 5 true', -1",
        "'-j 8 --timeout 5 sh -c \"[ $1 != 1 ] || sleep 1000; echo a line of output\" _ {}', -1"
    })
    void a_million_input_lines_need_less_than_100_MB(String options, int lines) throws Exception {
        Path out = directory.resolve("out");
        Process bash = new Shell(directory).start("exec braid run " + options + " < <(seq 1000000) > " + out);
        assertThat(awaitPeakKb(bash)).isBetween(20_000L, LIMIT_KB);
        if (lines >= 0) {
            assertThat(bash.exitValue()).isZero();
            assertThat(Files.readAllLines(out)).hasSize(lines);
        } else {
            assertThat(bash.exitValue()).isEqualTo(124);
        }
    }

    /** The log is generated, because running its jobs would take minutes. Its entries and checksums follow those of a real job. */
    @Test
    void resuming_a_million_lines_needs_less_than_100_MB_more() throws Exception {
        Shell shell = new Shell(directory);
        shell.run("braid run --joblog log true ::: 1");
        try (var log = Files.newBufferedWriter(directory.resolve("log"), APPEND);
                var checksums = Files.newBufferedWriter(directory.resolve("log.braid-sums"), APPEND)) {
            for (int job = 2; job <= 1_000_000; job++) {
                String checksum = HexFormat.of().toHexDigits(InputChecksum.of(List.of(Bytes.of(String.valueOf(job)))));
                log.write(job + "\t:\t1.0\t1.0\t0\t0\t0\t0\ttrue " + job + "\n");
                checksums.write(job + "\t" + checksum + "\t1.0\n");
            }
        }

        long fresh = awaitPeakKb(shell.start("exec braid run -n true < <(seq 1000000) > /dev/null"));
        long resumed = awaitPeakKb(shell.start("exec braid run --joblog log --resume echo {#} {} < <(seq 1000000 -1 0) > out"));

        assertThat(directory.resolve("out")).hasContent("1000001 0");
        assertThat(resumed - fresh).isLessThan(LIMIT_KB);
    }

    private static long awaitPeakKb(Process process) throws IOException, InterruptedException {
        long peak = 0;
        while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peakKb(process.pid()));
        }
        return peak;
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "missing"})
    void P8_linked_lists_of_equal_length_can_be_larger_than_the_heap_with_or_without_disk_space(String temporary) throws Exception {
        Result result = new Shell(directory).run("seq -f %050000g 2000 >list; TMPDIR=" + temporary
                + " braid run --dry-run --link -a list -a <(cat list) echo {#} | tail -1");

        assertThat(result).isEqualTo(new Result(0, "echo 2000\n", ""));
    }

    @Test
    void P8_a_large_output_backlog_behind_a_slow_job_or_reader_is_printed_in_full() throws Exception {
        Shell shell = new Shell(directory);

        String many = "braid run -j 8 sh -c '[ $1 != 1 ] || { until [ $(cat done | wc -c) -ge 2200 ]; do sleep 0.1; done; }; printf . >> done;"
                + " printf %8000s' _ < <(seq 3000) | wc -c";
        assertThat(shell.run("touch done; " + many)).isEqualTo(new Result(0, "24000000\n", ""));
        String slow = "braid run -j 20 --line-buffer sh -c 'yes $1 | head -c 200000' _ < <(seq 100 299)";
        assertThat(shell.run(slow + " | { sleep 3; wc -c; }"))
                .as("the result with a slow reader").isEqualTo(new Result(0, "40000000\n", ""));
    }

    @Test
    void a_thousand_jobs_can_run_concurrently() throws Exception {
        // Each job records that it has started, and then blocks on a FIFO until all jobs have started. Polling instead would take minutes
        // on a busy machine.
        String gate = "mkfifo gate; touch come;"
                + " { until [ $(wc -c < come) = 1000 ]; do sleep 0.1; done; exec sleep 1000 3> gate; } > /dev/null 2>&1 & ";
        Result result = new Shell(directory).run(
                gate + "seq 1000 | braid run -j 1000 sh -c 'printf . >> come; : < gate; echo $1' _ {} | md5sum; kill $!");

        assertThat(result).isEqualTo(new Shell(directory).run("seq 1000 | md5sum"));
    }

    @Test
    void braid_report_handles_more_JSON_lines_than_fit_in_memory() throws Exception {
        String time = "2026-12-21T23:52:5";
        String line = "{\"seq\":&,\"input\":\"photos/&.jpg\",\"queued\":\"" + time + "6Z\",\"slot\":1,\"start\":\"" + time + "7Z\",\"end\":\"" + time
                + "8Z\",\"exit\":3,\"outcome\":\"failed\",\"stdout\":\"\",\"stderr\":\"no &\"}";

        assertThat(new Shell(directory).run("seq 200000 | sed 's~.*~" + line + "~' | braid report /dev/stdin run.html"))
                .isEqualTo(new Result(0, "run.html\n", ""));

        assertThat(Files.readString(directory.resolve("run.html")))
                .contains("\"succeeded\":0,\"failed\":200000,\"cancelled\":0}");
    }

    private static long peakKb(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst().orElse(0);
        } catch (IOException e) {
            return 0; // the process has exited
        }
    }
}

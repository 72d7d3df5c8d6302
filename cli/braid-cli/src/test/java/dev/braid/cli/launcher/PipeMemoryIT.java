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

/** Checks that {@code --pipe} uses at most 150 MB of memory plus the size of the blocks in flight. */
@Tag("slow")
class PipeMemoryIT {

    private static final long INPUT_BYTES = 200_000_000;

    /** Records the peak memory of the job's parent, the JVM. */
    private static final String RECORD_PEAK = "grep VmHWM /proc/$PPID/status >> peaks";

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"--pipe -j2, 4", "--spreadstdin -j1 --block 20m, 40", "--spreadstdin --recend none, 200"})
    void peak_memory_does_not_grow_with_the_input(String options, int megabytesInFlight) throws Exception {
        run(options + " sh -c 'wc -c; " + RECORD_PEAK + "' | awk '{ sum += $1 } END { print sum }'", megabytesInFlight);
    }

    @Test
    void finished_jobs_waiting_behind_a_slow_job_keep_no_blocks_or_output_in_memory() throws Exception {
        String firstWaitsForLast = "case $BRAID_SEQ in 1) : < gate;; 40) : > gate;; esac";

        run("--pipe -j2 --block 5m sh -c '" + firstWaitsForLast + "; cat; " + RECORD_PEAK + "' | wc -c", 15);
    }

    private void run(String arguments, int megabytesInFlight) throws Exception {
        Result result = new Shell(directory).run("mkfifo gate; yes 123456789 | head -c " + INPUT_BYTES + " | braid run " + arguments);

        assertThat(result).isEqualTo(new Result(0, INPUT_BYTES + "\n", ""));
        long peakKb = Files.readAllLines(directory.resolve("peaks")).stream()
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .max().orElseThrow();
        assertThat(peakKb * 1024 / 1_000_000).isBetween(20L, 150L + megabytesInFlight);
    }
}

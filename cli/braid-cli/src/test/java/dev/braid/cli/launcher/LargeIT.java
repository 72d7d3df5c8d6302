package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** P8: memory does not grow with the input or the outputs. The launcher gives the JVM 128 MB. */
@Tag("slow")
class LargeIT {

    private static final long LIMIT_KB = 100_000;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource({"10M, ''", "160M, ''", "160M, --unordered", "160M, --line-buffer", "50M, --jsonl"})
    void the_output_of_one_task_may_be_larger_than_the_memory(String size, String options) throws Exception {
        String pattern = "yes 'a line of text that says nothing' | head -c " + size;
        boolean isJson = options.contains("--jsonl");
        String own = isJson ? " | tr -d '\\n' | LC_ALL=C sed 's/.*\"stdout\":\"//; s/\".*//; s/\\\\n/\\n/g'" : "";
        String last = options.contains("--line-buffer") ? "; echo" : ""; // an unfinished last line gets a newline
        Shell shell = new Shell(folder);

        assertThat(shell.run("braid run " + options + " sh -c \"" + pattern + "\" ::: x" + own + " | md5sum"))
                .isEqualTo(shell.run("{ " + pattern + last + "; } | md5sum"));
    }

    @ParameterizedTest
    @CsvSource({
        "'-n echo', 1000000",
        "'-j 8 --timeout 5 true', -1",
        "'-j 8 --timeout 5 sh -c \"[ $1 != 1 ] || sleep 1000; echo a line of output\" _ {}', -1"
    })
    void a_million_lines_take_less_than_100_MB(String options, int lines) throws Exception {
        Path out = folder.resolve("out");
        Process bash = new Shell(folder).start("exec braid run " + options + " < <(seq 1000000) > " + out);
        long peak = 0;
        while (!bash.waitFor(20, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peakKb(bash.pid()));
        }
        assertThat(peak).isBetween(20_000L, LIMIT_KB);
        if (lines >= 0) {
            assertThat(bash.exitValue()).isZero();
            assertThat(Files.readAllLines(out)).hasSize(lines);
        } else {
            assertThat(bash.exitValue()).isEqualTo(124);
        }
    }

    @Test
    void P8_outputs_and_lines_behind_a_slow_task_may_be_large_and_many() throws Exception {
        Shell shell = new Shell(folder);

        String many = "braid run -j 8 sh -c '[ $1 != 1 ] || { until [ $(cat done | wc -c) -ge 2200 ]; do sleep 0.1; done; }; printf . >> done;"
                + " printf %8000s' _ < <(seq 3000) | wc -c";
        assertThat(shell.run("touch done; " + many)).isEqualTo(new Result(0, "24000000\n", ""));
        String slow = "braid run -j 20 --line-buffer sh -c 'yes $1 | head -c 200000' _ < <(seq 100 299)";
        assertThat(shell.run(slow + " | { sleep 3; wc -c; }")).as("a slow reader").isEqualTo(new Result(0, "40000000\n", ""));
    }

    @Test
    void a_thousand_processes_at_a_time() throws Exception {
        // Each process reports its arrival and waits at a FIFO that opens when all have arrived. If each polled for the others, a busy
        // machine would need minutes.
        String gate = "mkfifo gate; touch come;"
                + " { until [ $(wc -c < come) = 1000 ]; do sleep 0.1; done; exec sleep 1000 3> gate; } > /dev/null 2>&1 & ";
        Result result = new Shell(folder).run(
                gate + "seq 1000 | braid run -j 1000 sh -c 'printf . >> come; : < gate; echo $1' _ {} | md5sum; kill $!");

        assertThat(result).isEqualTo(new Shell(folder).run("seq 1000 | md5sum"));
    }

    @Test
    void JSON_lines_may_be_more_than_fit_into_the_memory() throws Exception {
        String time = "2026-12-21T23:52:5";
        String line = "{\"seq\":&,\"input\":\"photos/&.jpg\",\"queued\":\"" + time + "6Z\",\"slot\":1,\"start\":\"" + time + "7Z\",\"end\":\"" + time
                + "8Z\",\"exit\":3,\"outcome\":\"failed\",\"stdout\":\"\",\"stderr\":\"no &\"}";

        assertThat(new Shell(folder).run("seq 200000 | sed 's~.*~" + line + "~' | braid report /dev/stdin run.html")).isEqualTo(new Result(0, "run.html\n", ""));

        assertThat(Files.readString(folder.resolve("run.html"))).contains("\"succeeded\":0,\"failed\":200000,\"cancelled\":0,\"notStarted\":0}");
    }

    private static long peakKb(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst().orElse(0);
        } catch (IOException e) {
            return 0; // the process has ended
        }
    }
}

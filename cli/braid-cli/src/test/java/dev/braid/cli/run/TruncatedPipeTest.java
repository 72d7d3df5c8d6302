package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.FdInput;
import dev.braid.cli.run.Command.Result;
import dev.braid.cli.text.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a real pipe that ends where the buffer of a killed producer would. */
class TruncatedPipeTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"-j1, 10, 4096", "-k, 10, 8192", "-0, 0, 4096", "--csv, 10, 4096", "'-C ,', 10, 4096", "--skip-first-line, 10, 4096"})
    void an_unterminated_line_at_a_buffer_boundary_is_not_run_but_the_earlier_ones_are(String options, int terminator, int length)
            throws Exception {
        Result result = run(options + " echo", fill("a|b|".replace('|', (char) terminator), length));

        assertThat(result.status()).isOne();
        assertThat(result.out()).endsWith("b\n");
        assertThat(result.err()).contains("the last line was not run", "exactly " + length + " bytes", "terminate it with a newline");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-X", "-N 3", "--split-words -n 3", "--dry-run"})
    void no_job_gets_the_truncated_line(String options) throws Exception {
        Result result = run(options + " echo", fill("a\nb\n", 4096));

        assertThat(result.status()).isOne();
        assertThat(result.out()).doesNotContain("x");
    }

    @ParameterizedTest
    @CsvSource({
        "echo, 4095, ''", "echo, 4097, ''", "echo, 4095, '\n'", "echo, 4096, '\n'", "'-d , echo', 4096, ''", "--pipe cat, 4096, ''"
    })
    void any_other_last_line_is_run(String command, int length, String end) throws Exception {
        Result result = run(command, fill("a\nb\n", length) + end);

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("x");
    }

    @Test
    void a_regular_file_may_end_anywhere() throws Exception {
        Path file = Files.writeString(directory.resolve("list"), fill("a\n", 4096));

        assertThat(new Command().in(FdInput.open(Bytes.of(file.toString()))).run("true").status()).isZero();
    }

    private static String fill(String start, int length) {
        return start + "x".repeat(length - start.length());
    }

    private Result run(String commandLine, String input) throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        var producer = new FutureTask<>(() -> Files.writeString(pipe, input));
        Thread.ofPlatform().start(producer);
        Result result = new Command().in(FdInput.open(Bytes.of(pipe.toString()))).runLine(commandLine);
        producer.get();
        return result;
    }
}

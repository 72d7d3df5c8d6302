package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a resumed {@code --pipe} or {@code --pipe-part} run either processes exactly the remaining input or fails. */
class ResumedBlocksTest {

    @TempDir
    private Path directory = Path.of("");

    private Path log = directory;
    private Path input = directory;

    @BeforeEach
    void setUp() throws IOException {
        log = directory.resolve("log");
        input = Files.writeString(directory.resolve("input"), numbers(1, 1000));
    }

    @ParameterizedTest
    @CsvSource({
        "-j4 --pipepart --block -1, -j2 --pipepart --block -1",
        "-j4 --pipepart --block -1, -j9 --pipepart --block -2",
        "--pipepart --block 500, -j2 --pipepart --block -1",
        "-j4 --pipe --block 500, -j1 --pipe --block 500",
        "--pipe -N100, --pipe -L50 -N2 --block 2k",
        "--pipe --block 500 --recend \\n --recstart 1, --pipe --block 500 --recend \\n --recstart 1"
    })
    void the_remaining_input_is_processed_once(String before, String now) throws Exception {
        String first = start(before, "-le 2").out();

        assertThat(resume(now)).isEqualTo(new Result(0, numbers(1, 1000).substring(first.length()), ""));
        assertThat(resume(now)).isEqualTo(new Result(0, "", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "--pipepart --block 900, --pipepart --block 1800",
        "--pipepart --block 900, --pipe --block 900",
        "--pipepart --block 900, --pipepart --block -1 --recend 0",
        "--pipe --block 900, --pipe --block 1800",
        "--pipe --block 900, --pipe --block 900 -L4",
        "--pipe -N 100, --pipe --block 400",
        "--pipe -N 200, --pipe -N 200 -L2",
        "--pipe -N 200, --pipe -N 200 --recstart 1",
        "--pipe -N 200, --pipe -N 200 --header :",
        "--pipe -N 200, --pipe -N 200 --skip-first-line",
        "--pipe -N 200, -j1"
    })
    void changed_block_options_are_rejected_before_any_job_starts(String before, String now) throws Exception {
        start(before, "-eq 2");
        String logged = Files.readString(log);

        assertThatThrownBy(() -> resume(now)).isInstanceOf(UsageException.class).hasMessageContaining("written with " + before + ",");
        assertThat(log).hasContent(logged);
    }

    @Test
    void block_options_may_change_if_no_block_has_succeeded() throws Exception {
        start("--pipe -N200", "-eq 0");

        assertThat(resume("--pipe -N500")).isEqualTo(new Result(0, numbers(1, 1000), ""));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 999, 1001})
    void an_input_file_whose_size_has_changed_is_rejected(int lines) throws Exception {
        start("-j4 --pipepart --block -1", "-eq 2");
        Files.writeString(input, numbers(1, lines));

        assertThatThrownBy(() -> resume("-j4 --pipepart --block -1")).isInstanceOf(UsageException.class).hasMessageContaining("block 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x\na\nb\nc\n", "a\nb\nc\nd\n", "a\nb\n"})
    void resuming_fails_if_the_content_of_a_finished_block_has_changed(String now) throws Exception {
        Files.writeString(input, "a\nb\nc\n");
        start("--pipe -N2", "-gt 0");
        Files.writeString(input, now);

        Result result = resume("--pipe -N2");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("cannot resume");
    }

    /** The second script reads none of its block, which is larger than a pipe's buffer. */
    @ParameterizedTest
    @ValueSource(strings = {"cat", "true"})
    void a_finished_part_whose_contents_have_changed_is_rejected(String script) throws Exception {
        Files.writeString(input, numbers(100_000, 199_999));
        run("--pipepart --block 400k", script);
        assertThat(resume("--pipepart --block 400k")).isEqualTo(new Result(0, "", ""));

        Files.writeString(input, Files.readString(input).replace("199998", "199997"));

        assertThatThrownBy(() -> resume("--pipepart --block 400k")).isInstanceOf(UsageException.class).hasMessageContaining("block 2");
    }

    @Test
    void a_failed_part_may_be_corrected() throws Exception {
        Files.writeString(input, "bad\nbbb\n");
        start("--pipepart --block 3", "-eq 2");
        Files.writeString(input, "fix\nbbb\n");

        assertThat(resume("--pipepart --block 3")).isEqualTo(new Result(0, "fix\n", ""));
    }

    @Test
    void a_failed_block_may_be_corrected_and_new_blocks_may_be_appended() throws Exception {
        Files.writeString(input, "bad\nb\n");
        start("--pipe -N1", "-eq 2");
        Files.writeString(input, "corrected\nb\nc\n");

        assertThat(resume("--pipe -N1")).isEqualTo(new Result(0, "corrected\nc\n", ""));
    }

    /** Runs all blocks; only those whose number meets the condition succeed. */
    private Result start(String options, String condition) throws UsageException {
        return run("--keep-going " + options, "[ $BRAID_SEQ " + condition + " ] && cat");
    }

    private Result resume(String options) throws UsageException {
        return run("--resume-failed " + options, "cat");
    }

    private Result run(String options, String script) throws UsageException {
        Stream<String> rest = Stream.of("--joblog", log.toString(), "-a", input.toString(), "sh", "-c", script);
        return new Command().run(Stream.concat(Stream.of(options.split(" ", -1)), rest).toArray(String[]::new));
    }
}

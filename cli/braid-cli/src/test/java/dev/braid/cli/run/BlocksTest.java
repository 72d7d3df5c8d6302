package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --pipe} and {@code --pipe-part}, which pass a block of the input to each job. */
class BlocksTest {

    private static final String NUMBERS = IntStream.rangeClosed(1, 100_000).mapToObj(i -> i + "\n").collect(Collectors.joining());

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"--pipe", "--pipe --block 7", "--pipe --block 10K", "--pipe -N 30000", "--pipe-part --block 100K", "--pipe-part --block -3", "--pipe-part --block 10M"})
    void the_concatenated_blocks_equal_the_input(String options) throws Exception {
        String input = options.endsWith("7") ? NUMBERS.substring(0, 500) : NUMBERS;
        Path file = Files.writeString(directory.resolve("numbers"), input);

        Result result = new Command().run(("-j2 " + options + " -a " + file + " cat").split(" "));

        assertThat(result.status()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out().equals(input)).isTrue();
    }

    @Test
    void blocks_are_split_at_record_boundaries() throws UsageException {
        assertThat(Command.reading("aa\nbbbb\ncc\nd").run("--pipe", "--block", "5", "sh", "-c", "tr '\\n' .; echo")).isEqualTo(new Result(0, "aa.\nbbbb.\ncc.d\n", ""));
        assertThat(Command.reading("aa\nbb\ncc\n").run("--pipe", "-N2", "wc", "-l").out()).isEqualTo("2\n1\n");
        assertThat(Command.reading(">a\nx\n>b\n>c\ny\n").run("--pipe", "-N1", "--recstart", ">", "sh", "-c", "tr '\\n' .; echo").out()).isEqualTo(">a.x.\n>b.\n>c.y.\n");
        assertThat(Command.reading("a, b, c").run("--pipe", "-N1", "--recend", ", ", "sh", "-c", "cat; echo '|'").out()).isEqualTo("a, |\nb, |\nc|\n");
    }

    @ParameterizedTest
    @CsvSource({"--pipe", "--pipe-part"})
    void the_header_is_repeated_at_the_start_of_each_block(String option) throws Exception {
        Path file = Files.writeString(directory.resolve("table"), "name\na\nb\nc\n");

        assertThat(new Command().run(option, "--header", ":", "--block", "4", "-a", file.toString(), "sh", "-c", "tr '\\n' .; echo").out())
                .startsWith("name.a.").contains("\nname.").endsWith("c.\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', value = {
        "-N1 ~ id.1.|id.2.|id.33333.|", "--block 4 ~ id.1.2.|id.33333.|", "--block 2 ~ id.1.|id.2.|id.33333.|", "-N2 ~ id.1.2.|id.33333.|"
    })
    void the_header_appears_once_per_block_and_does_not_count_as_a_record(String options, String blocks) throws UsageException {
        String[] command = ("--pipe --header : " + options + " sh -c").split(" ");

        assertThat(Command.reading("id\n1\n2\n33333\n").run(Stream.concat(Stream.of(command), Stream.of("tr '\\n' .; printf '|'")).toArray(String[]::new)).out())
                .isEqualTo(blocks);
    }

    @Test
    void the_pipe_part_option_requires_a_regular_file_of_known_size() throws UsageException {
        for (String file : List.of("/dev/null", "/proc/meminfo")) {
            assertThat(new Command().run("--pipe-part", "-a", file, "cat")).isEqualTo(
                    new Result(1, "", "braid run: " + file + ": cannot be read: not a regular file of known size; use --pipe instead\n"));
        }
    }

    @Test
    void a_job_may_exit_without_reading_its_whole_block() throws UsageException {
        assertThat(Command.reading(NUMBERS).run("--pipe", "--block", "200K", "head", "-n1").out()).hasLineCount(3).startsWith("1\n");
        assertThat(Command.reading(NUMBERS).run("--pipe", "true")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void a_failed_block_can_be_retried_and_is_reported_with_its_byte_range() throws Exception {
        String script = "n=$(cat); [ -e $0 ] && echo $n || { touch $0; exit 3; }";

        assertThat(Command.reading("a\nb\n").run("--pipe", "--retries", "2", "sh", "-c", script, directory.resolve("tried").toString()))
                .isEqualTo(new Result(0, "a b\n", ""));
        assertThat(Command.reading("a\nb\n").run("--pipe", "false").err()).startsWith("braid run: line 1 (\"bytes 0-3\"): exit status 1");
    }

    @Test
    void empty_input_runs_no_jobs() throws UsageException {
        assertThat(Command.reading("").run("--pipe", "echo", "x")).isEqualTo(new Result(0, "", ""));
    }
}

package dev.braid.cli.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.MockContainer;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code --link} with a list that is too long to stay on the heap. */
class LinkedListsTest {

    private static final int ROWS = 1_000;

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"ext4, 0, .", "tmpfs, 1000000000, .", "ext4, 1000000000, missing"})
    void a_long_list_wraps_around_if_there_is_disk_space_or_memory(String fileSystem, long memory, String temporary) throws Exception {
        Result result = link(3 * ROWS + 1, MockContainer.create(directory, memory, fileSystem), temporary);

        assertThat(result).isEqualTo(new Result(0, commands(3 * ROWS + 1), ""));
    }

    @Test
    void a_list_that_cannot_be_stored_fails_the_run_only_when_it_has_to_wrap_around() throws Exception {
        Result result = link(ROWS + 1, MockContainer.create(directory, 0, "tmpfs"), ".");

        assertThat(result.status()).isOne();
        assertThat(result.out()).isEqualTo(commands(ROWS));
        assertThat(result.err()).contains("--link cannot repeat the shorter list", "memory-backed", "set TMPDIR");
    }

    @Test
    void an_invalid_line_stays_invalid_when_its_list_wraps_around() throws Exception {
        Result result = Command.reading("a\0b\n").runLine("--dry-run --link echo :::: - ::: 1 2");

        assertThat(result.err().lines()).hasSize(2).allMatch(line -> line.contains("NUL byte"));
    }

    private Result link(int partners, MockContainer container, String temporary) throws Exception {
        Path other = Files.writeString(directory.resolve("other"), "partner\n" + lines(partners, String::valueOf));
        return Command.reading("padding,id\n" + lines(ROWS, i -> "é".repeat(250) + "," + i))
                .on(container)
                .with("TMPDIR", directory.resolve(temporary).toString())
                .run("--dry-run", "--link", "-C", ",", "--header", ":", "echo", "{#}", "{id}", "{partner}", "::::", "-", other.toString());
    }

    private static String commands(int count) {
        return lines(count, i -> "echo " + (i + 1) + " " + i % ROWS + " " + i);
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(joining("\n", "", "\n"));
    }
}

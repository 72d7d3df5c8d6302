package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.MockContainer;
import dev.braid.cli.run.Command.Result;
import dev.braid.fixtures.os.Errno;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code --pipe} in a mock container that has memory for only 4 MB of blocks, so a leaked block would stall the run. */
class PipeInContainerTest {

    private static final int INPUT_BYTES = 7 << 20;

    private final byte[] input = new byte[INPUT_BYTES];
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    private Path root = Path.of("");

    PipeInContainerTest() {
        new Random(1).nextBytes(input);
    }

    @Test
    void a_block_that_does_not_fit_in_memory_spills_to_an_anonymous_file() throws Exception {
        Path temporary = Files.createDirectory(root.resolve("tmp"));

        Result result = command("ext4").with("TMPDIR", temporary.toString())
                .run("--pipe", "-j1", "--block", "8M", "sh", "-c", "ls -A \"$0\"; cat", temporary.toString());

        assertCopied(result);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j1", "-j8"})
    void input_larger_than_memory_can_be_processed_and_retried_without_a_disk(String jobs) throws Exception {
        String failOnce = "! mkdir \"$0/$BRAID_SEQ\" 2>/dev/null && cat";

        assertCopied(command("tmpfs")
                .run("--pipe", jobs, "--block", "3M", "--retries", "2", "--backoff", "1ms", "sh", "-c", failOnce, root.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "--dry-run cat, 0", "--unordered true, 0", "--keep-going --retries 2 false, 1", "false, 1", "'--halt soon,fail=1 false', 1"
    })
    void unread_blocks_do_not_stall_the_run(String options, int status) throws Exception {
        Result result = command("tmpfs").run(("--pipe -j4 --block 3M " + options).split(" ", -1));

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.err()).doesNotContain("does not fit");
    }

    @Test
    void a_resumed_run_releases_the_blocks_that_it_skips() throws Exception {
        String[] arguments = {"--pipe", "--block", "3M", "--joblog", root.resolve("log").toString(), "--resume", "cat"};
        assertCopied(command("tmpfs").run(arguments));

        assertCopied(command("tmpfs").run(arguments));
    }

    static Stream<Arguments> unusableDirectories() {
        return Stream.of(Arguments.of("tmpfs", "its file system is also memory-backed"), Arguments.of("ext4", Errno.ENOENT.message()));
    }

    @ParameterizedTest
    @MethodSource("unusableDirectories")
    void the_run_fails_if_a_block_fits_neither_in_memory_nor_on_disk(String fileSystem, String reason) throws Exception {
        Result result = command(fileSystem).with("TMPDIR", root.resolve("missing").toString()).run("--pipe", "--block", "6M", "cat");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("a block does not fit in the 4 MB of memory", reason, "use smaller blocks, set TMPDIR");
    }

    private Command command(String fileSystem) throws IOException {
        return Command.reading(input).out(out).on(MockContainer.create(root, 64 << 20, fileSystem));
    }

    private void assertCopied(Result result) {
        assertThat(result.status()).as(result.err()).isZero();
        assertThat(Arrays.mismatch(out.toByteArray(), input)).as("the first wrong byte").isEqualTo(-1);
    }
}

package dev.braid.examples.walk;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.examples.walk.DiskUsage.Usage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskUsageTest {

    /** Far exceeds the concurrency limit, so that most directories are still queued when the walk fails. */
    private static final int DIRECTORIES = 200;

    @TempDir
    private Path tempDir = Path.of("");

    private Path file(String name, int bytes) throws IOException {
        Path file = tempDir.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, new byte[bytes]);
    }

    /** Computes the expected disk usage with a sequential walk. */
    private static SortedMap<Path, Usage> plain(Path root) throws IOException {
        SortedMap<Path, Usage> usage = new TreeMap<>(Map.of(root, Usage.NONE));
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : (Iterable<Path>) tree::iterator) {
                boolean directory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
                boolean file = Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
                Path top = directory || path.getNameCount() > root.getNameCount() + 1
                        ? root.resolve(root.relativize(path).getName(0))
                        : root;
                usage.merge(path.equals(root) ? root : top, file ? new Usage(1, Files.size(path)) : Usage.NONE, Usage::plus);
            }
        }
        return usage;
    }

    private static SortedMap<Path, Usage> usage(Path root) throws IOException, InterruptedException {
        List<SortedMap<Path, Usage>> usage = new ArrayList<>();
        assertNothingLeaks(() -> usage.add(DiskUsage.of(root, DiskUsage.WALK)));
        return usage.getFirst();
    }

    @Test
    void files_and_bytes_are_totaled_per_top_level_directory() throws Exception {
        file("here", 5);
        file("a/one", 10);
        file("a/deep/er/two", 200);
        file("b/three", 3_000);
        Files.createDirectories(tempDir.resolve("empty/emptier"));

        assertThat(usage(tempDir))
                .isEqualTo(Map.of(
                        tempDir, new Usage(1, 5),
                        tempDir.resolve("a"), new Usage(2, 210),
                        tempDir.resolve("b"), new Usage(1, 3_000),
                        tempDir.resolve("empty"), Usage.NONE));
    }

    @Test
    void the_totals_for_a_deep_and_wide_tree_match_a_sequential_walk() throws Exception {
        file("deep/" + "d/".repeat(300) + "bottom", 7);
        for (int i = 0; i < 2_000; i++) {
            Files.createDirectories(tempDir.resolve("wide/" + i % 40 + "/" + i));
        }
        for (int i = 0; i < 500; i++) {
            file("wide/" + i % 40 + "/" + i + "/file", i);
        }
        file("here", 1);

        SortedMap<Path, Usage> usage = usage(tempDir);

        assertThat(usage)
                .isEqualTo(plain(tempDir))
                .containsEntry(tempDir.resolve("deep"), new Usage(1, 7))
                .containsEntry(tempDir.resolve("wide"), new Usage(500, 499 * 500 / 2));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void symbolic_links_are_not_followed() throws Exception {
        Path inner = tempDir.resolve("tree/a");
        file("tree/a/file", 10);
        Files.createSymbolicLink(inner.resolve("up"), tempDir.resolve("tree"));
        Files.createSymbolicLink(inner.resolve("out"), tempDir);
        Files.createSymbolicLink(inner.resolve("twin"), inner.resolve("file"));
        Files.createSymbolicLink(inner.resolve("dangling"), tempDir.resolve("nowhere"));
        file("outside", 99);

        assertThat(usage(tempDir.resolve("tree")))
                .isEqualTo(Map.of(tempDir.resolve("tree"), Usage.NONE, inner, new Usage(1, 10)));
    }

    @Test
    void P2_P3_the_first_unreadable_directory_aborts_the_walk() throws Exception {
        for (int i = 0; i < DIRECTORIES; i++) {
            Files.createDirectory(tempDir.resolve("d" + i));
        }
        var remover = new DirectoryRemover();
        FanOut policy = DiskUsage.WALK.withLimit(4).withObserver(remover);

        assertNothingLeaks(() -> assertThatThrownBy(() -> DiskUsage.of(tempDir, policy))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageStartingWith(tempDir.resolve("d").toString()));

        assertThat(remover.begun).as("started tasks (the root plus at most four subdirectories)").hasValueBetween(2, 1 + 4);
    }

    /** Deletes all subdirectories after the walk has listed them, but before it can read them. */
    private final class DirectoryRemover implements Observer {

        private final AtomicInteger begun = new AtomicInteger();
        private final CountDownLatch removed = new CountDownLatch(1);

        @Override
        public void taskStarted(Task task) {
            begun.incrementAndGet();
            if (task.index() > 0) {
                try {
                    removed.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
            if (task.index() == 0) {
                try {
                    for (int i = 0; i < DIRECTORIES; i++) {
                        Files.delete(tempDir.resolve("d" + i));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                } finally {
                    removed.countDown();
                }
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void the_error_for_an_unreadable_directory_includes_its_path() throws Exception {
        Path secret = tempDir.resolve("a/secret");
        file("a/secret/file", 10);
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("---------"));
        try {
            assumeFalse(Files.isReadable(secret), "the root user can read everything");

            assertThat(errorOf(tempDir.toString())).startsWith("walk: " + secret + " cannot be read: ");
        } finally {
            Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rwx------"));
        }
    }

    @Test
    void the_error_for_a_missing_root_includes_its_path() throws InterruptedException {
        Path missing = tempDir.resolve("nowhere");

        assertThat(errorOf(missing.toString())).isEqualTo("walk: " + missing + ": there is no such file or directory\n");
    }

    @Test
    void the_program_prints_an_error_if_the_root_is_not_a_directory() throws Exception {
        Path file = file("file", 1);

        assertThat(errorOf(file.toString())).isEqualTo("walk: " + file + " is not a directory\n");
    }

    @Test
    void the_program_prints_a_usage_message_for_invalid_arguments() throws InterruptedException {
        assertThat(errorOf()).isEqualTo("usage: walk DIR\n");
        assertThat(errorOf("a", "b")).isEqualTo("usage: walk DIR\n");
    }

    @Test
    void the_program_prints_the_disk_usage_of_each_directory() throws Exception {
        file("here", 5);
        file("a/one", 1_000);
        file("a/two", 234);
        var out = new ByteArrayOutputStream();

        int status = DiskUsage.run(new String[] {tempDir.toString()}, new PrintStream(out), System.err);

        assertThat(status).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8).lines()).containsExactly(
                "                 5          1  " + tempDir,
                "             1,234          2  " + tempDir.resolve("a"),
                "             1,239          3  total");
    }

    private static String errorOf(String... args) throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        assertThat(DiskUsage.run(args, new PrintStream(out), new PrintStream(err))).isNotZero();
        assertThat(out.size()).isZero();
        return err.toString(StandardCharsets.UTF_8);
    }
}

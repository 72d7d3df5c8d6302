package dev.braid.view;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.view.internal.file.FileFormat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what happens to a report or trace file between runs. */
@ParameterizedClass
@EnumSource(FileFormat.class)
class IdleFileTest {

    private final FileFormat format;
    private final Path file;
    private final Path other;
    private FanOut policy;

    IdleFileTest(FileFormat format, @TempDir Path directory) throws IOException {
        this.format = format;
        this.file = directory.toRealPath().resolve("run");
        this.other = file.resolveSibling("other");
        this.policy = writingTo(file);
    }

    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    @Test void the_file_is_open_only_while_a_run_is_active() throws Exception {
        assertThat(isOpen()).isFalse();

        policy.withName("run-outer").forEach(List.of(1), _ -> {
            run("inner");
            assertThat(isOpen()).isTrue();
        });

        assertThat(isOpen()).isFalse();
        assertThat(runsIn(file)).containsExactly("outer", "inner");
    }

    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    @Test void overlapping_runs_are_all_recorded_and_leave_the_file_closed() throws Exception {
        List<String> names = IntStream.range(0, 100).mapToObj(String::valueOf).toList();

        FanOut.limit(3).forEach(names, this::run);

        assertThat(isOpen()).isFalse();
        assertThat(runsIn(file)).containsExactlyInAnyOrderElementsOf(names);
    }

    @Test void an_interrupted_caller_loses_no_run() throws Exception {
        Thread caller = Thread.currentThread();
        assertThatThrownBy(() -> policy.withName("run-interrupted").forEach(List.of(1), _ -> {
            caller.interrupt();
            Thread.sleep(Long.MAX_VALUE);
        })).isInstanceOf(InterruptedException.class);
        run("next");

        assertThat(runsIn(file)).containsExactly("interrupted", "next");
    }

    @Test void a_moved_file_is_left_alone_and_later_runs_go_to_a_new_one() throws Exception {
        run("first");
        Files.move(file, other);
        run("second");
        run("third");

        assertThat(runsIn(other)).containsExactly("first");
        assertThat(runsIn(file)).containsExactly("second", "third");
    }

    @Test void a_file_with_other_content_is_started_again() throws Exception {
        run("first");
        for (int length : new int[] {(int) Files.size(file), 0, 500_000}) {
            Files.writeString(file, "x".repeat(length));
            run("next");

            assertThat(runsIn(file)).containsExactly("next");
        }
    }

    @Test void a_touched_file_keeps_its_runs() throws Exception {
        run("first");
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        run("second");

        assertThat(runsIn(file)).containsExactly("first", "second");
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    @Test void a_file_that_takes_the_place_of_the_first_is_private_too() throws Exception {
        Files.delete(file);
        run("first");
        assertPrivate(file);

        Files.setPosixFilePermissions(Files.copy(file, other), PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(other, file, REPLACE_EXISTING);
        run("second");
        assertPrivate(file);
        assertThat(runsIn(file)).containsExactly("first", "second");
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    @Test void appending_keeps_the_permissions_that_the_user_has_set() throws Exception {
        var shared = PosixFilePermissions.fromString("rw-r--r--");
        Files.setPosixFilePermissions(file, shared);
        run("first");

        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(shared);
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    @Test void runs_go_to_the_original_target_of_a_symbolic_link() throws Exception {
        Path target = file.resolveSibling("target");
        Path link = Files.createSymbolicLink(file.resolveSibling("latest"), target);
        policy = writingTo(link);
        run("first");
        Files.delete(link);
        Files.createSymbolicLink(link, Files.writeString(other, "unrelated"));
        run("second");

        assertThat(runsIn(target)).containsExactly("first", "second");
        assertPrivate(target);
        assertThat(other).hasContent("unrelated");
    }

    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    @Test void a_link_that_replaces_the_file_causes_a_warning_and_recording_resumes_once_it_is_gone() throws Exception {
        var warning = new CompletableFuture<String>();
        Logger logger = Logger.getLogger("dev.braid.view");
        logger.setFilter(entry -> !warning.complete(entry.getMessage()));
        try {
            Files.delete(file);
            Files.createSymbolicLink(file, Files.writeString(other, "unrelated"));
            policy.withName("run-lost").forEach(List.of(1), _ -> {
                run("lost");
                assertThat(other).hasContent("unrelated");
                Files.delete(file);
                run("recorded");
            });

            assertThat(runsIn(file)).containsExactly("recorded");
            assertThat(warning.get()).isEqualTo(file + " is incomplete");
        } finally {
            logger.setFilter(null);
        }
    }

    private FanOut writingTo(Path path) {
        return FanOut.limit(2).withObserver(format == FileFormat.REPORT ? Report.toFile(path) : Trace.toFile(path));
    }

    private void run(String name) throws InterruptedException {
        assertThat(policy.withName("run-" + name).map(List.of("a"), String::length)).containsExactly(1);
    }

    /** Checks that a file is complete and has no negative timestamps, and returns the names of its runs. */
    private List<String> runsIn(Path path) throws IOException {
        String text = Files.readString(path);
        switch (format) {
            case REPORT -> assertThat(text).startsWith("<!doctype html>").containsOnlyOnce("\n{\"braid\":1,").endsWith("</script>\n");
            case TRACE -> assertThat(text).startsWith("[\n{").containsOnlyOnce("\n]").endsWith("}\n]\n");
        }
        assertThat(text).doesNotContain("\"began\":-", "\"ts\":-");
        return Pattern.compile("\"name\":\"run-(\\w+)\"").matcher(text).results().map(found -> found.group(1)).toList();
    }

    private static void assertPrivate(Path path) throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path))).isEqualTo("rw-------");
    }

    private boolean isOpen() throws IOException {
        for (File descriptor : Objects.requireNonNull(new File("/proc/self/fd").listFiles())) {
            if (descriptor.getCanonicalFile().equals(file.toFile())) {
                return true;
            }
        }
        return false;
    }
}

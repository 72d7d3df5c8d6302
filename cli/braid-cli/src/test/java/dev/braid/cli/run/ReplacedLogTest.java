package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a run without {@code --resume} does to an existing job log. */
class ReplacedLogTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void the_log_of_a_stopped_run_is_moved_aside_and_can_be_resumed_from_there() throws Exception {
        run("log", "-j1 test a = ::: a b c");

        Result result = run("log", "echo ::: x");

        assertThat(result.status()).isZero();
        assertThat(result.out()).isEqualTo("x\n");
        assertThat(result.err()).hasLineCount(1).contains("--resume --joblog " + directory.resolve("log.1"));
        assertThat(directory.resolve("log")).content().hasLineCount(2);
        assertThat(run("log.1", "--resume-failed echo ::: c b a").out()).isEqualTo("c\nb\n");
    }

    @Test
    void unprinted_output_is_moved_aside_with_the_log() throws Exception {
        run("log", "echo ::: a");
        Files.writeString(Files.createDirectory(directory.resolve("log.waiting")).resolve("1.out"), "saved\n");

        assertThat(run("log", "echo ::: a").out()).isEqualTo("a\n");
        assertThat(run("log", "--resume echo ::: a").out()).isEmpty();
        assertThat(run("log.1", "--resume echo ::: a").out()).isEqualTo("saved\n");
    }

    @Test
    void a_log_of_unknown_origin_is_moved_to_the_first_unused_name() throws Exception {
        String foreign = "1\t:\t1.0\t1.0\t0\t2\t0\t0\techo z\n";
        run("log", "echo ::: a");
        Files.writeString(directory.resolve("log"), foreign);
        Files.writeString(directory.resolve("log.1"), "mine");

        run("log", "echo ::: a");

        assertThat(directory.resolve("log.1")).hasContent("mine");
        assertThat(directory.resolve("log.2")).hasContent(foreign);
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo ::: a b", "-k false ::: a b", "-X echo ::: a b", "-j1 --halt now,success=1 echo ::: a b c", "--pipe cat"})
    void repeating_a_finished_run_leaves_no_extra_files(String command) throws Exception {
        run("log", command);

        assertThat(run("log", command).err()).doesNotContain("moved");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("log", "log.braid-sums");
    }

    @Test
    void a_run_that_was_finished_by_resuming_is_replaced() throws Exception {
        run("log", "-j1 test a = ::: a b c");
        run("log", "--resume-failed true ::: a b c");

        assertThat(run("log", "true ::: a")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void a_run_whose_last_job_was_cancelled_is_not_finished() throws Exception {
        Path started = directory.resolve("started");
        run("log", "-j2 ::: 'touch " + started + "; sleep 1000' 'until [ -e " + started + " ]; do sleep 0.01; done; false'");

        assertThat(run("log", "true ::: a").err()).contains("moved to");
    }

    @Test
    void a_new_log_is_private_but_a_continued_one_keeps_its_permissions() throws Exception {
        Path log = directory.resolve("log");
        run("log", "true ::: a");
        assertThat(List.of(permissions(log), permissions(directory.resolve("log.braid-sums")))).containsOnly("rw-------");

        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));
        run("log", "--resume true ::: a b");
        assertThat(permissions(log)).isEqualTo("rw-r--r--");

        run("log", "true ::: a");
        assertThat(permissions(log)).isEqualTo("rw-------");
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private Result run(String log, String command) throws UsageException {
        return Command.reading("a\n").runLine("--joblog " + directory.resolve(log) + " " + command);
    }
}

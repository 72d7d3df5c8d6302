package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a {@code --results} directory holds the output of one run, and that the output of earlier runs is not lost. */
class ResultDirectoryTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void the_output_for_other_inputs_is_moved_aside() throws Exception {
        run("echo ::: a b c");

        Result result = run("echo ::: z a");

        assertThat(result.status()).isZero();
        assertThat(result.err()).hasLineCount(1).contains("moved to " + directory.toRealPath().resolve("out.1"));
        assertThat(outputs("out")).isEqualTo("z\na\n");
        assertThat(outputs("out.1")).isEqualTo("a\nb\nc\n");
        assertThat(directory.resolve("out/3")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo ::: a b                     | echo ::: a b
            echo ::: a b                     | echo ::: c b a
            -j1 -X echo ::: a b c            | -j3 -X echo ::: a b c
            --pipe -N2 cat                   | --pipe -N2 cat
            --pipepart --block 2 -a LIST cat | --pipepart --block 2 -a LIST cat
            """)
    void repeating_all_inputs_replaces_their_output_silently(String before, String now) throws Exception {
        Files.writeString(directory.resolve("list"), numbers(1, 5));
        run(before);

        Result result = run(now);

        assertThat(result.status()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(outputs("out")).isEqualTo(result.out());
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("list", "out");
    }

    @Test
    void a_repetition_that_stops_early_neither_mixes_nor_loses_output() throws Exception {
        run("echo old ::: a b c");

        run("-j1 'echo new {}; false' ::: a b c");

        assertThat(outputs("out")).isEqualTo("new a\n");
        assertThat(outputs("out.1")).isEqualTo("old a\nold b\nold c\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -N2 echo ::: 1 2                | -N2 echo ::: 2 1
            --header : echo ::: rate 1 2    | --header : echo ::: seed 1 2
            """)
    void the_same_values_in_other_roles_are_other_inputs(String before, String now) throws Exception {
        String printed = run(before).out();

        run(now);

        assertThat(outputs("out.1")).isEqualTo(printed);
    }

    @Test
    void output_that_another_program_has_replaced_is_kept() throws Exception {
        run("echo ::: a");
        Path replaced = Files.writeString(directory.resolve("out/1/stdout"), "other\n");
        Files.setLastModifiedTime(replaced, FileTime.from(Files.getLastModifiedTime(replaced).toInstant().plusSeconds(10)));

        run("echo ::: a");

        assertThat(outputs("out.1")).isEqualTo("other\n");
    }

    @Test
    void repeating_a_run_that_cancels_a_job_leaves_no_extra_directory() throws Exception {
        String slow = "echo started; sleep 1000";
        String fast = "until [ -s " + directory.resolve("out/1/stdout") + " ]; do sleep 0.01; done";
        for (int i = 0; i < 2; i++) {
            assertThat(run("-j2 --halt now,success=1 ::: '" + slow + "' '" + fast + "'").status()).isZero();
        }

        assertThat(directory.toFile().list()).containsExactly("out");
    }

    @Test
    void the_checksums_are_as_accessible_as_the_output_so_that_a_group_can_share_the_directory() throws Exception {
        run("echo ::: a");

        assertThat(Files.getPosixFilePermissions(directory.resolve("out/.braid-sums")))
                .isEqualTo(Files.getPosixFilePermissions(directory.resolve("out/1/stdout")));
    }

    @Test
    void the_output_for_other_blocks_is_kept() throws Exception {
        run("--pipe cat");

        Command.reading(numbers(5, 9)).runLine("--results " + directory.resolve("out") + " --pipe cat");

        assertThat(outputs("out.1")).isEqualTo(numbers(1, 5));
    }

    @Test
    void output_of_an_earlier_version_is_kept_because_its_inputs_are_unknown() throws Exception {
        run("echo ::: a");
        Files.delete(directory.resolve("out/.braid-sums"));

        run("echo new ::: a");

        assertThat(outputs("out.1")).isEqualTo("a\n");
    }

    @Test
    void a_run_without_jobs_does_not_pass_off_earlier_output_as_its_own() throws Exception {
        run("echo ::: a");

        run("-a /dev/null echo");

        assertThat(outputs("out")).isEmpty();
        assertThat(outputs("out.1")).isEqualTo("a\n");
    }

    @Test
    void other_files_stay_in_the_directory() throws Exception {
        run("echo ::: a b");
        Path notes = Files.writeString(directory.resolve("out/2/notes"), "mine");

        run("echo ::: z");

        assertThat(notes).hasContent("mine");
    }

    @Test
    void a_resumed_run_adds_to_the_directory() throws Exception {
        run("--joblog LOG echo ::: a b");

        assertThat(run("--joblog LOG --resume echo ::: new a b")).isEqualTo(new Result(0, "new\n", ""));
        assertThat(outputs("out")).isEqualTo("a\nb\nnew\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOG", "LOG-new"})
    void a_resumed_run_does_not_add_to_the_output_of_another_run(String log) throws Exception {
        run("--joblog LOG echo ::: a");
        run("echo ::: x y z");

        run("--joblog " + log + " --resume echo ::: a b");

        assertThat(outputs("out")).doesNotContain("x", "z");
        assertThat(outputs("out.2")).isEqualTo("x\ny\nz\n");
    }

    @Test
    void a_job_fails_if_its_input_has_been_moved_aside() throws Exception {
        run("echo ::: a b");

        Result result = Command.reading("/dev/null\n" + directory.resolve("out/2/stdout") + "\n")
                .runLine("-j1 --results " + directory.resolve("out") + " cat");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("--results would replace this input");
        assertThat(outputs("out.1")).isEqualTo("a\nb\n");
    }

    @Test
    void two_runs_cannot_share_the_directory() throws Exception {
        Path go = directory.resolve("go");
        var first = new FutureTask<>(() -> run("'echo {}; until [ -e " + go + " ]; do sleep 0.01; done' ::: a"));
        Thread.startVirtualThread(first);
        try {
            Command.awaitLines(1, directory.resolve("out/1/stdout"));

            assertThatThrownBy(() -> run("echo ::: b")).isInstanceOf(UsageException.class).hasMessageContaining("another run is using");
        } finally {
            Command.create(go);
            assertThat(first.get()).isEqualTo(new Result(0, "a\n", ""));
        }
    }

    /** Returns the standard output of all jobs, in the order of their numbers. */
    private String outputs(String name) throws IOException {
        var all = new StringBuilder();
        for (int job = 1; job <= 9; job++) {
            Path file = directory.resolve(name + "/" + job + "/stdout");
            all.append(Files.exists(file) ? Files.readString(file) : "");
        }
        return all.toString();
    }

    private Result run(String command) throws UsageException {
        return Command.reading(numbers(1, 5)).runLine("--results " + directory.resolve("out") + " "
                + command.replace("LOG", directory.resolve("log").toString()).replace("LIST", directory.resolve("list").toString()));
    }
}

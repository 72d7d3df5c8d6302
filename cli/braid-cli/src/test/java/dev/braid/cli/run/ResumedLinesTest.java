package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a resumed run with one line per job matches the jobs by their input. */
class ResumedLinesTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b   | new a b   | 3:new
            a b   | b a       |
            a b c | a c       |
            a b   | a B       | 3:B
            a b   | x a y b z | 3:x 4:y 5:z
            a a   | a a a     | 3:a
            a b a | a a b b   | 4:b
            """)
    void only_new_lines_run_and_they_get_unused_numbers(String before, String now, @Nullable String expected) throws Exception {
        run(before, "true");

        assertThat(run(now, "--resume echo {#}:{}")).isEqualTo(new Result(0, lines(expected), ""));
        assertThat(run(now, "--resume echo {#}:{}")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void each_line_succeeds_exactly_once_under_one_number_however_the_list_is_edited() throws Exception {
        var random = new Random(Long.getLong("braid.seed.base", 1));
        List<String> done = new ArrayList<>();
        Set<String> numbers = new HashSet<>();
        List<String> list = new ArrayList<>();
        for (int round = 0; round < 12; round++) {
            for (int i = 0; i < 4; i++) {
                list.add("line" + random.nextInt(12));
            }
            Collections.shuffle(list, random);

            Result result = run(String.join(" ", list), "--resume-failed -k -j3 '[ $(({#} % 3)) != " + round % 3 + " ] && echo {#} {}'");

            for (String job : result.out().lines().toList()) {
                assertThat(numbers.add(job.split(" ", -1)[0])).as("the number of %s is unused", job).isTrue();
                done.add(job.split(" ", -1)[1]);
            }
        }
        done.addAll(run(String.join(" ", list), "--resume-failed echo").out().lines().toList());

        assertThat(done).containsExactlyInAnyOrderElementsOf(list);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--group", "--line-buffer --keep-order"})
    void output_is_in_input_order_even_if_the_job_numbers_are_not(String delivery) throws Exception {
        run("a b", "-k false");
        Path go = directory.resolve("go");

        Result result = run("new b a", "--resume-failed -j3 " + delivery
                + " 'case {} in a) touch " + go + ";; *) until [ -e " + go + " ]; do sleep 0.01; done;; esac; echo {#}:{}'");

        assertThat(result).isEqualTo(new Result(0, lines("3:new 2:b 1:a"), ""));
    }

    @Test
    void a_failure_is_reported_with_its_current_line_number() throws Exception {
        run("a b", "true");

        assertThat(run("new a b", "--resume false").err()).contains("line 1 (\"new\")").doesNotContain("line 3");
    }

    @Test
    void identical_lines_keep_their_numbers_if_only_some_have_finished() throws Exception {
        run("x x x x", "true");
        removeEntries("[13]");

        assertThat(run("x x x x", "--resume echo {#}")).isEqualTo(new Result(0, lines("1 3"), ""));
    }

    @Test
    void an_unfinished_job_keeps_its_number_so_that_it_replaces_its_partial_files() throws Exception {
        run("a b", "true");
        removeEntries("2");

        assertThat(run("a new b", "--resume echo {#}:{}").out()).isEqualTo(lines("3:new 2:b"));
    }

    @Test
    void checksums_are_ignored_once_the_log_is_deleted() throws Exception {
        run("a b", "true");
        Files.delete(log());

        assertThat(run("b", "--resume echo {#}:{}").out()).isEqualTo("1:b\n");
        assertThat(run("b a", "--resume echo {#}:{}").out()).isEqualTo("2:a\n");
    }

    @Test
    void checksums_are_ignored_once_another_program_has_replaced_the_log() throws Exception {
        run("a", "echo");
        Files.writeString(log(), "1\t:\t1.0\t1.0\t0\t2\t0\t0\techo z\n");

        assertThat(run("a", "--resume echo").err()).contains("cannot resume");
        assertThat(run("z a", "--resume echo")).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void a_checksum_that_was_cut_short_does_not_damage_the_next_one() throws Exception {
        run("a", "true");
        Path checksums = directory.resolve("log.braid-sums");
        Files.writeString(checksums, Files.readString(checksums) + "2\t1f0");

        run("a b", "--resume true");

        assertThat(run("b a c", "--resume echo")).isEqualTo(new Result(0, "c\n", ""));
    }

    @Test
    void a_log_that_was_saved_with_a_byte_order_mark_and_CRLF_still_resumes() throws Exception {
        run("a b", "true");
        Files.writeString(log(), "\uFEFF" + Files.readString(log()).replace("\n", "\r\n"));

        assertThat(run("c b a", "--resume echo")).isEqualTo(new Result(0, "c\n", ""));
    }

    @Test
    void a_table_may_be_saved_with_other_quotes_and_line_endings() throws Exception {
        Command.reading("id,name\n1,Ann\n").runLine("--joblog " + log() + " --csv --header : true");
        String saved = "id,name\r\n2,\"Bob\"\r\n1,\"Ann\"\r\n";

        assertThat(Command.reading(saved).runLine("--joblog " + log() + " --resume --csv --header : echo"))
                .isEqualTo(new Result(0, "2 Bob\n", ""));
    }

    @Test
    void combinations_are_matched_by_their_separate_values() throws Exception {
        new Command().runLine("--joblog " + log() + " true ::: 'a b' ::: c");

        assertThat(new Command().runLine("--joblog " + log() + " --resume echo {1}/{2} ::: a 'a b' ::: c 'b c'").out())
                .isEqualTo("a/c\na/b c\na b/b c\n");
    }

    @Test
    void saved_output_follows_its_line_and_is_printed_last_if_the_line_is_gone() throws Exception {
        run("a b", "true");
        Path waiting = Files.createDirectory(directory.resolve("log.waiting"));
        Files.writeString(waiting.resolve("1.out"), "saved-a\n");
        Files.writeString(waiting.resolve("2.out"), "saved-b\n");

        assertThat(run("b c", "--resume echo")).isEqualTo(new Result(0, lines("saved-b c saved-a"), ""));
        assertThat(waiting).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ok bad       | ''                       | 1
            ok bad       | --dry-run                | 0
            ok repaired  | ''                       | 0
            ok bad       | --halt now,success=1     | 0
            ok bad other | --halt soon,success=2    | 0
            ok bad       | --halt now,success=50%   | 0
            bad          | --halt now,success=1     | 1
            """)
    void skipping_a_failed_job_fails_the_run_unless_enough_jobs_have_succeeded(String now, String options, int status) throws Exception {
        run("ok bad", "-k test ok =");

        Result result = run(now, "--resume " + options + " true");

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.err().contains("--resume-failed")).isEqualTo(now.contains("bad"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dev/null", "-"})
    void a_log_that_is_not_a_file_gets_no_checksums(String name) throws Exception {
        assertThat(new Command().run("--joblog", name, "true", ":::", "a").status()).isZero();

        assertThat(Path.of(name + ".braid-sums")).doesNotExist();
    }

    @Test
    void another_file_with_the_name_of_the_checksums_is_left_alone() throws Exception {
        Path other = Files.writeString(directory.resolve("log.braid-sums"), "mine\n");
        run("a", "echo");

        assertThat(run("a b", "--resume echo")).isEqualTo(new Result(0, "b\n", ""));
        assertThat(other).hasContent("mine");
    }

    private void removeEntries(String numbers) throws IOException {
        Files.write(log(), Files.readAllLines(log()).stream().filter(entry -> !entry.matches(numbers + "\t.*")).toList());
    }

    private Result run(String words, String command) throws UsageException {
        return Command.reading(lines(words)).runLine("--joblog " + log() + " " + command);
    }

    private static String lines(@Nullable String words) {
        return words == null ? "" : words.replace(' ', '\n') + "\n";
    }

    private Path log() {
        return directory.resolve("log");
    }
}

package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that files written by earlier versions and by GNU parallel can still be read. Never regenerate a sample; add a new one instead. The
 * input for the block logs was {@code seq 1000}. The sample report omits the HTML markup and scripts, which the parser skips anyway.
 */
class StoredSamplesTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void resuming_a_killed_run_prints_its_saved_outputs() throws Exception {
        Files.createDirectory(directory.resolve("killed.log.waiting"));
        for (String file : List.of("2.out", "2.err", "3.out", "3.err")) {
            copy("killed.log.waiting/" + file);
        }

        assertThat(Command.reading("a\nb\nc\n").run("--joblog", copy("killed.log"), "--resume", "echo"))
                .isEqualTo(new Result(0, "a\nold b\nold c\n", "note b\nnote c\n"));
    }

    /** In the stored run, {@code a} and {@code c} succeeded, {@code b} failed, and {@code slow} was cancelled. */
    @Test
    void a_log_with_checksums_is_matched_by_input() throws Exception {
        copy("lines.log.braid-sums");

        assertThat(Command.reading("new\nc\nslow\nb\na\n").run("--joblog", copy("lines.log"), "--resume-failed", "echo", "{#}", "{}"))
                .isEqualTo(new Result(0, "5 new\n2 slow\n4 b\n", ""));
    }

    @Test
    void the_stored_checksums_of_parts_are_verified() throws Exception {
        copy("checked-parts.log.braid-sums");
        String options = "--pipepart --block 974";
        assertThat(resume("checked-parts.log", options, 1000)).isEqualTo(new Result(0, numbers(516, 1000), ""));

        Path changed = Files.writeString(directory.resolve("changed"), numbers(1, 1000).replace("\n7\n", "\n0\n"));
        String command = "--resume --joblog " + copy("checked-parts.log") + " -a " + changed + " " + options + " cat";

        assertThatThrownBy(() -> new Command().runLine(command)).hasMessageContaining("cannot resume: block 1");
    }

    @Test
    void a_log_of_batches_can_be_resumed_at_a_different_concurrency() throws Exception {
        assertThat(Command.reading(numbers(1, 10)).run("--joblog", copy("batches.log"), "--resume-failed", "-j1", "-X", "echo"))
                .isEqualTo(new Result(0, "4 5 6\n", ""));
    }

    @Test
    void jobs_that_were_logged_with_sh_resume_in_bash_without_a_warning() throws Exception {
        assertThat(Command.reading("echo -e a\necho {1..3}\n").run("--joblog", copy("commands.log"), "--resume-failed"))
                .isEqualTo(new Result(0, "1 2 3\n", ""));
    }

    /** These logs come from a version that ran a job for each tab-only row. In each log, only the job with input {@code b} failed. */
    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            tab-rows.log       → -C '\\t' echo {1}      → a\\t1\\n\\t\\nb\\t2\\nc\\t3\\n\\t\\n\\t\\n → b
            tab-row-groups.log → -C '\\t' -N2 echo      → a\\t1\\n\\t\\nb\\t2\\nc\\t3\\n\\t\\n\\t\\n → b 2 c 3
            tab-row-groups.log → -C '\\t' -N2 echo {3}  → a\\t1\\n\\t\\nb\\t2\\nc\\t3\\n\\t\\n\\t\\n → c
            csv-empty-rows.log → --csv echo {1}         → a,1\\n,\\n\\nb,2\\nc,3\\n                  → b
            linked.log         → --link echo :::: IN IN → a\\n\\nb\\nc\\n                            → b b
            """)
    void a_log_can_be_resumed_if_its_input_has_empty_rows(String log, String args, String input, String out) throws Exception {
        assertThat(resumeFailed(log, args, input)).isEqualTo(new Result(0, out + "\n", ""));
    }

    /** These logs come from a version that ran a job for each row of spaces. In each log, one job with input {@code b} failed. */
    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '"', textBlock = """
            space-rows.log        → echo {#} {1}                 → a\\t1\\n \\nb\\t2\\nc\\t3\\n  \\n           → 3 b
            space-row-groups.log  → -N2 echo {#} {1}/{2}         → " \\na\\n \\nb\\nc\\n \\n \\n \\nd\\ne\\n"  → 2 /b
            space-row-groups.log  → -N2 echo {#} out/{}          → " \\na\\n \\nb\\nc\\n \\n \\n \\nd\\ne\\n"  → 2 out/b
            space-row-product.log → echo {#} {1}{2} :::: IN IN   → a\\n \\nb\\n                                → 9 bb
            """)
    void a_log_can_be_resumed_if_its_table_has_rows_of_spaces(String log, String args, String input, String out) throws Exception {
        assertThat(resumeFailed(log, "-C '\\t' " + args, input)).isEqualTo(new Result(0, out + "\n", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '"', textBlock = """
            space-rows.log       → 5 → echo {1}     → a\\t1\\n \\nb\\t2\\nc\\t3\\n  \\n
            space-row-groups.log → 4 → -N2 echo {2} → " \\na\\n \\nb\\nc\\n \\n \\n \\nd\\ne\\n"
            """)
    void the_saved_output_of_a_job_for_blank_rows_is_printed(String log, int job, String args, String input) throws Exception {
        Path waiting = Files.createDirectory(directory.resolve(log + ".waiting"));
        Files.writeString(waiting.resolve(job + ".out"), "saved\n");

        assertThat(resumeFailed(log, "-C '\\t' " + args, input)).isEqualTo(new Result(0, "b\nsaved\n", ""));
        assertThat(waiting).doesNotExist();
    }

    /** One version skipped the empty line, and its job with input {@code b} failed. The other version stopped at that line. */
    @ParameterizedTest
    @CsvSource({"linked-rotations.log, a\\nc\\n\\nb\\nd\\n", "linked-stopped.log, a\\nc\\n\\nb\\n"})
    void a_log_can_be_resumed_if_a_linked_list_has_an_empty_line_between_rotations(String log, String input) throws Exception {
        assertThat(resumeFailed(log, "--link echo :::: IN ::: x y", input)).isEqualTo(new Result(0, "b x\n", ""));
    }

    @Test
    void a_GNU_parallel_log_without_a_header_resumes() throws Exception {
        assertThat(Command.reading("a\nb\nc\nd\n").run("--joblog", "+" + copy("gnu-appended.log"), "--resume-failed", "echo"))
                .isEqualTo(new Result(0, "b\nd\n", ""));
    }

    @ParameterizedTest
    @CsvSource({"parts.log, -j2 --pipepart --block -1, 516", "pipe.log, --pipe -N100, 201", "gnu-pipe.log, --pipe -N100, 201"})
    void a_log_with_block_sizes_resumes_without_a_warning(String log, String options, int next) throws Exception {
        assertThat(resume(log, options, 1000)).isEqualTo(new Result(0, numbers(next, 1000), ""));
    }

    @ParameterizedTest
    @CsvSource({
        "parts-without-sizes.log, -j2 --pipepart --block 974, 516, 1000",
        "pipe-without-sizes.log, --pipe -N2, 5, 10"
    })
    void a_log_without_block_sizes_resumes_with_a_warning(String log, String options, int next, int last) throws Exception {
        Result result = resume(log, options, last);

        assertThat(result.status()).isZero();
        assertThat(result.out()).isEqualTo(numbers(next, last));
        assertThat(result.err()).hasLineCount(1).contains("cannot be verified");
    }

    @ParameterizedTest
    @CsvSource({
        "parts-without-sizes.log, -j2 --pipepart --block -1, the job log has block 4",
        "parts-without-sizes.log, --pipepart --block 2000, the job log has block 4",
        "parts-without-sizes.log, -j4 --pipepart --block -1, use --block 974",
        "parts-without-sizes.log, -j8 --pipepart --block -1, use --block 487",
        "pipe-without-sizes.log, --pipe -L4 -N2, omit -L"
    })
    void a_log_without_block_sizes_is_refused_if_its_blocks_may_differ(String log, String options, String message) {
        assertThatThrownBy(() -> resume(log, options, 1000)).isInstanceOf(UsageException.class).hasMessageContaining(message);
    }

    @Test
    void the_block_sizes_in_a_GNU_parallel_log_are_verified() throws Exception {
        Result result = resume("gnu-pipe.log", "--pipe -N200", 1000);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("cannot resume: block 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run.jsonl", "run.html"})
    void a_stored_run_can_be_converted_to_a_report(String sample) throws Exception {
        Path page = directory.resolve("page.html");

        assertThat(new Command().report(List.of(Bytes.of(copy(sample)), Bytes.of(page.toString()))))
                .isEqualTo(new Result(0, page + "\n", ""));
        assertThat(page).content(StandardCharsets.UTF_8).contains("\"succeeded\":2,\"failed\":1", "disk full\\n");
    }

    @ParameterizedTest
    @CsvSource({"run.jsonl, unknown 2 1 0", "resumed.jsonl, completed 2 1 0"})
    void stored_JSON_lines_count_as_a_completed_run_only_if_they_give_its_number_of_jobs(String sample, String end) throws Exception {
        assertThat(ReportData.of(Files.readString(Path.of(copy(sample))), directory).ends()).containsExactly(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"member\":[\"a\",\"b\"]}", "{\"input\":[1]}", "{\"stdout\":[[]]}"})
    void a_JSON_line_with_an_array_in_place_of_a_string_is_skipped(String damaged) throws Exception {
        Path lines = Files.writeString(Path.of(copy("run.jsonl")), damaged + "\n", StandardOpenOption.APPEND);

        assertThat(new Command().report(List.of(Bytes.of(lines.toString()))).err()).contains("skipped 1 unreadable line");
    }

    private Result resumeFailed(String log, String args, String input) throws Exception {
        Path file = Files.writeString(directory.resolve("input"), input.translateEscapes());
        String resume = "--joblog " + copy(log) + " --resume-failed ";
        return Command.reading(input.translateEscapes()).runLine(resume + args.replace("IN", file.toString()));
    }

    private Result resume(String log, String options, int lines) throws Exception {
        Path input = Files.writeString(directory.resolve("input"), numbers(1, lines));
        Stream<String> rest = Stream.of("--resume-failed", "--joblog", copy(log), "-a", input.toString(), "cat");
        return new Command().run(Stream.concat(Stream.of(options.split(" ", -1)), rest).toArray(String[]::new));
    }

    private String copy(String sample) throws IOException {
        try (InputStream in = Objects.requireNonNull(StoredSamplesTest.class.getResourceAsStream("stored/" + sample), sample)) {
            return Files.write(directory.resolve(sample), in.readAllBytes()).toString();
        }
    }
}

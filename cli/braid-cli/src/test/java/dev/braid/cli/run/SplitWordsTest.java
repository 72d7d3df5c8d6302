package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests input lines that {@code xargs} would split into words. In the tables, ¶ represents a newline. */
class SplitWordsTest {

    private static final String SHOW = " sh -c 'printf \"<%s>\" \"$@\"; printf /' _ {}";

    @TempDir
    private Path directory = Path.of("");

    /** The expected outputs come from GNU xargs 4.9. */
    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            -n1  → ´ a  b¶ ¶c´            → <a>/<b>/<c>/
            -n2  → a b c¶d                → <a><b>/<c><d>/
            -n9  → 'a b' "it's" c\\ d ""¶ → <a b><it's><c d><>/
            -n9  → "a\\"b c\\¶d e\\¶¶f    → <a\\b><c¶d><e¶><f>/
            -L1  → a b¶c ¶d¶e             → <a><b>/<c><d>/<e>/
            -L2  → a b¶¶c¶d               → <a><b><c>/<d>/
            -I{} → ´  a "b"  c¶d´         → <a b  c>/<d>/
            """)
    void lines_are_split_as_in_xargs(String option, String input, String output) throws Exception {
        assertThat(Command.reading(input.replace('¶', '\n')).runLine("--split-words " + option + SHOW))
                .isEqualTo(new Result(0, output.replace('¶', '\n'), ""));
    }

    @Test
    void errors_report_the_line_number_rather_than_the_word_number() throws Exception {
        assertThat(Command.reading("a a\nb\n").runLine("--split-words test a =").err()).contains("line 2 (\"b\"): exit status 1");
        assertThat(Command.reading("a a\nit's\n").runLine("--split-words true").err()).contains("line 2 (\"it's\") has an unmatched quote");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n2", "-L2", "--max-args=2"})
    void with_several_inputs_per_job_a_line_with_spaces_is_an_error_before_any_job_starts(String option) throws Exception {
        Result result = Command.reading("a\nb\nc\nd\nfrom to\n").runLine("-k -j1 " + option + " echo");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("line 5", "--split-words", "-d '\\n'");
    }

    @ParameterizedTest
    @CsvSource({"-n1, a b", "-L1, ' a'", "-n1, \"a\"", "-I{}, \"a\""})
    void with_one_input_per_job_a_line_with_spaces_or_quotes_causes_one_warning(String option, String line) throws Exception {
        Result result = Command.reading((line + "\n").repeat(2)).runLine(option + " echo {}");

        assertThat(result.out()).isEqualTo((line + "\n").repeat(2));
        assertThat(result.err()).hasLineCount(1).contains("--split-words", "-d '\\n'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n2 -0", "-n2 -d '\\n'", "-I{} -n2", "-L2 -C ,", "-N2", "-X", "-n1 -I{}", ""})
    void unambiguous_options_keep_a_line_with_spaces_intact_without_a_warning(String options) throws Exception {
        assertThat(Command.reading("a b").runLine(options + SHOW)).isEqualTo(new Result(0, "<a b>/", ""));
    }

    @Test
    void a_file_name_with_spaces_is_accepted_even_after_an_earlier_run_deleted_the_file() throws Exception {
        Path file = Files.createFile(directory.resolve("a b"));
        String command = "-n2 --resume --joblog " + directory.resolve("log") + " --wd " + directory + " rm";

        assertThat(Command.reading("a b\n").runLine(command)).isEqualTo(new Result(0, "", ""));
        assertThat(file).doesNotExist();
        assertThat(Command.reading("a b\n").runLine(command)).isEqualTo(new Result(0, "", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-X", "-N2"})
    void a_line_that_lists_several_existing_files_causes_one_warning(String options) throws Exception {
        Files.createFile(directory.resolve("a"));
        Files.createFile(directory.resolve("b"));

        Result result = Command.reading("a b\nb\ta \n").runLine("--wd " + directory + " " + options + " true");

        assertThat(result.status()).isZero();
        assertThat(result.err()).hasLineCount(1).contains("line 1", "--split-words");
    }

    @ParameterizedTest
    @CsvSource({
        "true, a c", "true, a a", "true, ' '", "-0 true, a b", "-I% true %, a b", "-n0 true, a b", "true ::: \"a b\", unused",
        "sh -c \"cat $1\" _, a b", "\"echo {} | xargs cat\", a b"
    })
    void a_line_with_spaces_causes_no_warning_if_it_is_probably_meant_as_one_argument(String args, String line) throws Exception {
        for (String name : List.of("a", "b", "a a")) {
            Files.createFile(directory.resolve(name));
        }

        assertThat(Command.reading(line).runLine("--wd " + directory + " " + args)).isEqualTo(new Result(0, "", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"top", "top/"})
    void a_file_name_with_spaces_is_accepted_after_an_earlier_job_deleted_its_directory(String top) throws Exception {
        Files.createFile(Files.createDirectory(directory.resolve("top")).resolve("my file"));
        Files.createFile(directory.resolve("top/other"));

        assertThat(removeInTwoSteps(top + "\ntop/other\n", "top/my file\n")).isEqualTo(new Result(0, "removed\nremoved\n", ""));
    }

    @Test
    void an_ambiguous_line_is_only_a_warning_if_an_earlier_file_name_contained_spaces() throws Exception {
        Files.createFile(directory.resolve("my file"));

        Result result = removeInTwoSteps("my file\nother\n", "my file\n");

        assertThat(result.status()).isZero();
        assertThat(result.err()).hasLineCount(1).contains("line 3", "--split-words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"top\ntop/a top/b\n", "my file\na b\n"})
    void a_line_with_spaces_is_an_error_if_it_cannot_be_the_name_of_a_deleted_file(String input) throws Exception {
        for (String name : List.of("top", "my file", "a", "b")) {
            Files.createDirectory(directory.resolve(name));
        }

        assertThat(Command.reading(input).runLine("-n2 --wd " + directory + " true").status()).isEqualTo(1);
    }

    /** Runs {@code rm -rf} on the inputs, holding back the lines in {@code later} until the first job has finished. */
    private Result removeInTwoSteps(String first, String later) throws Exception {
        Path removed = directory.resolve("removed");
        return new Command().in(new SequenceInputStream(Command.lines(first), Command.linesAfter(removed, later)))
                .createWhenPrinted(removed, "removed")
                .runLine("-j2 -n2 --wd " + directory + " 'rm -rf {}; echo removed'");
    }

    @Test
    void the_I_option_overrides_an_earlier_n_option_as_in_xargs() throws Exception {
        Result result = Command.reading("a\nb\n").runLine("-n2 -I{}" + SHOW);

        assertThat(result.out()).isEqualTo("<a>/<b>/");
        assertThat(result.err()).hasLineCount(1).contains("use -N 2");
    }
}

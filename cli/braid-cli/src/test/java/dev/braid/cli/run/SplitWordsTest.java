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

/** Lines that {@code xargs} would split. In the tables, ¶ stands for a newline. */
class SplitWordsTest {

    private static final String SHOW = " sh -c 'printf \"<%s>\" \"$@\"; printf /' _ {}";

    @TempDir
    private Path directory = Path.of("");

    /** The outputs are those of GNU xargs 4.9. */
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
    void errors_name_the_line_rather_than_the_word() throws Exception {
        assertThat(Command.reading("a a\nb\n").runLine("--split-words test a =").err()).contains("line 2 (\"b\"): exit status 1");
        assertThat(Command.reading("a a\nit's\n").runLine("--split-words true").err()).contains("line 2 (\"it's\") has an unmatched quote");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n2", "-L2", "--max-args=2"})
    void a_line_with_blanks_is_an_error_before_any_job_starts(String option) throws Exception {
        Result result = Command.reading("a\nb\nc\nd\nfrom to\n").runLine("-k -j1 " + option + " echo");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("line 5", "--split-words", "-d '\\n'");
    }

    @ParameterizedTest
    @CsvSource({"-n1, a b", "-L1, ' a'", "-n1, \"a\"", "-I{}, \"a\""})
    void with_one_line_per_job_it_causes_one_warning(String option, String line) throws Exception {
        Result result = Command.reading((line + "\n").repeat(2)).runLine(option + " echo {}");

        assertThat(result.out()).isEqualTo((line + "\n").repeat(2));
        assertThat(result.err()).hasLineCount(1).contains("--split-words", "-d '\\n'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n2 -0", "-n2 -d '\\n'", "-I{} -n2", "-L2 -C ,", "-N2", "-X", "-n1 -I{}", ""})
    void other_options_leave_no_doubt(String options) throws Exception {
        assertThat(Command.reading("a b").runLine(options + SHOW)).isEqualTo(new Result(0, "<a b>/", ""));
    }

    @Test
    void a_file_name_is_not_ambiguous_even_after_an_earlier_run_has_removed_it() throws Exception {
        Path file = Files.createFile(directory.resolve("a b"));
        String command = "-n2 --resume --joblog " + directory.resolve("log") + " --wd " + directory + " rm";

        assertThat(Command.reading("a b\n").runLine(command)).isEqualTo(new Result(0, "", ""));
        assertThat(file).doesNotExist();
        assertThat(Command.reading("a b\n").runLine(command)).isEqualTo(new Result(0, "", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-X", "-N2"})
    void a_line_whose_words_all_name_files_causes_one_warning(String options) throws Exception {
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
    void other_lines_with_blanks_cause_no_warning(String args, String line) throws Exception {
        for (String name : List.of("a", "b", "a a")) {
            Files.createFile(directory.resolve(name));
        }

        assertThat(Command.reading(line).runLine("--wd " + directory + " " + args)).isEqualTo(new Result(0, "", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"top", "top/"})
    void a_name_that_a_job_has_removed_along_with_its_directory_is_not_ambiguous(String top) throws Exception {
        Files.createFile(Files.createDirectory(directory.resolve("top")).resolve("my file"));
        Files.createFile(directory.resolve("top/other"));

        assertThat(removeInTwoSteps(top + "\ntop/other\n", "top/my file\n")).isEqualTo(new Result(0, "removed\nremoved\n", ""));
    }

    @Test
    void once_a_line_with_blanks_has_named_a_file_later_ones_only_cause_a_warning() throws Exception {
        Files.createFile(directory.resolve("my file"));

        Result result = removeInTwoSteps("my file\nother\n", "my file\n");

        assertThat(result.status()).isZero();
        assertThat(result.err()).hasLineCount(1).contains("line 3", "--split-words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"top\ntop/a top/b\n", "my file\na b\n"})
    void a_line_that_no_job_can_have_removed_is_still_an_error(String input) throws Exception {
        for (String name : List.of("top", "my file", "a", "b")) {
            Files.createDirectory(directory.resolve(name));
        }

        assertThat(Command.reading(input).runLine("-n2 --wd " + directory + " true").status()).isEqualTo(1);
    }

    /** Provides the later lines only after the first job has run. */
    private Result removeInTwoSteps(String first, String later) throws Exception {
        Path removed = directory.resolve("removed");
        return new Command().in(new SequenceInputStream(Command.lines(first), Command.linesAfter(removed, later)))
                .createWhenPrinted(removed, "removed")
                .runLine("-j2 -n2 --wd " + directory + " 'rm -rf {}; echo removed'");
    }

    @Test
    void a_later_I_overrides_the_count_as_in_xargs() throws Exception {
        Result result = Command.reading("a\nb\n").runLine("-n2 -I{}" + SHOW);

        assertThat(result.out()).isEqualTo("<a>/<b>/");
        assertThat(result.err()).hasLineCount(1).contains("use -N 2");
    }
}

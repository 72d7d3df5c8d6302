package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options that split the input into jobs and arguments. */
class InputSplittingTest {

    @ParameterizedTest
    @ValueSource(strings = {"a,b", "a;b", "a\tb", "a|b", "a,b;c|d"})
    void a_header_without_a_separator_means_one_column(String value) throws UsageException {
        assertThat(run("url\n" + value + "\n\"c\"\n", "--csv --header : printf [%s] {url}"))
                .isEqualTo(new Result(0, "[" + value + "][c]", ""));
        assertThat(run("", "--csv --header : printf [%s] {url} ::: url " + value)).isEqualTo(new Result(0, "[" + value + "]", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"c a;b", "c a\tb", "c a|b", "a;b c", "a\tb c", "a|b c d"})
    void CSV_without_a_header_is_ambiguous_if_few_rows_have_a_separator(String values) throws UsageException {
        for (String list : new String[] {"", " ::: " + values}) {
            String rows = values.replace(' ', '\n') + "\n";
            Result result = run(rows, "--csv echo {1}" + list);

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.out()).isEmpty();
            assertThat(result.err()).contains("cannot detect the column separator", "--colsep");
            assertThat(run(rows, "--csv --colsep , echo {1}" + list)).isEqualTo(new Result(0, rows, ""));
        }
    }

    @Test
    void a_separator_after_many_rows_of_one_column_stops_the_run() throws UsageException {
        Result result = run("a\n".repeat(12) + "b;c\n", "--csv echo {1}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).doesNotContain("b");
        assertThat(result.err()).contains("line 13", "--colsep ';' to split it, or --colsep ',' to keep it whole");
    }

    @Test
    void rows_with_different_separators_are_ambiguous_in_arguments_as_in_a_file() throws UsageException {
        assertThat(run("a,b\nc;d\n", "--csv echo {1}").err()).contains("cannot detect the column separator");
        assertThat(run("", "--csv echo {1} ::: a,b c;d").err()).contains("cannot detect the column separator");
    }

    @Test
    void rows_may_have_missing_columns_if_the_separator_is_unambiguous() throws UsageException {
        assertThat(run("a\nb,c\n", "--csv printf [%s]")).isEqualTo(new Result(0, "[a][b][c]", ""));
        assertThat(run("# title\na\tb\nc\td\n", "--csv printf [%s]")).isEqualTo(new Result(0, "[# title][a][b][c][d]", ""));
        assertThat(run("a,b\nc\n", "--csv printf [%s]")).isEqualTo(new Result(0, "[a][b][c]", ""));
        assertThat(run("a\nb;c\n", "--csv --colsep ; printf [%s]")).isEqualTo(new Result(0, "[a][b][c]", ""));
        assertThat(run("x;y\na\nb;c\n", "--csv --header : printf [%s]")).isEqualTo(new Result(0, "[a][b][c]", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            h\\na\\nb\\n           ~ printf [%s] {#}{}                      ~ [1a][2b]
            h\\na\\n               ~ -a FILE printf [%s]                    ~ [a]
            h\\na\\n               ~ printf [%s%s] :::: FILE FILE           ~ [ah][aa]
            unused                 ~ printf [%s%s] ::: 1 2 ::: 3 4          ~ [23][24]
            \\nh\\na\\n            ~ printf [%s]                            ~ [h][a]
            h                      ~ printf [%s]                            ~ ''
            h\\ra\\rb              ~ printf [%s]                            ~ [a][b]
            h\\ni\\0a\\0           ~ -0 printf [%s]                         ~ [a]
            "h",i\\na,b\\n         ~ --colsep , printf [%s]                 ~ [a][b]
            title\\nh\\na\\n       ~ --header : printf [%s] {#}{h}          ~ [1a]
            x, y\\nh;i\\na;b\\n    ~ --csv --header : printf [%s] {i}       ~ [b]
            h;"i\\nj"\\ra;b\\r     ~ --csv printf [%s]                      ~ [a][b]
            h:"i\\nj"\\na:b\\n     ~ --csv --colsep : printf [%s]           ~ [a][b]
            h\\na\\nb\\n           ~ --pipe -N1 cat                         ~ a\\nb\\n
            t\\nh\\na\\nb\\n       ~ --pipe --header : -N1 cat              ~ h\\na\\nh\\nb\\n
            h\\na\\nb\\n           ~ --pipepart -a FILE --block 2 cat       ~ a\\nb\\n
            t\\nh\\na\\n           ~ --pipepart -a FILE --header : cat      ~ h\\na\\n
            h\\n                   ~ --pipepart -a FILE echo ran            ~ ''
            """)
    void the_first_line_of_the_first_input_can_be_skipped(String input, String args, String out, @TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("input"), input.translateEscapes());

        assertThat(run(input.translateEscapes(), "--skip-first-line " + args.replace("FILE", file.toString())))
                .isEqualTo(new Result(0, out.translateEscapes(), ""));
    }

    @Test
    void the_null_option_does_not_split_inputs_given_on_the_command_line() throws UsageException {
        assertThat(run("", "-0 printf [%s] ::: a\nb c")).isEqualTo(new Result(0, "[a\nb][c]", ""));
        assertThat(run("a\nb\0", "-0 printf [%s] :::: - ::: c")).isEqualTo(new Result(0, "[a\nb][c]", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j1", "--colsep ,", "--csv"})
    void input_without_LF_is_split_at_CR(String options) throws UsageException {
        assertThat(run("a\rb\r\rc\r", options + " printf [%s]")).isEqualTo(new Result(0, "[a][b][c]", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-0 printf %s", "-d , printf %s", "-d \\n printf %s", "printf %s ::: a\rb", "--pipe -N1 cat"})
    void CR_is_preserved_unless_the_input_is_read_as_lines_with_the_default_delimiter(String args) throws UsageException {
        assertThat(run("a\rb", args)).isEqualTo(new Result(0, "a\rb", ""));
    }

    private static Result run(String input, String args) throws UsageException {
        return Command.reading(input).run(args.split(" ", -1));
    }
}

package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rows that do not fit their header or their command. The inputs are Latin-1, ¶ represents a newline and ⇥ represents a tab. */
class RowsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '~', textBlock = """
            --csv --header : echo {a}/{b}               → a,b¶x¶y,2¶           → y/2     → there is no column {b}
            -C , --header : 'echo {a}/{b} | cat'        → a,b¶x¶y,2¶           → y/2     → there is no column {b}
            -C , echo {-2}                              → x¶y,2¶               → y       → there is no column {-2}
            -C , --wd /tmp/{2}/.. echo {1}              → x¶y,.¶               → y       → there is no column {2}
            -C , --tagstring {2} echo {1}               → x¶y,2¶               → 2⇥y     → there is no column {2}
            -L1 --split-words echo {2}                  → x¶y 2¶               → 2       → there is no column {2}
            -N2 -C , echo {4}                           → a,1¶b¶c,3¶d,4¶       → 4       → there is no column {4}
            --csv --header : echo {a}                   → a,b¶x,1,5¶y,2¶       → y       → has 3 columns, but its header has 2
            --header : echo {a}                         → a⇥b¶r⇥x⇥1¶y⇥2¶       → y       → has 3 columns, but its header has 2
            -j1 -X -C , --header : echo                 → a,b¶x,1,5¶y,2¶z,3¶   → y 2 z 3 → has 3 columns, but its header has 2
            -C , --header : echo {c} :::: - ::: c,d 1,2 → a,b¶x¶y,2¶           → 1       → would shift the values after it
            -N2 -C , --header : echo {3}                → a,b¶x¶y,2¶v,3¶w,4¶   → w       → would shift the values after it
            --csv --header : echo {a}                   → a,b¶Jörg,1¶y,2¶      → y       → iconv -f WINDOWS-1252 -t UTF-8
            --header : echo {a}                         → a⇥b¶Jörg⇥1¶y⇥2¶      → y       → not valid UTF-8
            -j1 -X --csv echo                           → a,Köln¶y,2¶z,3¶      → y 2 z 3 → not valid UTF-8
            -C , echo {2}                               → 1,"Smith, Ann"¶y,2¶  → 2       → use --csv --colsep ','
            -C , echo {3}                               → 1,"a, b",c¶y,2,3¶    → 3       → a quoted value contains the column separator
            -C , echo {-2}                              → 1,"a, b"¶y,2¶        → y       → a quoted value contains the column separator
            """)
    void a_row_that_does_not_fit_fails_without_running(String args, String input, String others, String message) throws UsageException {
        Result stopped = run("-j1 " + args, input);
        Result continued = run("-k " + args, input);

        assertThat(stopped.status()).isEqualTo(1);
        assertThat(stopped.out()).isEmpty();
        assertThat(stopped.err()).contains("(\"", message);
        assertThat(continued.status()).isEqualTo(1);
        assertThat(continued.out()).isEqualTo(text(others) + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            --csv echo {1} {2} :::: - ::: x     → a,1¶b¶c,3¶           → a 1¶c 3
            -C , echo {3} :::: - :::+ x y z     → a,1¶b,2,2¶c,3¶       → x¶z
            -N2 -C , echo {2}                   → a,1¶b,2¶c¶d,4¶e,5¶f¶ → 1¶5
            """)
    void without_a_header_a_row_fails_if_it_would_shift_the_values_after_it(String args, String input, String out) throws UsageException {
        Result result = run("-k " + args, input);

        assertThat(result.out()).isEqualTo(text(out) + "\n");
        assertThat(result.err()).contains("but the first row has 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '~', textBlock = """
            -C , echo {1} {-1} :::: - ::: z         → x,1¶y¶                  → x z¶y z
            --csv --header : echo {a}/{b}           → a,b¶x,¶                 → x/
            --csv --header : echo {a}               → a,b¶x¶                  → x
            --csv --header : echo {b}               → a,b¶x,1,, ¶             → 1
            --csv --header : echo {3}               → a,b,¶x,1,z¶             → z
            -C , --header : echo {c} :::: - ::: c 1 → a,b¶x,y,¶               → 1
            -C , echo                               → x,1¶y¶                  → x 1¶y
            -N2 -C , echo {1}{3}                    → a,1¶b,2¶c,3¶            → ab¶c
            --csv --header : echo {b}               → a,b¶Jörg,1¶             → 1
            -C , test -n {1}                        → Jörg,1¶                 → ~~
            test -n                                 → Jörg¶                   → ~~
            -C ' ' echo {1} {-1}                    → host "GET / HTTP" 200¶  → host 200
            -C , echo {2}                           → 5" disk,6" disk¶        → 6" disk
            -C '","' echo {2}                       → "a","b"¶                → b"
            -q -C , echo {2}                        → 1,"Smith, Ann"¶         → "Smith
            """)
    void a_row_runs_if_the_columns_that_are_used_are_intact(String args, String input, String out) throws UsageException {
        assertThat(run(args, input)).isEqualTo(new Result(0, out.isEmpty() ? "" : text(out) + "\n", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '~', textBlock = """
            ~,~    → 1,"a, b"   → --csv --colsep ','  → a, b
            ~, *~  → 1, "a, b"  → --csv --colsep ','  → a, b
            [|]    → 1|"a|b"    → --csv --colsep '|'  → a|b
            \\t    → 1⇥"a⇥b"    → --csv --colsep '\\t' → a⇥b
            ~ ~    → 1 "a b"    → --csv --colsep ' '  → a b
            \\s+   → 1  "a b"   → -L 1 --split-words  → a b
            """)
    void the_remedy_for_a_separator_inside_quotes_works(String pattern, String row, String remedy, String value) throws UsageException {
        assertThat(run("-C '" + pattern + "' echo {2}", row).err()).contains("; use " + remedy);
        assertThat(run(remedy + " echo {2}", row)).isEqualTo(new Result(0, text(value) + "\n", ""));
    }

    @Test
    void a_separator_inside_a_quoted_column_name_is_refused() throws UsageException {
        Result result = run("-C , --header : echo {name}", "\"size, kB\",name,owner¶1,a,ann¶");

        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("a quoted column name contains the column separator");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2⇥\"Open⇥1991¶3⇥x⇥1992¶4⇥\"Again⇥1993¶", "2⇥\"a 5\\\" disk\"⇥1991¶", "2⇥\"Open⇥1991¶3⇥x⇥1992¶"})
    void a_quoting_error_stops_the_run_even_with_keep_going(String rows) throws UsageException {
        String table = "id⇥title⇥year¶1⇥Plain⇥1990¶" + rows + "5⇥Last⇥1994¶";

        Result result = run("-k --csv --header : echo {id}", table);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isIn("", "1\n");
        assertThat(result.err()).contains("line 3 (\"2\\t", "use --colsep without --csv");
        assertThat(run("--colsep '\\t' --header : echo {id}", table).out()).as("the remedy").startsWith("1\n2\n").endsWith("5\n");
    }

    @Test
    void arguments_are_checked_like_the_rows_of_a_file() throws UsageException {
        assertThat(run("--csv echo {1} ::: '\"a\"b,c'", "").err()).contains("has a stray quote");
        assertThat(run("--csv echo {1} ::: 'a,b;c' 'd,e;f'", "").err()).contains("cannot detect the column separator");
    }

    @Test
    void a_quote_cannot_be_the_CSV_separator() {
        assertThatThrownBy(() -> run("--csv -C '\"' echo", "")).isInstanceOf(UsageException.class).hasMessageContaining("omit --csv");
    }

    private static Result run(String args, String input) throws UsageException {
        return Command.reading(text(input).getBytes(StandardCharsets.ISO_8859_1)).runLine(args);
    }

    private static String text(String shown) {
        return shown.replace('¶', '\n').replace('⇥', '\t');
    }
}

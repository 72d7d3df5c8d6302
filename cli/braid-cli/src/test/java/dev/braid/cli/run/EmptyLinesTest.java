package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests empty lines and rows in paired or grouped inputs. In the tables, ¶ represents a newline and ⇥ represents a tab. */
class EmptyLinesTest {

    private static final int ROUNDS = 150;

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            --link echo :::: A B                  → a¶b¶c¶       → x¶¶z¶       → line 2
            --link echo :::: A B                  → ¶b¶c¶        → x¶y¶z¶      → line 1
            --link echo :::: A B                  → a¶¶c¶d¶      → x¶¶¶w¶      → line 3
            --link echo :::: A B                  → a¶b¶c¶       → x¶y¶¶       → line 3
            --link echo :::: A B                  → a¶b¶c¶¶e¶    → x¶y¶        → line 4
            --link echo :::: A B ::: 1 2 3        → a¶b¶c¶¶e¶    → x¶y¶        → line 4
            --link echo :::: A B ::: 1 2          → a¶b¶¶d¶      → w¶x¶y¶z¶    → line 3
            --link echo :::: A B                  → ¶a¶b¶c¶d¶    → x¶y¶        → line 1
            --link echo :::: B ::: 1 2 3          → unused       → x¶¶z¶       → line 2
            --link echo :::: A ::::+ A :::: B     → a¶b¶c¶       → x¶¶z¶       → line 2
            --link --header : echo :::: A B       → h¶a¶b¶c¶     → i¶x¶¶z¶     → line 2
            --link --csv echo :::: A B            → a,1¶b,2¶c,3¶ → x,1¶,¶z,3¶  → line 2
            --link --csv echo :::: A B            → a,1¶b,2¶c,3¶ → x,1¶y,2¶¶   → line 3
            --link echo :::: A B                  → ¶b¶          → x¶¶         → line 1
            --csv echo :::: A ::::+ B             → a,1¶b,2¶c,3¶ → x,1¶,¶z,3¶  → line 2
            --csv echo :::: A ::::+ B             → a,1¶¶c,3¶    → x¶y¶z¶      → line 2
            --csv echo :::: A ::::+ B             → a¶""¶c¶      → x¶y¶z¶      → line 2
            --csv echo :::: A ::::+ B             → a,1¶b,2¶     → x,1¶,       → line 2
            echo :::: A ::::+ B                   → a¶b¶c¶       → x¶y¶¶       → line 3
            --csv echo :::: A ::::+ B             → a,1¶,¶       → x,1¶y,2¶    → line 2
            """)
    void a_line_that_is_empty_in_only_one_list_is_an_error(String args, String a, String b, String line) throws Exception {
        Result result = run(args, a, b);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains(line + " cannot be paired: it is empty in only one of the lists");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            --link             → :::: A B        → a¶¶c¶           → x¶¶z¶          → 1 a x¶2 c z¶
            --link             → :::: A B        → a¶b¶¶¶          → x¶y¶           → 1 a x¶2 b y¶
            --link             → :::: A B        → a¶b¶c¶d¶        → x¶y¶¶          → 1 a x¶2 b y¶3 c x¶4 d y¶
            --link             → :::: A B        → a¶¶c¶           → x¶             → 1 a x¶2 c x¶
            --link             → :::: A ::::+ A :::: B → a¶¶c¶     → x¶¶y¶z¶        → 1 a a x¶2 c c y¶3 a a z¶
            --link             → :::: A B        → ¶a¶b¶           → x¶             → 1 a x¶2 b x¶
            --link             → :::: A ::: x y  → a¶b¶¶c¶d¶¶¶e¶   → unused         → 1 a x¶2 b y¶3 c x¶4 d y¶5 e x¶
            --link             → :::: B A        → a¶b¶¶d¶         → x¶y¶           → 1 x a¶2 y b¶3 x d¶
            --link             → :::: A A B      → a¶b¶¶c¶         → x¶y¶           → 1 a a x¶2 b b y¶3 c c x¶
            --link --csv       → :::: A B        → a,1¶b,2¶,¶c,3¶  → x¶y¶           → 1 a 1 x¶2 b 2 y¶3 c 3 x¶
            --link --header :  → :::: A B        → h¶a¶b¶¶c¶       → i¶x¶y¶         → 1 a x¶2 b y¶3 c x¶
            --link             → :::: A ::: k    → ¶a¶b¶           → unused         → 1 a k¶2 b k¶
            --link --header :  → :::: A B        → ¶h¶a¶b¶         → i¶x¶y¶         → 1 a x¶2 b y¶
            --csv              → :::: A ::::+ B  → a,1¶,¶c,3¶      → x,1¶¶z,3¶      → 1 a 1 x 1¶2 c 3 z 3¶
            --csv              → :::: A ::::+ B  → a,1¶,¶,¶        → x,1¶           → 1 a 1 x 1¶
            --csv              → :::: A ::::+ B  → sep=;¶a;1¶b;2¶  → x,1¶y,2¶       → 1 a 1 x 1¶2 b 2 y 2¶
            --csv              → :::: A ::::+ B  → a␍␍¶b␍␍¶        → x␍¶y␍¶         → 1 a x¶2 b y¶
            --csv --skip-first-line → :::: A ::::+ B → h␍␍¶a␍␍¶    → x¶             → 1 a x¶
            --csv              → :::: A B        → a¶,¶b¶          → x¶¶y¶          → 1 a x¶2 a y¶3 b x¶4 b y¶
            """)
    void empty_lines_are_skipped_if_the_lists_stay_aligned(String options, String lists, String a, String b, String out) throws Exception {
        assertThat(run(options + " echo {#} {} " + lists, a, b)).isEqualTo(new Result(0, text(out), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            -N2 echo {1} {2}            → a¶x¶b¶¶c¶¶d¶w¶ → c
            -n2 echo {2}                → a¶¶b¶y¶        → b
            -L3 'echo {-1} | cat'       → a¶b¶¶¶c¶       → c
            -N2 --wd {1} true {}        → a¶¶b¶y¶        → b
            -N2 --csv echo {1} {3}      → a,1¶,¶b,2¶     → b,2
            -N2 -C '\\t' echo {1} {3}   → a⇥1¶⇥¶b⇥2¶     → b\\t2
            -N2 -C '\\t' echo {1} {3}   → ⇥¶a⇥1¶b⇥2¶     → a\\t1
            -N2 -C '\\t' echo {1} {3}   → a⇥1¶ ¶b⇥2¶     → b\\t2
            -N2 echo {2} {4} ::: u      → a¶¶b¶          → b u
            -N2 echo {2} ::: u :::: A   → a¶¶b¶          → a u b
            """)
    void an_empty_line_that_would_shift_positional_placeholders_is_an_error_before_any_job_starts(String args, String a, String next)
            throws Exception {
        Result result = run("-k --dry-run -a A " + args, a, "");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("(\"" + next + "\") follows an empty line inside a group of");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            -N2 echo {2} {1}               → ¶a¶x¶¶¶b¶y¶¶ → x a¶y b¶
            -N2 echo {1} {2}               → a¶x¶b¶¶      → a x¶b¶
            -n2 echo                       → a¶¶b¶c¶      → a b¶c¶
            -L2 echo {#} {}                → a¶¶b¶c¶      → 1 a b¶2 c¶
            -n2 --split-words echo {2} {1} → a¶¶b¶        → b a¶
            -N2 echo {1}{2} {3}{4} ::: x y → ¶a¶¶b¶       → ax ay¶bx by¶
            """)
    void empty_lines_that_shift_no_positional_placeholder_are_skipped(String args, String a, String out) throws Exception {
        assertThat(run("-a A " + args, a, "")).isEqualTo(new Result(0, text(out), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            a¶b¶      → x¶¶  → delete it to make that list wrap around
            a¶b¶c¶¶d¶ → x¶y¶ → delete it to continue with the next value of the shorter list
            a¶¶b¶c¶   → x¶y¶ → delete it from both, or only from that list if no value is missing
            """)
    void the_advice_for_linked_lists_depends_on_where_the_empty_line_is(String a, String b, String advice) throws Exception {
        assertThat(run("--link echo :::: A B", a, b).err()).contains("fill it in, or " + advice);
    }

    @Test
    void jobs_that_were_not_started_are_never_reported_with_shifted_inputs() throws Exception {
        Result result = run("-a A --jsonl -N2 echo {1} {2}", "a¶x¶b¶¶c¶z¶d¶w¶", "");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).contains("\"input\":\"a x\"").doesNotContain("b c", "z d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo :::: A ::::+ B", "--link echo :::: A B"})
    void jobs_that_were_not_started_are_never_reported_with_mismatched_pairs(String args) throws Exception {
        assertThat(run("--jsonl " + args, "a¶b¶c¶d¶", "w¶¶y¶z¶").out().lines()).allMatch(job -> job.contains("\"input\":\"a w\""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            --header : echo {#} out/{name} :::: A     → name⇥n¶a⇥1¶⇥¶b⇥2¶⇥¶ → 1 out/a¶3 out/b¶
            --header : echo {#} {1} :::: A            → ⇥¶a⇥1¶⇥¶b⇥2¶        → 1 a¶3 b¶
            --header : echo {name} :::: A             → ⇥¶name⇥n¶a⇥1¶       → a¶
            -C '\\t' 'echo {#} {1}' :::: A            → ⇥⇥␍¶ ⇥ ¶a⇥1¶⇥b      → 3 a¶4¶
            -C '\\t' echo {#} {1} {3} :::: A A        → a⇥1¶⇥¶b⇥2¶          → 1 a a¶3 a b¶7 b a¶9 b b¶
            -C '\\t' -X -j1 echo out/{} :::: A        → a¶⇥¶b¶              → out/a out/b¶
            -C '\\t' -L2 'echo {#} out/{}' :::: A     → a¶⇥¶⇥¶⇥¶b¶c¶⇥¶      → 1 out/a¶3 out/b out/c¶
            -C '\\t' -N2 echo {1} {2} :::: A          → a¶b¶c¶⇥¶⇥¶          → a b¶c¶
            """)
    void a_row_of_only_tabs_or_spaces_is_skipped_without_renumbering_later_jobs(String args, String a, String out) throws Exception {
        Result result = run(args, a, "");

        assertThat(result.out().replace(" \n", "\n")).isEqualTo(text(out));
        assertThat(result.err()).isEmpty();
        assertThat(run(args, a.replaceAll("(?<![a-z])⇥(?![a-z])", " "), "")).as("the result with rows of spaces").isEqualTo(result);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "-C '\\t' echo {#} :::: A ::::+ B", "-C '\\t' echo {#} :::: B ::::+ A", "-C '\\t' --link echo {#} :::: A B", "echo {#} :::: A",
        "-C , echo {#} :::: A", "-C '\\t' echo {#} ::: a '\t' b", "-C '\\t' -0 echo {#} ::: a '\t' b"
    })
    void a_blank_row_becomes_a_job_if_it_is_paired_or_if_the_separator_is_not_a_tab(String args) throws Exception {
        assertThat(run(args, "a¶ ¶b¶", "x¶y¶z¶")).isEqualTo(new Result(0, "1\n2\n3\n", ""));
        assertThat(run(args, "a¶⇥¶b¶", "x¶y¶z¶")).isEqualTo(new Result(0, "1\n2\n3\n", ""));
    }

    @Test
    void the_summary_counts_a_row_of_tabs_as_an_empty_line() throws Exception {
        assertThat(run("--progress plain -C '\\t' true :::: A", "a¶⇥¶¶", "").err()).contains("1 done, 2 empty lines skipped in");
    }

    /** Generates two lists with random gaps, like two columns exported from a table with missing values. */
    @ParameterizedTest
    @CsvSource({
        "--link echo :::: A B, ''", "echo :::: A ::::+ B, ''", "--csv --link echo :::: A B, '\"\"'", "--csv echo :::: A ::::+ B, ','",
        "--csv echo :::: A ::::+ B, ''", "--csv --link echo :::: A B, ''"
    })
    void empty_lines_never_change_which_values_are_paired(String args, String empty) throws Exception {
        var random = new Random(113);
        for (int round = 0; round < ROUNDS; round++) {
            int length = 1 + random.nextInt(6);
            List<String> left = values("a", length, random);
            List<String> matching = left.stream().map(a -> a.replace('a', 'b')).toList();
            List<String> right = random.nextInt(3) == 0 ? matching : values("b", length, random);
            List<String> pairs = IntStream.range(0, length)
                    .filter(i -> !left.get(i).isEmpty() && !right.get(i).isEmpty())
                    .mapToObj(i -> "echo a" + i + " b" + i)
                    .toList();
            boolean isAligned = IntStream.range(0, length).allMatch(i -> left.get(i).isEmpty() == right.get(i).isEmpty());

            Result result = run("--dry-run " + args, lines(left, empty), lines(right, empty));

            assertJobs(result, pairs, left + " " + right);
            assertThat(!isAligned || result.status() == 0).as("%s %s: %s", left, right, result.err()).isTrue();
        }
    }

    /** The generated groups always have a first value, because a missing first value looks like an empty line between groups. */
    @ParameterizedTest
    @CsvSource({"-N, ''", "-n, ''", "--csv -L, ','"})
    void no_empty_line_inside_a_group_changes_the_position_of_a_value(String options, String empty) throws Exception {
        var random = new Random(113);
        for (int round = 0; round < ROUNDS; round++) {
            int size = 2 + random.nextInt(2);
            List<String> input = new ArrayList<>();
            List<String> jobs = new ArrayList<>();
            boolean isComplete = true;
            boolean hasSeparators = random.nextBoolean();
            for (int group = random.nextInt(4); group >= 0; group--) {
                List<String> values = new ArrayList<>(List.of("first" + group));
                values.addAll(values("g" + group + "v", size - 1, random));
                isComplete &= !values.contains("");
                input.addAll(values);
                input.addAll(hasSeparators ? List.of("") : List.of());
                jobs.add(("echo " + String.join(" ", values)).strip());
            }
            String placeholders = size == 2 ? "{1} {2}" : "{1} {2} {3}";

            Result result = run("--dry-run -a A " + options + size + " echo " + placeholders, lines(input, empty), "");

            assertJobs(result, jobs, input.toString());
            assertThat(!isComplete || result.status() == 0).as("%s: %s", input, result.err()).isTrue();
        }
    }

    /** Asserts that the run either printed exactly the expected jobs, or printed a prefix of them and then reported an empty line. */
    private static void assertJobs(Result result, List<String> expected, String input) {
        List<String> jobs = result.out().lines().toList();
        assertThat(jobs).as(input).isEqualTo(result.status() == 0 ? expected : expected.stream().limit(jobs.size()).toList());
        assertThat(result.err()).as(input).matches(result.status() == 0 ? "" : "(?s).*(is empty|an empty line|is shorter).*");
    }

    private static List<String> values(String prefix, int count, Random random) {
        return IntStream.range(0, count).mapToObj(i -> random.nextInt(4) == 0 ? "" : prefix + i).toList();
    }

    private static String lines(List<String> values, String empty) {
        return values.stream().map(value -> (value.isEmpty() ? empty : value) + "\n").collect(Collectors.joining());
    }

    private Result run(String args, String a, String b) throws Exception {
        Path first = Files.writeString(directory.resolve("first"), text(a));
        Path second = Files.writeString(directory.resolve("second"), text(b));
        return new Command().runLine(args.replaceAll("\\bA\\b", first.toString()).replaceAll("\\bB\\b", second.toString()));
    }

    private static String text(String shown) {
        return shown.replace('¶', '\n').replace('⇥', '\t').replace('␍', '\r');
    }
}

package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.run.Command.Result;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests jobs that take several inputs. */
class BatchTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            -n2       → ´´       → <a.x><b c><d>
            -n2       → p{}q     → <pa.x><b cq><pdq>
            -N2       → p{}q     → <pa.xq><pb cq><pdq>
            -L2       → {#}{.}   → <1a><1b c><2d>
            -N2       → {2} {1}  → <b c><a.x><d>
            -N2       → "{}"     → <a.x><b c><d>
            -N2       → "to {}"  → <to a.x><b c><to d>
            -X -j1    → {}={.}   → <a.x=a><b c=b c><d=d>
            -m -j1    → p{}q     → <pa.x><b c><dq>
            -X -n2    → {1}:{}   → <a.x:a.x><a.x:b c><d:d>
            -I@ -N3   → p@       → <pa.x><pb c><pd>
            """)
    void placeholders_expand_as_in_GNU_parallel_with_or_without_a_shell(String options, String words, String output) throws Exception {
        String command = "printf \"<%s>\" " + words;
        for (String typed : List.of(command, "'" + command + "'")) {
            String line = options + " " + typed + " ::: a.x 'b c' d";

            assertThat(new Command().runLine(line)).as(line).isEqualTo(new Result(0, output, ""));
            assertThat(Command.reading(new Command().runLine("--dry-run " + line).out()).run().out()).as(line).isEqualTo(output);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "printf '<%s>' {}", "printf '<%s>' '{}'", "printf '<%s>' $'{}'", "for x in \"{}\"; do printf '<%s>' \"$x\"; done",
        "a=(\"{}\"); printf '<%s>' \"${a[@]}\"", "printf %s \"`printf '<%s>' '{}'`\"", "printf '<%s>'"
    })
    void each_input_stays_one_argument_in_a_script(String script) throws Exception {
        for (String option : List.of("-n5", "-N5")) {
            assertThat(new Command().run(option, script, ":::", "$(id)", "", "'\"; id", "*", "a\nb"))
                    .isEqualTo(new Result(0, "<$(id)><><'\"; id><*><a\nb>", ""));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            -n2 sh -c 'echo {}'   → could run inputs as code
            -X env NAME={} true   → could run inputs as code
            -X ssh {} uptime      → could run inputs as code
            -n2 'export x={}; ls' → could run inputs as code
            -n2 rm {}.bak         → use -N or -X
            -n2 touch old/{}.bak  → use -N or -X
            -m show {.}.png       → use -N or -X
            -q -m touch new-{}    → use -N or -X
            -n2 'cat "old/{}"'    → use -N or -X
            -m ssh host ls old/{} → use -N or -X
            -N2 touch '{} copy'   → use one input per job
            -n2                   → missing command
            -N x echo             → not a number of inputs
            -N2 echo {3}          → there are only 2 inputs
            -X --pipe cat         → omit one of the options
            """)
    void a_command_that_cannot_take_several_inputs_is_refused(String command, String reason) {
        assertThatThrownBy(() -> new Command().runLine("--dry-run " + command)).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            -n2 echo old/{}.bak           → echo old/a b.bak
            -n2 show --files={}           → show --files=a b
            -n2 show 'Copying {}...'      → show 'Copying a' b...
            -N2 touch old/{}.bak          → touch old/a.bak old/b.bak
            -n 10 -I{} touch old/{}.bak   → touch old/a.bak
            -n2 mv old/{1} {2}.bak        → mv old/a b.bak
            -X -j1 echo {2} {1}           → echo b a
            -N2 echo {1}                  → echo a
            -X -j1 sh -c 'shift; ls $1' _ → sh -c 'shift; ls $1' _ a b
            """)
    void a_command_that_handles_its_inputs_as_written_is_accepted(String command, String firstJob) throws Exception {
        Result result = new Command().runLine("--dry-run " + command + " ::: a b");

        assertThat(result.status()).isZero();
        assertThat(result.out()).startsWith(firstJob + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "-X echo {1}", "-q -m echo {1} {2}", "-X 'echo {-1}'", "-X -C , echo {1} {2}", "-N2 --header : echo {name}", "-X sh -c 'echo $1' _"
    })
    void a_job_fails_if_its_command_would_ignore_some_inputs(String command) throws Exception {
        Result result = Command.reading("name\na,1\nb,2\n").runLine("-j1 " + command);

        assertThat(result.status()).isOne();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("other inputs would be ignored");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "-q -X sh -c 'echo \"$@\"'", "-n2 bash -ec 'for f; do echo $f; done'", "-X bash -c 'f() { echo \"$@\"; }; f \"$@\"'",
        "-X sh -c \"echo \\$@ | awk '{ print \\$0 }'\"", "nice sh -c 'echo $*'", "sh -c 'echo \"$1\"'"
    })
    void a_shell_that_would_lose_an_input_as_its_name_is_rejected_and_the_remedy_works(String command) throws Exception {
        assertThatThrownBy(() -> new Command().runLine(command + " ::: a b")).hasMessageContaining("put _ after the script");
        assertThat(new Command().runLine(command + " _ ::: a b").out().split("\\s")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test {}", "[ \"{}\" ]", "echo x$(({}))", "echo $(({}))"})
    void bash_does_not_evaluate_the_second_input_of_a_batch_as_code(String script) throws Exception {
        new Command().run("--wd", directory.toString(), "-k", "-N2", script, ":::", "-v", "a[$(touch hit)]", "1", "a[$(touch hit)]");

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_regex_quantifier_is_not_mistaken_for_a_placeholder() throws Exception {
        assertThat(new Command().runLine("--dry-run -n9 grep -E x{2} ::: a b").out()).isEqualTo("grep -E 'x{2}' a b\n");
    }

    @Test
    void inputs_are_spread_over_the_slots() throws Exception {
        assertThat(Command.reading(Numbers.numbers(1, 10)).runLine("-X -j4 echo").out()).isEqualTo("1 2 3\n4 5 6\n7 8 9\n10\n");
    }

    @ParameterizedTest
    @CsvSource({
        "-X printf %s\\\\n, 400000, 0", "-n 99999 printf %s\\\\n, 60000, 0", "-X printf %s\\\\n, 3000, 1000",
        "-X \"printf '%s\\n'\", 5000, 0"
    })
    void a_long_list_is_divided_to_fit_the_argument_limit(String command, int count, int prefixLength) throws Exception {
        String prefix = "x".repeat(prefixLength);

        Result result = Command.reading(Numbers.numbers(1, count)).runLine("-j1 " + command + " " + prefix + "{}");

        assertThat(result.err()).isEmpty();
        assertThat(result.out().replace("x", "")).isEqualTo(Numbers.numbers(1, count));
    }

    @Test
    void a_full_batch_starts_without_waiting_for_more_input() throws Exception {
        Path printed = directory.resolve("printed");
        var input = new SequenceInputStream(Command.lines("a\nb\n\n"), Command.linesAfter(printed, "c\n"));

        assertThat(new Command().in(input).createWhenPrinted(printed, "a b").runLine("-j2 -n2 echo").out()).isEqualTo("a b\nc\n");
    }

    @Test
    void no_output_is_lost_when_a_job_pauses_after_many_small_writes() throws Exception {
        Path printed = directory.resolve("printed");
        String script = "for x in {}; do echo $x; done; until [ -e " + printed + " ]; do sleep 0.01; done; seq 501 50000";

        Result result = Command.reading(Numbers.numbers(1, 500)).createWhenPrinted(printed, "500").run("-n500", "-u", script);

        assertThat(result).isEqualTo(new Result(0, Numbers.numbers(1, 50_000), ""));
    }

    @Test
    void an_invalid_input_does_not_fail_the_rest_of_its_batch() throws Exception {
        Result result = Command.reading("a\nb\0c\nd\n").runLine("-k -X -j1 echo");

        assertThat(result.out()).isEqualTo("a\nd\n");
        assertThat(result.err()).contains("line 2 ", "NUL");
    }

    @Test
    void a_failed_batch_is_reported_with_its_line_range() throws Exception {
        Path report = directory.resolve("run.html");

        Result result = Command.reading("a\nb\n\nc\nd\n")
                .runLine("-k -n2 --tag --retries 2 --report " + report + " 'echo {2}; [ {1} = a ]'");

        assertThat(result.out()).isEqualTo("a b\tb\nc d\td\n");
        assertThat(result.err()).contains("lines 4-5 (\"c d\"): exit status 1", "the last of 2 attempts", "1 done, 1 failed");
        assertThat(report).content(StandardCharsets.UTF_8).contains("\"c d\"");
    }

    @Test
    void JSON_lines_list_the_inputs_of_each_job() throws Exception {
        assertThat(new Command().runLine("-n2 --jsonl true ::: a b 'c d' e").out())
                .contains("\"seq\":2,\"input\":\"c d e\"", "\"inputs\":[\"c d\",\"e\"],\"first_line\":3,\"last_line\":4");
    }
}

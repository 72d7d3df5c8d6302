package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that are shell scripts. In the test data, ¶ represents a newline. */
class QuotedCommandTest {

    private static final String HOSTILE = "a[$(touch hit)]";

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            echo {} > {/}.out; cat *.out                       → d/a  b.c
            echo {.} {/} {//} {/.} {#} {%}                     → d/a  b a  b.c d a  b 1 1
            ¶  echo one¶  echo {}¶                             → one¶d/a  b.c
            echo $# $LINENO {a,b} # {}                         → 0 1 a b
            cat <(echo {}) - <<< {/}                → d/a  b.c¶a  b.c
            x={}.gz; echo "${x#{.}}" "${x/gz/{/}}"             → .c.gz d/a  b.c.a  b.c
            a=(x {} y); echo "${a[1]}"                         → d/a  b.c
            declare -A m; m[{}]=1; echo "${!m[@]}"             → d/a  b.c
            [[ {} =~ ^(d|e)/ && {} > a ]] && echo {}           → d/a  b.c
            echo $(( $(printf %s {} | wc -c) + 1 ))            → 9
            ((echo {}); echo)                                  → d/a  b.c¶
            f() { echo {}; }; export -f f; bash -c f           → d/a  b.c
            (BRAID_VALUE_1=x) 2>&- || echo {}                  → d/a  b.c
            cat <<"A"; cat <<\\B¶$1{}¶A¶`{/}¶B                 → $1d/a  b.c¶`a  b.c
            """)
    void a_first_argument_with_shell_syntax_runs_as_a_bash_script(String script, String output) throws Exception {
        assertThat(run(script, ":::", "d/a  b.c")).isEqualTo(printed(output));
    }

    @Test
    void arguments_after_a_script_or_a_variable_assignment_are_joined_into_one_script() throws Exception {
        assertThat(run("echo a;", "echo", "{}", "|", "wc -c", ":::", "x  y")).isEqualTo(printed("a¶5"));
        assertThat(run("NAME={}", "printenv", "NAME", ":::", "x  y")).isEqualTo(printed("x  y"));
    }

    @Test
    void only_a_standalone_placeholder_expands_several_inputs_to_separate_words() throws Exception {
        assertThat(run("printf '<%s>' {} \"{}\" x{} {2}; echo", ":::", "a", ":::", "b")).isEqualTo(printed("<a><b><a b><xa b><b>"));
        assertThat(run("printf '%s\\n'", ":::", "a", ":::", "b")).isEqualTo(printed("a¶b"));
    }

    @Test
    void named_and_custom_placeholders_work_in_a_script() throws Exception {
        assertThat(run("--header", ":", "if true; then echo '{it's}'; fi", ":::", "it's", "$x")).isEqualTo(printed("$x"));
        assertThat(run("-I", "%", "echo % {}", ":::", "$x")).isEqualTo(printed("$x {}"));
    }

    @Test
    void the_shell_option_overrides_PARALLEL_SHELL() throws Exception {
        assertThat(new Command().with("PARALLEL_SHELL", "sh").run("echo $0", ":::", "a")).isEqualTo(printed("sh a"));
        assertThat(new Command().with("PARALLEL_SHELL", "sh").run("--shell", "bash", "echo $0", ":::", "a")).isEqualTo(printed("bash a"));
        assertThat(run("--shell", "no-such-shell", "echo {}", ":::", "a").status()).isEqualTo(127);
        assertThatThrownBy(() -> run("--shell", "fish", "echo {}", ":::", "a")).hasMessageContaining("fish is not a POSIX shell");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            {}                  → ./prog          → prog
            {}                  → ./my tools/a.sh → my tools/a.sh
            ./my tools/{}.sh    → a               → my tools/a.sh
            my {}               → tools/a.sh      → my tools/a.sh
            ./bob's tool (v2)   → a               → bob's tool (v2)
            """)
    void a_first_argument_that_is_the_path_of_a_program_runs_without_a_shell(String word, String input, String file) throws Exception {
        createProgram(file);

        assertThat(run(word, "$HOME  *", ":::", input)).isEqualTo(printed("program $HOME  *"));
    }

    @ParameterizedTest
    @CsvSource({"echo {}, ./x", "echo ./{}, x", "echo -E {}/x, ."})
    void an_obvious_script_runs_in_the_shell_even_if_a_program_has_the_same_name(String script, String input) throws Exception {
        createProgram(script.replace("{}", input));

        assertThat(run(script, ":::", input)).isEqualTo(printed("./x"));
    }

    @Test
    void a_program_whose_path_looks_like_a_script_runs_with_a_warning() throws Exception {
        createProgram("test tools/a/run");

        Result result = run("test {}/run", "x", ":::", "tools/a");

        assertThat(result.out()).isEqualTo("program x\n");
        assertThat(result.err()).contains("it is run as a program");
        assertThat(run("test tools/{}", ":::", "missing").err()).contains(": no such file");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            x=1; echo $((x-{}))                  → -3    → 4
            echo $((16#{}))                      → ff    → 255
            [ {} -gt 3 ] && echo {{1}..6}        → ´  5´ → 5 6
            read -p {} x <<< y; echo $x          → a (1) → y
            printf '%s %02d\\n' {} {#}            → $[    → $[ 01
            echo $(echo a){/.}                   → d/b.c → ab
            """)
    void harmless_inputs_pass_the_injection_checks(String script, String input, String output) throws Exception {
        assertThat(run(script, ":::", input)).isEqualTo(printed(output));
    }

    @ParameterizedTest
    @ValueSource(strings = {"printf '%s %05d' x {}", "integer n={}", "repeat {} true", "ulimit -n {}", "[ -t {} ]", "exit {}"})
    void an_array_subscript_is_rejected_as_input_to_zsh_builtins_that_evaluate_arithmetic(String script) throws Exception {
        assertThat(run("--dry-run", "--shell", "zsh", script, ":::", HOSTILE).err()).contains("correct the input");
    }

    @Test
    void a_numeric_test_accepts_non_numeric_input_only_in_bash() throws Exception {
        String script = "if [ {} != NA ] && [ {} -gt 6 ]; then echo high; fi";

        assertThat(run(script, ":::", "7", "NA")).isEqualTo(printed("high"));
        assertThat(run(script, ":::", HOSTILE).status()).isZero();
        assertThat(run("--shell", "sh", script, ":::", HOSTILE).err()).contains("is not a whole number");
        assertThat(run("-C", ",", "[ {} -gt 6 ]", ":::", "-v," + HOSTILE + ",-o,1").err()).contains("the option -v");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void an_awk_statement_is_not_mistaken_for_a_column_name() throws Exception {
        assertThat(run("--header", ":", "echo {a} | awk '/y/{next} {print}'", ":::", "a", "x")).isEqualTo(printed("x"));
        assertThat(run("--header", ":", "echo {print}", ":::", "a", "x").err()).contains("unknown column");
    }

    @Test
    void shell_syntax_is_not_interpreted_in_an_input_or_with_the_q_option() throws Exception {
        assertThat(run("-q", "touch hit", ":::", "a").status()).isEqualTo(127);
        assertThat(run("{}", ":::", "touch hit").err()).contains(": command not found");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "echo a", "echo a;", "echo a ;¶¶", "echo a # comment", "echo a¶# comment¶", "echo a &", "echo a \\¶", "true && echo a 2>&1",
        "echo a <<END¶text¶END¶", "e=echo; $e a", "e='echo a'; $e", "e='echo a '; $e $none", "time echo a"
    })
    void without_a_placeholder_the_input_is_an_argument_of_the_last_command(String script) throws Exception {
        assertThat(run(script, ":::", "pwd").out()).isEqualTo("a pwd\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$none", "true; \"$@\"", "$(true) 2>&1", "A=1 $none `true`", "exec $none", "command $none"})
    void the_input_is_not_executed_if_the_command_expands_to_nothing(String script) throws Exception {
        createProgram("prog");

        assertThat(run(script, ":::", "./prog").out()).doesNotContain("program");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "echo a |", "echo a &&¶", "A=1", "echo a; A=1", "echo a; > f", "echo a >", "echo a; time", "echo a; !", "(echo a)", "{ echo a; }",
        "for i in 1; do echo; done", "# comment", "echo a; exec", "echo a; exec 2>&1", "echo a; eval", "echo a; command", "echo a; env"
    })
    void a_script_without_a_placeholder_is_rejected_if_the_input_cannot_be_appended(String script) {
        assertThatThrownBy(() -> run(script, ":::", "pwd")).isInstanceOf(UsageException.class).hasMessageContaining("put {} where");
    }

    @Test
    void the_input_is_not_appended_with_the_pipe_or_n0_option() throws Exception {
        assertThat(Command.reading("a\nb\n").run("--pipe", "while read x; do echo $x$x; done")).isEqualTo(printed("aa¶bb"));
        assertThat(Command.reading("a\nb\n").run("--pipe", "echo {#}; cat | wc -l")).isEqualTo(printed("1¶2"));
        assertThat(run("-n0", "(echo a)", ":::", "x")).isEqualTo(printed("a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            cat <<'A B'¶{}¶A B → use <<'EOF'
            cat <<{}           → cannot be the delimiter
            echo ${{}%.gz}     → assign it first
            echo "a {}         → unmatched quote
            echo "a            → unmatched quote
            """)
    void a_script_is_rejected_if_its_input_cannot_be_substituted_safely(String script, String message) {
        assertThatThrownBy(() -> run(script, ":::", "a")).isInstanceOf(UsageException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "echo $(({} + 1))", "echo \"$(( (\"{}\") + 1 ))\"", "echo $[{}+1]", "(( x = {} + 1 )); echo $x", "let 'x = {} + 1'; echo $x",
        "for ((i = {}; i < 3; i++)); do echo 3; done", "[[ {} -eq 2 ]] && echo 3", "if [[ a && ( 1 -lt '{}' ) ]]; then echo 3; fi",
        "a=(1 2 3); echo ${a[{}]}", "a[{} + 1]=x; echo ${!a[@]}",
        "a=([{}]=3); echo ${a[2]}", "s=123; echo ${s:{}}", "declare -i n; n={}+1; echo $n", "RANDOM={}; echo 3", "echo $((${x:-{}} + 1))",
        "echo `echo $(({} + 1))`", "cat <<END¶$(({} + 1))¶END", "echo {0..{}} | wc -w", "echo $(( $(echo ')' | wc -l) + {} ))"
    })
    void an_input_used_in_arithmetic_must_be_a_number(String script) throws Exception {
        assertThat(run(script, ":::", "2")).isEqualTo(printed("3"));
        assertThat(paste(run("--dry-run", script, ":::", "2").out())).isEqualTo(printed("3"));

        assertThat(run(script, ":::", HOSTILE).err()).contains("is not a whole number");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "[[ -v {} ]]", "test -v {}", "printf -v {} x", "printf {} x", "read {} <<< x", "a=(1); unset {}", "declare {}=1",
        "declare -a x={}", "declare -a x=\"({})\"", "declare -n r={}; : $r", "echo >& {}", "echo 1>&{}.log", "echo 2>&{}"
    })
    void builtins_and_redirections_do_not_evaluate_the_input(String script) throws Exception {
        run("-k", script, ":::", HOSTILE, "-v" + HOSTILE, "($(touch hit))");

        assertThat(directory.resolve("hit")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "awk -F , '/{}/' f", "n={}; echo $((n + 1))", "f={}; eval \"ls $f\"", "python3 -c 'open(\"{}\")'", "echo $(( $(basename {}) ))",
        "read n <<< {}; let n++", "sh -c \"ls `dirname {}`\"", "python3 - <<< {}", "printf 'ls \"%s\"' {} | sh"
    })
    void input_that_becomes_code_in_a_way_that_cannot_be_checked_causes_one_warning(String script) throws Exception {
        assertThat(run("--dry-run", script, ":::", "a", "b").err()).hasLineCount(1).contains("malicious input can run commands");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "ssh -p 22 {} uptime", "sh -c 'echo \"$1\"' _ {}", "bash run.sh -c {}", "awk -v x={} '{ print x }' {}", "echo eval {}",
        "eval echo {#}", "n=$(({})); echo $((n))", "f={}; eval 'ls \"$f\"'", "ssh host ls \"$(printf %q {})\"",
        "python3 -u tool.py -c {}", "timeout 5 ./tool eval {}"
    })
    void input_that_is_passed_as_data_causes_no_warning(String script) throws Exception {
        assertThat(run("--dry-run", script, ":::", "1").err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            gzip -c {} > {}.gz → a.log → gzip -c a.log > a.log.gz
            gzip -c {} > {}.gz → a b   → gzip -c 'a b' > 'a b'.gz
            {}                 → A=b   → 'A=b'
            wc -l <            → a     → wc -l < a
            echo {}>f          → 2     → echo '2'>f
            cd {} && make      → a     → bash -c 'cd a && make'
            ls {}¶ls           → a     → bash -c $'ls a\\nls'
            """)
    void a_dry_run_shows_the_script_with_the_inputs_substituted(String script, String input, String shown) throws Exception {
        assertThat(run("--dry-run", script, ":::", input)).isEqualTo(printed(shown));
    }

    @Test
    void pasting_the_commands_from_the_job_log_reruns_all_but_the_rejected_jobs() throws Exception {
        Path log = directory.resolve("log");
        run("-k", "-j1", "--joblog", log.toString(), "echo a¶\techo $(({}))", ":::", "7", HOSTILE);

        String commands = Files.readAllLines(log).stream().skip(1).map(entry -> entry.split("\t", -1)[8]).collect(Collectors.joining("\n"));

        assertThat(paste(commands)).isEqualTo(printed("a¶7"));
    }

    private Result run(String... arguments) throws UsageException {
        Stream<String> typed = Stream.of(arguments).map(argument -> argument.replace('¶', '\n'));
        return new Command().run(Stream.concat(Stream.of("--wd", directory.toString()), typed).toArray(String[]::new));
    }

    private Result paste(String commands) throws UsageException {
        return Command.reading(commands).run("--wd", directory.toString(), "--shell", "bash");
    }

    private static Result printed(String output) {
        return new Result(0, output.replace('¶', '\n') + "\n", "");
    }

    private void createProgram(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, "#!/bin/sh\necho program \"$1\"\n").toFile().setExecutable(true)).isTrue();
    }
}

package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests input lines that are shell commands, and shell syntax in commands that run without a shell. */
class ScriptLinesTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void a_line_runs_in_bash_only_if_it_needs_bash_features() throws Exception {
        assertThat(Command.reading("echo $0\necho $0 f{1..3}\necho -e $0\n").run())
                .isEqualTo(new Result(0, "sh\nbash f1 f2 f3\nbash\n", ""));
        assertThat(Command.reading("true f{1..3}; echo $0\n").run("--shell", "sh").out()).isEqualTo("sh\n");
    }

    @Test
    void using_a_placeholder_as_the_whole_command_fails_with_a_hint_to_omit_it() throws Exception {
        assertThat(Command.reading("echo a\n").run("{}").err()).contains("omit {}");
    }

    @Test
    void the_user_can_choose_the_shell() throws UsageException {
        assertThat(Command.reading("echo f{1..3}\n").with("PARALLEL_SHELL", "bash").run()).isEqualTo(new Result(0, "f1 f2 f3\n", ""));
        assertThat(Command.reading("echo f{1..3}\n").run("--shell", "/bin/bash")).isEqualTo(new Result(0, "f1 f2 f3\n", ""));
        assertThat(Command.reading("echo $0 a\n").with("PARALLEL_SHELL", "bash").run("--shell", "sh").out()).isEqualTo("sh a\n");
        assertThat(Command.reading("echo a\n").run("--shell", "no-such-shell")).isEqualTo(
                new Result(127, "", "braid run: no-such-shell: command not found\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a >> x", "| wc", "a && true", "a; ls", "-c > x", "-l | wc", "-t | wc", "test > x", "find | wc", "-d 2> x"})
    void a_shell_operator_passed_as_an_argument_is_rejected(String arguments) {
        assertThatThrownBy(() -> new Command().run(("echo {} " + arguments + " ::: a b").split(" ")))
                .hasMessageContaining("no shell runs the command")
                .hasMessageEndingWith("braid run 'echo {} " + arguments + "' ::: a b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"> {}.out", ">{}.out", "| wc -c", "|wc", "2>/dev/null", ">>log", "&& rm {}", "< {}", "{} > {}.out"})
    void an_argument_that_contains_a_shell_operator_and_its_operand_is_rejected(String argument) {
        assertThatThrownBy(() -> new Command().run("show", "{}", argument, ":::", "a", "b"))
                .hasMessageEndingWith("braid run 'show {} " + argument + "' ::: a b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<b>{}</b>", "</b>", ">seq1", ">=1.2", "a|b", "$1 > 3", ".a | length"})
    void text_that_only_resembles_an_operator_causes_no_warning(String argument) throws UsageException {
        assertThat(new Command().run("echo", argument, ":::", "a").err()).isEmpty();
    }

    @Test
    void a_grep_pattern_is_never_mistaken_for_a_redirection() throws Exception {
        Path fasta = Files.writeString(directory.resolve("a.fa"), ">a\n");

        assertThat(new Command().run("grep", "-c", ">", "{}", ":::", fasta.toString())).isEqualTo(new Result(0, "1\n", ""));
        assertThatThrownBy(() -> new Command().run("LC_ALL=C", "grep", ">", "{}", ":::", fasta.toString())).hasMessageContaining("twice");
        assertThat(fasta).hasContent(">a");
    }

    @Test
    void a_shell_builtin_fails_with_a_hint_to_quote_the_command() throws UsageException {
        assertThat(new Command().run("exit", ":::", "0")).isEqualTo(
                new Result(127, "", "braid run: exit: command not found; to run it in a shell, "
                        + "quote the whole command, as in 'cd {} && make', without -q\n"));
    }

    @Test
    void an_operator_causes_no_warning_if_the_program_expects_it_as_an_argument() throws UsageException {
        assertThat(new Command().run("expr", "{}", "|", "0", ":::", "1")).isEqualTo(new Result(0, "1\n", ""));
        assertThat(new Command().run("env", "A=1", "/usr/bin/expr", "{}", "|", "0", ":::", "1")).isEqualTo(new Result(0, "1\n", ""));
        assertThat(new Command().run("cut", "-d", ";", "-f1", ":::", "/dev/null"))
                .as("the result with ; as the delimiter for cut").isEqualTo(new Result(0, "", ""));
        assertThat(new Command().run("sort", "--field-separator", "|", ":::", "/dev/null")).isEqualTo(new Result(0, "", ""));
        assertThat(new Command().run("echo", "select 1;", "x", ":::", "a").err())
                .as("warnings for a semicolon in an SQL statement").isEmpty();
        assertThat(new Command().run("[", "{}", ">", "0", "]", ":::", "1").err()).doesNotContain("is passed");
        assertThat(new Command().run("find", directory.toString(), "-exec", "echo", "{}", ";", ":::", "-prune").err())
                .doesNotContain("is passed");
    }
}

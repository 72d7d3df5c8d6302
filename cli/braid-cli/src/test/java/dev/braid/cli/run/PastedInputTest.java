package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests inputs that become part of shell code, as in <code>sh -c 'echo {}'</code>. In the test data, ¶ represents a newline. */
class PastedInputTest {

    private static final List<String> NAMES = List.of(
            "dir/a.txt", "my file (1).txt", "a;touch ran", "$(touch ran)", "`touch ran`", "it's", "say \"hi\"", "$HOME", "5$", "a$.class",
            "a\\b", "a\\", "a\\\\b", "*", "[s]sh", "s?h", "~", "~/a", "a~", "#a", "a#", "{a,b}", "{a}", "a\ntouch ran", "a\tb", "a>ran",
            "a&b", "https://host/?q=[1]", "ü=100%!");

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createLocalSsh() throws IOException {
        assertThat(Files.writeString(directory.resolve("ssh"), "#!/bin/sh\nshift; exec sh -c \"${*:-sh}\"\n").toFile().setExecutable(true))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "sh -c 'printf %s {}'", "-q -I{} nice bash -ec 'printf %s \"{}\"'", "sh -c \"printf %s '{}'\"", "bash -c \"printf %s \\$'{}'\"",
        "sh -c 'printf %s \"$(printf %s {})\"'", "sh -c 'printf %s \"`printf %s \"{}\"`\"'", "sh -c 'x={}; printf %s \"$x\"'",
        "sh -c 'head -c -1 <<END¶{}¶END'", "./ssh host printf %s", "./ssh host \"sh -c 'printf %s \\\"{}\\\"'\"",
        "flock . -c 'printf %s {}'", "'eval printf %s {}'", "'eval printf %s;'", "'trap \"printf %s {}\" EXIT'",
        "'echo -E printf %s {} | sh'", "'./ssh host <<END¶printf %s \"{}\"¶END'", "\"sh -c 'printf %s \\\"\\$(printf %s {})\\\"'\""
    })
    void a_job_either_gets_its_exact_input_or_fails_without_running(String command) throws Exception {
        for (String name : NAMES) {
            Result result = run(command, name);

            if (result.status() == 0 || name.equals("dir/a.txt")) {
                assertThat(result).as(name).isEqualTo(new Result(0, name, ""));
            } else {
                assertThat(result.err()).as(name).contains("line 1", "as shell code");
            }
        }
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            sh -c 'printf %s "{}"'              → my file (1).txt
            sh -c 'printf %s "{}"'              → it's 5$
            sh -c 'printf %s "{}"'              → C:\\dir\\*
            sh -c "printf %s '{}'"              → "$(a)" \\
            sh -c 'printf %s {}'                → https://host/a?q=1#top
            sh -c 'printf %s {}'                → a~b,ü=100%@{x}
            sh -c 'printf %s {}'                → Main$.class
            ./ssh host printf %s "'{}'"         → my file (1).txt
            "./ssh host printf %s \\\\'{}\\\\'"     → my file (1).txt
            """)
    void an_input_that_the_quotes_protect_runs_without_a_warning(String command, String name) throws Exception {
        assertThat(run(command, name)).isEqualTo(new Result(0, name, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh -c {}", "sh -c 'cd . && {} | cat'", "sh -c 'nice {}'", "./ssh host", "'eval {}'", "'echo {} | sh'", ""})
    void an_input_in_command_position_is_code_on_purpose(String command) throws Exception {
        assertThat(run(command, "echo a; echo \"b\"")).isEqualTo(new Result(0, "a\nb\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh -c 'printf %s \"$1\"' _ {}", "'./ssh host printf %s \"$(printf %q {})\"'"})
    void the_suggested_forms_pass_any_input(String command) throws Exception {
        assertThat(run(command, "it's \"$(a)\"; b")).isEqualTo(new Result(0, "it's \"$(a)\"; b", ""));
    }

    @Test
    void only_the_affected_job_fails_and_the_remedy_uses_its_placeholder() throws Exception {
        Result result = Command.reading("a\nb c\nd\n").runLine("-k -I % sh -c 'echo %'");

        assertThat(result.status()).isOne();
        assertThat(result.out()).isEqualTo("a\nd\n");
        assertThat(result.err()).contains("line 2", "sh -c '… \"$1\"' _ %");
    }

    @Test
    void a_refused_job_is_logged_as_a_comment_so_that_pasting_it_runs_nothing() throws Exception {
        assertThat(run("--joblog - sh -c 'echo {}'", "a;b").out()).endsWith("\t# sh -c 'echo a;b'\n");
    }

    @Test
    void each_column_is_checked_by_itself() throws Exception {
        assertThat(run("-C , sh -c 'echo {}'", "a,b").out()).isEqualTo("a b\n");
        assertThat(run("-C , sh -c 'echo {1} \"{2}\"'", "a,b c").out()).isEqualTo("a b c\n");
        assertThat(run("-C , sh -c 'echo {1} \"{2}\"'", "a b,c").status()).isOne();
    }

    @Test
    void an_input_in_arithmetic_must_be_a_number() throws Exception {
        assertThat(run("bash -c 'echo $(({} + 1))'", "2").out()).isEqualTo("3\n");
        assertThat(run("bash -c 'echo $(({} + 1))'", "1)); touch ran; ((1").err()).contains("is not a whole number");
    }

    private Result run(String command, String input) throws UsageException {
        String quoted = ShellQuoter.quote(Bytes.of(input));
        return new Command().runLine("--wd " + directory + " " + command.replace('¶', '\n') + " ::: " + quoted);
    }
}

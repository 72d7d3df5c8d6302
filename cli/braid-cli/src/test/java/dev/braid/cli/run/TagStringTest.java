package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code --tagstring} option. */
class TagStringTest {

    @ParameterizedTest
    @ValueSource(strings = {"--keep-order", "--unordered", "--line-buffer", "--ungroup", "--tag"})
    void every_line_of_both_streams_is_tagged(String option) throws UsageException {
        Result result = Command.reading("dir/a.txt\n").run(option, "--tagstring", "{#}:{/.}", "sh", "-c", "echo 1; printf 2; echo 3 >&2");

        assertThat(result).isEqualTo(new Result(0, "1:a\t1\n1:a\t2\n", "1:a\t3\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--keep-order", "--line-buffer"})
    void the_tag_can_contain_the_slot_number(String option, @TempDir Path directory) throws UsageException {
        String meet = "touch $1; until [ -e a ] && [ -e b ]; do sleep 0.01; done; echo $BRAID_SLOT";

        Result result = Command.reading("a\nb\n").run(option, "-j2", "--wd=" + directory, "--tagstring", "{%}", "sh", "-c", meet, "_");

        assertThat(result.out().lines()).containsExactlyInAnyOrder("1\t1", "2\t2");
    }

    @Test
    void control_characters_are_allowed_in_the_tag_string_but_escaped_in_the_input() throws UsageException {
        Result result = new Command().run("--tag-string", "\\033[1m{}\\t", "sh", "-c", "echo x", ":::", "a\n\033[2J\\t{#}");

        assertThat(result.out()).isEqualTo("\033[1ma\\n\\x1b[2J\\t{#}\t\tx\n");
    }

    @Test
    void columns_are_selected_by_name_or_number() throws UsageException {
        Result result = Command.reading("host,user\nh1,bob\n").run("--csv", "--header", ":", "--tagstring", "{user}@{host} {2}", "echo");

        assertThat(result).isEqualTo(new Result(0, "bob@h1 bob\th1 bob\n", ""));
    }

    @Test
    void a_misspelled_column_fails_before_the_job_runs() throws UsageException {
        Result result = Command.reading("host,user\nh1,bob\n").run("--csv", "--header", ":", "--tagstring", "{hosts}", "echo");

        assertThat(result.status()).isOne();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("{hosts}");
    }

    @Test
    void a_placeholder_after_an_at_sign_is_replaced() throws UsageException {
        assertThat(Command.reading("a\n").run("--tagstring", "root@{1}", "echo")).isEqualTo(new Result(0, "root@a\ta\n", ""));
    }

    @Test
    void a_custom_placeholder_applies_to_the_tag() throws UsageException {
        assertThat(Command.reading("a\n").run("-I", "%", "--tagstring", "%{}", "echo", "%").out()).isEqualTo("a{}\ta\n");
    }

    @Test
    void in_pipe_mode_the_job_number_is_expanded_but_the_input_placeholder_is_empty() throws UsageException {
        assertThat(Command.reading("a\nb\n").run("--pipe", "-N1", "--tagstring", "{#}{}", "cat").out()).isEqualTo("1\ta\n2\tb\n");
    }

    @Test
    void an_empty_tag_string_adds_nothing() throws UsageException {
        assertThat(Command.reading("a\n").run("--tagstring", "", "echo").out()).isEqualTo("a\n");
    }
}

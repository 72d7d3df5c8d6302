package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import dev.braid.cli.text.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an input cannot send commands to the terminal through the text that Braid prints. */
class ControlCharactersTest {

    private static final String INPUT = "é\u009b2J\u0085'";

    @ParameterizedTest
    @ValueSource(strings = {
        "false", "-t true", "--dry-run echo", "--dry-run 'echo {} | cat'", "--joblog - true", "--jsonl echo",
        "--tag 'echo; : {}'"
    })
    void C1_controls_are_escaped(String command) throws Exception {
        Result result = Command.reading(INPUT).runLine(command);

        assertThat(result.out() + result.err()).contains("2J").doesNotContain("\u009b", "\u0085");
    }

    @Test
    void C1_controls_are_escaped_in_a_tag_that_is_not_UTF_8() {
        assertThat(new Bytes("\u00e9\u00c2\u009b\u0080").printable().latin1()).isEqualTo("\u00e9\\x9b\u0080");
    }

    @ParameterizedTest
    @ValueSource(strings = {"printf %s", "'printf %s \"{}\" | cat'"})
    void a_printed_command_passes_the_same_bytes_in_bash(String command) throws Exception {
        String line = Command.reading(INPUT).runLine("--dry-run " + command).out();

        assertThat(Command.reading(line).runLine("bash -c").out()).isEqualTo(INPUT);
    }
}

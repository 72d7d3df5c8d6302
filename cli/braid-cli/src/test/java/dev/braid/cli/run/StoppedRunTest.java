package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a stopped run exits without going through the rest of a huge input. */
class StoppedRunTest {

    private static final String LIST = " ::: " + Numbers.numbers(1, 1_000).replace('\n', ' ');

    @ParameterizedTest
    @ValueSource(strings = {"-j1", "--jsonl", "--halt soon,fail=1", "--report /dev/null", "-n 2"})
    void a_trillion_remaining_combinations_are_not_generated(String options) throws Exception {
        Result result = new Command().runLine(options + " false" + LIST.repeat(4));

        assertThat(result.status()).isOne();
        assertThat(result.err()).containsPattern("[49]99999\\d{6} not started");
    }

    @Test
    void the_remaining_combinations_of_short_lists_are_reported() throws Exception {
        assertThat(new Command().runLine("-j1 --jsonl false ::: a b" + LIST).out()).hasLineCount(2_000);
    }

    @Test
    void every_input_that_has_been_read_is_reported() throws Exception {
        Result result = Command.reading("y ".repeat(20_000) + "\n").runLine("-j1 --split-words -n1 --jsonl false");

        assertThat(result.out()).hasLineCount(20_000);
    }
}

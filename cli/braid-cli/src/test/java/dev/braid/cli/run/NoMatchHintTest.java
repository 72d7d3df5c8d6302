package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice for a run that stops at a block in which grep finds nothing. */
class NoMatchHintTest {

    @ParameterizedTest
    @ValueSource(strings = {"grep,b", "cat | grep -c b", "--unordered,grep,b", "-u,grep,b", "--jsonl,grep,b", "--retries,2,grep,b"})
    void a_block_without_a_match_names_keep_going(String command) throws UsageException {
        assertThat(run("--pipe,-N1," + command).err()).contains("stopped at the first failure").containsOnlyOnce("--keep-going");
    }

    @Test
    void keep_going_finds_the_later_matches() throws UsageException {
        Result result = run("--pipe,-N1,-j1,--keep-going,grep,b");

        assertThat(result.out()).isEqualTo("b\n");
        assertThat(result.err()).doesNotContain("--keep-going");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--pipe,grep,[", "false", "-N0,false"})
    void other_failures_get_no_advice(String command) throws UsageException {
        assertThat(run(command).err()).contains("stopped at the first failure").doesNotContain("--keep-going");
    }

    private static Result run(String args) throws UsageException {
        return Command.reading("a\nb\nc\n").run(args.split(",", -1));
    }
}

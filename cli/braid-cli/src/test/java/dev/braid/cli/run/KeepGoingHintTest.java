package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the hint to use {@code --keep-going} when a run stops at its first failure, for example because grep finds no match. */
class KeepGoingHintTest {

    @ParameterizedTest
    @ValueSource(strings = {"grep,b", "cat | grep -c b", "--unordered,grep,b", "-u,grep,b", "--jsonl,grep,b", "--retries,2,grep,b"})
    void the_hint_is_shown_when_grep_finds_no_match_in_a_block(String command) throws UsageException {
        assertThat(run("--pipe,-N1," + command).err()).contains("stopped at the first failure").containsOnlyOnce("--keep-going");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j1,false", "-j1,-n2,false", "-j1,-N0,false"})
    void the_hint_is_shown_when_a_failure_leaves_jobs_unfinished(String command) throws UsageException {
        assertThat(run(command).err()).contains("stopped at the first failure").containsOnlyOnce("use -k or --keep-going");
    }

    @Test
    void the_keep_going_option_lets_grep_find_matches_in_later_blocks() throws UsageException {
        Result result = run("--pipe,-N1,-j1,--keep-going,grep,b");

        assertThat(result.out()).isEqualTo("b\n");
        assertThat(result.err()).doesNotContain("--keep-going");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j1,--halt,now,false", "-j1,test,c,!=,:::,a,c"})
    void there_is_no_hint_if_the_user_chose_a_halt_policy_or_all_jobs_have_run(String command) throws UsageException {
        assertThat(run(command).err()).contains("stopped at the first failure").doesNotContain("--keep-going");
    }

    private static Result run(String args) throws UsageException {
        return Command.reading("a\nb\nc\n").run(args.split(",", -1));
    }
}

package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice for a run that stops at its first failure, as when grep finds nothing. */
class KeepGoingHintTest {

    @ParameterizedTest
    @ValueSource(strings = {"grep,b", "cat | grep -c b", "--unordered,grep,b", "-u,grep,b", "--jsonl,grep,b", "--retries,2,grep,b"})
    void a_block_without_a_match_names_keep_going(String command) throws UsageException {
        assertThat(run("--pipe,-N1," + command).err()).contains("stopped at the first failure").containsOnlyOnce("--keep-going");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j1,false", "-j1,-n2,false", "-j1,-N0,false"})
    void a_failure_that_leaves_jobs_unfinished_suggests_keep_going(String command) throws UsageException {
        assertThat(run(command).err()).contains("stopped at the first failure").containsOnlyOnce("use -k or --keep-going");
    }

    @Test
    void keep_going_finds_the_later_matches() throws UsageException {
        Result result = run("--pipe,-N1,-j1,--keep-going,grep,b");

        assertThat(result.out()).isEqualTo("b\n");
        assertThat(result.err()).doesNotContain("--keep-going");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j1,--halt,now,false", "-j1,test,c,!=,:::,a,c"})
    void there_is_no_advice_if_the_user_chose_the_policy_or_all_jobs_have_run(String command) throws UsageException {
        assertThat(run(command).err()).contains("stopped at the first failure").doesNotContain("--keep-going");
    }

    private static Result run(String args) throws UsageException {
        return Command.reading("a\nb\nc\n").run(args.split(",", -1));
    }
}

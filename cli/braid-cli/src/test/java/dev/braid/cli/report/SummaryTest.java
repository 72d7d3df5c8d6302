package dev.braid.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.input.Input;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.ListSource;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.text.Bytes;
import dev.braid.view.internal.terminal.Style;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTest {

    private final Tally tally = new Tally();
    private final Input thousand = new Input(ListSource.of(Collections.nCopies(1_000, Bytes.of("x"))));

    @Test
    void the_summary_lists_the_first_five_failed_jobs() {
        Summary summary = new Summary(tally, new Input(ListSource.of(List.of())), Style.PLAIN);
        assertThat(summary.complete(Duration.ofMillis(600))).isEqualTo("braid run: no jobs to run");

        end(JobOutcome.OK, 1);
        summary = new Summary(tally, new Input(ListSource.of(Collections.nCopies(1, Bytes.of("x")))), Style.PLAIN);
        assertThat(summary.complete(Duration.ofMillis(600))).isEqualTo("braid run: 1 done in 0.6 s");

        end(JobOutcome.FAILED, 1);
        summary = new Summary(tally, new Input(ListSource.of(Collections.nCopies(3, Bytes.of("x")))), Style.PLAIN);
        assertThat(summary.complete(Duration.ofMillis(600))).isEqualTo("braid run: 1 done, 1 failed, 1 not started in 0.6 s: line 2 (\"x\")");

        end(JobOutcome.TIMEOUT, 7);
        assertThat(summary.complete(Duration.ofSeconds(61)))
                .contains("1 failed, 7 timed out")
                .endsWith("in 1 min 1 s: lines 2 (\"x\"), 3 (\"x\"), 4 (\"x\"), 5 (\"x\"), 6 (\"x\") and 3 more");
    }

    @Test
    void the_summary_of_a_stopped_run_accounts_for_every_job() {
        end(JobOutcome.OK, 56);
        end(JobOutcome.FAILED, 1);
        end(JobOutcome.CANCELLED, 7);

        assertThat(new Summary(tally, thousand, Style.PLAIN).stopped("stopped at the first failure, line 57", Duration.ofMillis(649)))
                .isEqualTo("braid run: stopped at the first failure, line 57: 56 done, 1 failed, 7 cancelled, 936 not started (0.6 s)");
    }

    @Test
    void the_summary_ranks_members_by_failures_and_ignores_retried_attempts() {
        Job job = new Job(1, Bytes.of("x"), Instant.EPOCH);
        List.of("a:1", "b:1", "b:1", "retried:1").forEach(member -> tally.countEnded(job, JobOutcome.FAILED, member));
        tally.uncountEnded(job, JobOutcome.FAILED, "retried:1");
        tally.countEnded(job, JobOutcome.OK, "healthy:1");

        assertThat(new Summary(tally, thousand, Style.PLAIN).complete(Duration.ZERO)).endsWith("; failures by member: 2 at b:1, 1 at a:1");
    }

    private void end(JobOutcome outcome, int count) {
        for (int i = 0; i < count; i++) {
            tally.countStarted();
            long number = tally.counts().ended() + 1;
            tally.countEnded(new Job(number, Bytes.of("x"), Instant.EPOCH), outcome, "");
        }
    }
}

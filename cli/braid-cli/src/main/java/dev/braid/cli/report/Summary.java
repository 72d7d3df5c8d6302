package dev.braid.cli.report;

import dev.braid.Observer;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.Job;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.task.JobTrace;
import dev.braid.cli.text.DurationText;
import dev.braid.cli.trace.EndedRun;
import dev.braid.view.internal.terminal.Style;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Formats the final message of a run, which gives its outcome and the numbers of successful and failed jobs. */
public final class Summary {

    private final Tally tally;
    private final Input input;
    private final Style style;

    public Summary(Tally tally, Input input, Style style) {
        this.tally = tally;
        this.input = input;
        this.style = style;
    }

    /** Returns the summary of a run that was not stopped. */
    public String complete(Duration duration) {
        Tally.Counts counts = tally.counts();
        if (counts.ended() == 0) {
            return style.faint("braid run: no jobs to run" + skippedInput());
        }
        String text = "braid run: " + counts(counts) + notStarted(counts) + skippedInput() + " in " + DurationText.format(duration);
        String inputs = tally.endedInputs() > counts.ended() ? " (" + tally.endedInputs() + " inputs)" : "";
        return tally.hasFailures() ? style.failure(text + ": " + tally.failedJobs() + failuresByMember()) : style.success(text + inputs);
    }

    /** Returns the summary of an unsuccessful run that was stopped early. */
    public String stopped(String reason, Duration duration) {
        return style.failure(describeStop(reason, duration, "") + failuresByMember());
    }

    /**
     * Like {@link #stopped}, but suggests {@code -k} if that would help. The hint is always shown if the failed job read a block, because
     * {@code grep} fails on any block without a match.
     */
    public String stoppedByDefault(String reason, Duration duration, Job failed) {
        boolean wouldHelp = failed.isBlock() || tally.counts().of(JobOutcome.CANCELLED) > 0 || !tally.hasStartedAll(input);
        String hint = wouldHelp ? "; use -k or --keep-going to run all jobs" : "";
        return style.failure(describeStop(reason, duration, hint) + failuresByMember());
    }

    /** Returns the summary of a successful run that stopped early because its {@code --halt} condition was met. */
    public String satisfied(String reason, Duration duration) {
        return style.success(describeStop(reason, duration, ""));
    }

    private String describeStop(String reason, Duration duration, String advice) {
        Tally.Counts counts = tally.counts();
        return "braid run: " + reason + ": " + counts(counts) + notStarted(counts) + skippedInput()
                + " (" + DurationText.format(duration) + advice + ")";
    }

    /** Returns the summary as data for a trace. */
    public EndedRun toEndedRun(
            int status, Observer.End end, Observer.End reportedEnd, String reason, String redactedReason,
            Optional<JobResult> decisiveFailure) {
        Tally.Counts counts = tally.counts();
        OptionalLong notStarted = input.isCountFinal() ? OptionalLong.of(input.jobCount() - counts.started()) : OptionalLong.empty();
        return new EndedRun(
                status, end, reportedEnd, reason, redactedReason, counts.of(JobOutcome.OK), counts.failed(),
                counts.of(JobOutcome.CANCELLED), notStarted, decisiveFailure.map(JobTrace::toEndedProcess));
    }

    private String failuresByMember() {
        String members = tally.failuresByMember();
        return members.isEmpty() ? "" : "; failures by member: " + members;
    }

    private static String counts(Tally.Counts counts) {
        return counts.of(JobOutcome.OK) + " done"
                + countIfAny(counts.of(JobOutcome.FAILED), "failed")
                + countIfAny(counts.of(JobOutcome.TIMEOUT), "timed out")
                + countIfAny(counts.of(JobOutcome.CANCELLED), "cancelled");
    }

    private static String countIfAny(long count, String what) {
        return count == 0 ? "" : ", " + count + " " + what;
    }

    /** Describes the skipped input: jobs that an earlier run completed, and empty lines. */
    private String skippedInput() {
        long empty = input.emptyLineCount();
        return countIfAny(input.doneJobCount(), "done by an earlier run")
                + countIfAny(empty, empty == 1 ? "empty line skipped" : "empty lines skipped");
    }

    private String notStarted(Tally.Counts counts) {
        long remaining = input.jobCount() - counts.started();
        if (input.isCountFinal()) {
            return remaining == 0 ? "" : ", " + remaining + " not started";
        }
        return remaining == 0 ? ", remaining input not read" : ", at least " + remaining + " not started";
    }
}

package dev.braid.cli.run;

import dev.braid.CancelledException;
import dev.braid.Observer.End;
import dev.braid.TaskTimeoutException;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.TruncatedInputException;
import dev.braid.cli.os.Signal;
import dev.braid.cli.output.OutputException;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of a run.
 *
 * @param exitStatus the exit status of the command
 * @param end the outcome of the run, which is {@code COMPLETED} even if jobs failed, as long as the run was not stopped
 * @param reportedEnd the outcome that reports show. For a halted run, it depends only on what the halt policy counts, whereas {@code end}
 *     must tell a trace whether to record an error
 * @param reason why the run was stopped, or empty if it was not
 * @param redactedReason the reason as it appears in exported traces by default, which must not quote the input or the command
 * @param detail additional text that is printed after the reason
 * @param decisiveFailure the failure that stopped the run, if one did
 */
record RunResult(
        int exitStatus, End end, End reportedEnd, String reason, String redactedReason, String detail,
        Optional<JobResult> decisiveFailure) {

    /** Creates a result whose reason quotes neither the input nor the command. */
    private RunResult(int exitStatus, End end, String reason, String detail, Optional<JobResult> decisiveFailure) {
        this(exitStatus, end, end, reason, reason, detail, decisiveFailure);
    }

    /** Returns the result of a run that was not stopped. */
    static RunResult complete(int exitStatus) {
        return new RunResult(exitStatus, End.COMPLETED, "", "", Optional.empty());
    }

    /** Returns the result of a run whose halt policy prevented further jobs from starting. */
    static RunResult halted(int exitStatus, HaltLimit limit) {
        String reason = "no more jobs started after " + limit.describeCount();
        return new RunResult(exitStatus, End.COMPLETED, limit.end(), reason, reason, limit.describeDecisiveJob(), Optional.empty());
    }

    /** Returns the result of a run whose halt policy cancelled the running jobs. */
    static RunResult stopped(int exitStatus, HaltLimit limit, Optional<JobResult> decisiveFailure) {
        End end = exitStatus == ExitStatus.OK ? End.SATISFIED : End.FAILED;
        String reason = "stopped at " + limit.describeCount();
        return new RunResult(exitStatus, end, limit.end(), reason, reason, limit.describeDecisiveJob(), decisiveFailure);
    }

    /** Returns the result for an output failure that is suppressed in {@code timeout}. Rethrows {@code timeout} if there is none. */
    static RunResult of(TaskTimeoutException timeout) {
        return ofSuppressedOutputFailure(timeout).orElseThrow(() -> timeout);
    }

    /** Returns the result for an output failure that a task threw after it was cancelled, if there is one. */
    static Optional<RunResult> ofSuppressedOutputFailure(RuntimeException cancellation) {
        for (Throwable thrown : cancellation.getSuppressed()) {
            if (thrown instanceof OutputException failure) {
                return Optional.of(of(failure));
            }
        }
        return Optional.empty();
    }

    static RunResult timedOut(Optional<Duration> timeout) {
        String shown = timeout.map(DurationText::format).orElse("");
        return stopped(ExitStatus.TIMED_OUT, End.DEADLINE_EXCEEDED,
                "the run timed out after " + shown + " (for a per-job timeout, use --task-timeout)");
    }

    static RunResult of(CancelledException cancelled) {
        if (!(cancelled.getCause() instanceof RunStoppedException stop)) {
            throw cancelled;
        }
        return switch (stop.signal()) {
            case 0 -> readerGone();
            case RunStoppedException.ON_PAGE -> stopped(ExitStatus.FAILED, End.CANCELLED, "cancelled from the dashboard");
            case Signal.HUP -> bySignal(Signal.HUP, "stopped by a hangup (SIGHUP)");
            case Signal.INT -> interrupted();
            default -> bySignal(stop.signal(), "terminated");
        };
    }

    static RunResult interrupted() {
        return bySignal(Signal.INT, "interrupted");
    }

    static RunResult of(OutputException failure) {
        return failure.isReaderGone() ? readerGone() : stopped(ExitStatus.FAILED, End.FAILED, String.valueOf(failure.getMessage()));
    }

    static RunResult of(InputException failure) {
        String reason = String.valueOf(failure.getMessage());
        return failure instanceof TruncatedInputException truncation && truncation.isAfterQuit()
                ? bySignal(Signal.QUIT, reason)
                : new RunResult(
                        ExitStatus.FAILED, End.FAILED, End.FAILED, reason, "the input is invalid or could not be read", "",
                        Optional.empty());
    }

    /** Returns this result, updated with an error that occurred while the remaining output was being printed. */
    RunResult withOutputFailure(OutputException failure) {
        if (reason.isEmpty()) {
            return of(failure);
        }
        boolean isKnown = failure.isReaderGone() || reason.contains(String.valueOf(failure.getMessage()));
        End newEnd = end == End.COMPLETED ? End.FAILED : end;
        return isKnown
                ? this
                : new RunResult(
                        exitStatus, newEnd, reportedEnd, reason, redactedReason, detail + "; " + failure.getMessage(), decisiveFailure);
    }

    private static RunResult readerGone() {
        return stopped(ExitStatus.BROKEN_PIPE, End.CANCELLED, "the output pipe was closed");
    }

    private static RunResult bySignal(int signal, String reason) {
        return stopped(ExitStatus.SIGNAL_BASE + signal, End.CANCELLED, reason);
    }

    private static RunResult stopped(int exitStatus, End end, String reason) {
        return new RunResult(exitStatus, end, reason, "", Optional.empty());
    }

    /** Returns whether to exit silently because the output pipe was closed. */
    boolean isQuiet() {
        return exitStatus == ExitStatus.BROKEN_PIPE;
    }
}

package dev.braid.cli.trace;

import dev.braid.Observer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of a run, as the command reports it.
 *
 * @param status the exit status
 * @param end the run's outcome; a run that was not stopped counts as completed, even if some jobs failed
 * @param reportedEnd the outcome that reports show, which names what triggered a halt
 * @param reason why the run was stopped, or empty if it was not. It may quote the input or the command
 * @param redactedReason the reason without any input or command text, for traces that must not contain them
 * @param succeeded the number of successful jobs
 * @param failed the number of failed jobs, including timeouts
 * @param cancelled the number of jobs that were terminated because the run was cancelled
 * @param notStarted the number of jobs that were not started; empty if the input was not read completely
 * @param decisiveFailure the process whose failure stopped the run, if any
 */
public record EndedRun(
        int status,
        Observer.End end,
        Observer.End reportedEnd,
        String reason,
        String redactedReason,
        long succeeded,
        long failed,
        long cancelled,
        OptionalLong notStarted,
        Optional<EndedProcess> decisiveFailure) {

    /** Creates an instance whose reason needs no redaction. */
    public EndedRun(
            int status, Observer.End end, String reason, long succeeded, long failed, long cancelled, OptionalLong notStarted,
            Optional<EndedProcess> decisiveFailure) {
        this(status, end, end, reason, reason, succeeded, failed, cancelled, notStarted, decisiveFailure);
    }

    /** Returns a copy without any input or command text; see {@link EndedProcess#withoutCommand}. */
    public EndedRun withoutCommand() {
        return new EndedRun(
                status, end, redactedReason, succeeded, failed, cancelled, notStarted, decisiveFailure.map(EndedProcess::withoutCommand));
    }
}

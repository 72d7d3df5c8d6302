package dev.braid.cli.trace;

import dev.braid.Observer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of a run, as the command reports it.
 *
 * @param status the exit status
 * @param end how the run ended; completed even if lines failed, as long as the run was not stopped
 * @param reason why the run was stopped; empty if it was not. Traces show it if there is no {@code decisiveFailure}, so it must not quote a
 *     line
 * @param succeeded the number of successful lines
 * @param failed the number of failed lines, including time-outs
 * @param cancelled the number of lines ended because the run was cancelled
 * @param notStarted the number of lines that were not started; empty if the input was not read to its end
 * @param decisiveFailure the process whose failure ended the run, if one did
 */
public record EndedRun(
        int status,
        Observer.End end,
        String reason,
        long succeeded,
        long failed,
        long cancelled,
        OptionalLong notStarted,
        Optional<EndedProcess> decisiveFailure) {

    /** Returns a copy without the text of commands, see {@link EndedProcess#withoutCommand}. */
    public EndedRun withoutCommand() {
        return new EndedRun(status, end, reason, succeeded, failed, cancelled, notStarted, decisiveFailure.map(EndedProcess::withoutCommand));
    }
}

package dev.braid.cli.report;

import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.DurationText;
import dev.braid.view.internal.terminal.Style;
import java.util.List;

/** Formats the error message for a failed job. */
final class FailureText {

    private static final int MAX_COMMAND_LENGTH = 200;

    private final Style style;

    FailureText(Style style) {
        this.style = style;
    }

    /** Returns whether the result has a failure or a problem to report. */
    static boolean isWanted(JobResult result) {
        return result.outcome().isFailure() || !result.problem().isEmpty();
    }

    /** @param lastLines the end of the process's standard error, shown below the message */
    String format(JobResult result, List<String> lastLines) {
        if (!result.outcome().isFailure()) {
            return "braid run: " + result.job() + ": " + result.problem();
        }
        String details = result.problem().isEmpty() ? truncate(result.commandLine()) : result.problem();
        var text = new StringBuilder(style.failure("braid run: " + result.job() + ": " + describe(result)))
                .append(style.faint(": " + details));
        lastLines.forEach(line -> text.append('\n').append(style.faint("  | ")).append(line));
        return text.toString();
    }

    private static String describe(JobResult result) {
        String member = result.member().isEmpty() ? "" : " at " + result.member();
        String details =
                result.problem().isEmpty() ? " after " + DurationText.format(result.duration()) + member + attempts(result) : member;
        if (result.outcome() == JobOutcome.TIMEOUT) {
            return "timed out" + details;
        }
        if (result.terminationIfAny().isEmpty()) {
            return "failed" + member;
        }
        return result.terminationIfAny().get().describe() + details;
    }

    private static String attempts(JobResult result) {
        return result.attempt() == 1 ? "" : ", the last of " + result.attempt() + " attempts";
    }

    private static String truncate(String command) {
        return command.length() <= MAX_COMMAND_LENGTH ? command : command.substring(0, MAX_COMMAND_LENGTH - 1) + "…";
    }
}

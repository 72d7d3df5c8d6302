package dev.braid.cli.otlp;

import dev.braid.cli.trace.EndedProcess.Failure;
import java.util.List;

/** The failure of a job or of the whole run. Instead of a stack trace, it carries the job's last output in its message. */
final class CommandFailure extends Exception {

    private static final long serialVersionUID = 1;
    private static final int MAX_OUTPUT_LENGTH = 1_000;

    private final String type;

    private CommandFailure(String type, String message) {
        super(message, null, false, false);
        this.type = type;
    }

    /** Creates the exception for a failed job. */
    static CommandFailure ofJob(long number, Failure failure) {
        String location = failure.location().orElse("line " + number);
        return new CommandFailure(failure.type(), location + ": " + describe(failure) + format(failure.lastLines()));
    }

    /** Creates the exception for a run failure that is not attributed to a single job. */
    static CommandFailure ofRun(String type, String reason) {
        return new CommandFailure(type, reason);
    }

    private static String describe(Failure failure) {
        return failure.detail().isEmpty() ? failure.message() : failure.message() + ": " + failure.detail();
    }

    private static String format(List<String> lines) {
        String text = String.join("\n", lines);
        return text.isEmpty() ? "" : "\n" + (text.length() <= MAX_OUTPUT_LENGTH ? text : "…" + Truncator.keepEnd(text, MAX_OUTPUT_LENGTH));
    }

    /** Returns the {@code error.type} of a failure. */
    static String type(Throwable failure) {
        if (failure instanceof CommandFailure command) {
            return command.type;
        }
        String canonical = failure.getClass().getCanonicalName();
        return canonical == null ? failure.getClass().getName() : canonical;
    }
}

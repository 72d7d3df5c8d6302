package dev.braid.cli.view;

import dev.braid.Outcome;
import dev.braid.cli.trace.Transcript;
import dev.braid.view.internal.model.FailureDetails;
import java.util.Optional;

/**
 * Describes a failed or cancelled process for the views. The message is normally the output line that best explains the failure. No line is
 * chosen for a process that was killed, because its output would not give the reason.
 */
final class ProcessFailure extends Exception implements FailureDetails {

    private static final long serialVersionUID = 1;

    /** Longer commands are omitted, because they are impractical to copy and each failure stores its own command. */
    private static final int MAX_COMMAND_LENGTH = 16_000;

    private final String kind;
    private final String detail;
    private final String command;

    /**
     * Creates a failure.
     *
     * @param kind the kind of failure, such as {@code exit status 1}
     * @param problem Braid's own explanation of the failure, or an empty string if there is none
     */
    ProcessFailure(String kind, String problem, Transcript transcript) {
        super(problem.isEmpty() && kind.startsWith("exit status") ? FailureLine.of(transcript.errors(), transcript.output()) : problem, null, false, false);
        boolean hasBoth = !transcript.errors().isEmpty() && !transcript.output().isEmpty();
        this.kind = kind;
        this.detail = transcript.errors() + (hasBoth ? "\n\n[standard output]\n" : "") + transcript.output();
        this.command = transcript.command().length() > MAX_COMMAND_LENGTH ? "" : transcript.command();
    }

    /** Returns the outcome of a process that was cancelled because its run stopped. */
    static Outcome<?> cancelled(Transcript transcript, int attempts) {
        return new Outcome.Cancelled<>(new StopReason("the run was stopped"), Optional.of(new ProcessFailure("cancelled", "", transcript)), attempts);
    }

    @Override
    public String kind() {
        return kind;
    }

    @Override
    public String detail() {
        return detail;
    }

    @Override
    public String command() {
        return command;
    }
}

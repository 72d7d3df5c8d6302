package dev.braid.cli.view;

import dev.braid.Outcome;
import dev.braid.cli.trace.Transcript;
import dev.braid.view.internal.model.FailureDetails;
import java.util.Optional;

/**
 * The end of a process that has failed or was cancelled, as views show it. Its message is the line that says what went wrong;
 * a process that was ended from outside has not said that.
 */
final class ProcessFailure extends Exception implements FailureDetails {

    private static final long serialVersionUID = 1;

    /** Nobody copies a longer one, and each failure has its own. */
    private static final int MAX_COMMAND_LENGTH = 16_000;

    private final String kind;
    private final String detail;
    private final String command;

    /**
     * Creates a failure.
     *
     * @param kind such as the exit status
     * @param problem what the command itself knows about it; empty if nothing
     */
    ProcessFailure(String kind, String problem, Transcript transcript) {
        super(problem.isEmpty() && kind.startsWith("exit status") ? FailureLine.of(transcript.errors(), transcript.output()) : problem, null, false, false);
        boolean hasBoth = !transcript.errors().isEmpty() && !transcript.output().isEmpty();
        this.kind = kind;
        this.detail = transcript.errors() + (hasBoth ? "\n\n[standard output]\n" : "") + transcript.output();
        this.command = transcript.command().length() > MAX_COMMAND_LENGTH ? "" : transcript.command();
    }

    /** Returns the outcome of a process that was ended with its run. */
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

package dev.braid.cli.trace;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The process of a line after its end, or after it could not be started.
 *
 * @param command the program as typed, and its arguments; empty if the trace must not contain them
 * @param started empty if the process could not be started
 * @param status the exit status, or the one a shell reports if a program cannot be started; empty if a signal ended the process
 * @param signal the signal that ended the process, such as {@code SIGKILL}
 * @param result the result of the line
 * @param failure the details if the line failed
 * @param transcript {@link Transcript#NONE} if the line has succeeded, or if the trace must not contain the command
 */
public record EndedProcess(
        long lineNumber,
        List<String> command,
        Optional<StartedProcess> started,
        OptionalInt status,
        Optional<String> signal,
        Result result,
        Optional<Failure> failure,
        Transcript transcript) {

    /** Creates one without a transcript. */
    public EndedProcess(
            long lineNumber, List<String> command, Optional<StartedProcess> started, OptionalInt status, Optional<String> signal, Result result,
            Optional<Failure> failure) {
        this(lineNumber, command, started, status, signal, result, failure, Transcript.NONE);
    }

    /**
     * Returns a copy without the text of the command, which may contain secrets. Drops the detail of a failure as well unless the process
     * ended by itself, because it may quote the command: the name of a program that could not be started, or of a folder in which its
     * output could not be stored.
     */
    public EndedProcess withoutCommand() {
        boolean hasEnded = started.isPresent() && (status.isPresent() || signal.isPresent());
        return new EndedProcess(lineNumber, List.of(), started, status, signal, result, hasEnded ? failure : failure.map(Failure::withoutDetail));
    }

    /** The result of a line according to its process. */
    public enum Result {
        SUCCESS,
        /** An exit status other than 0, a signal, a time-out, or a program that could not be started. */
        FAILURE,
        /** Ended because the run was cancelled. */
        CANCELLED
    }

    /**
     * A process that was started.
     *
     * @param file the executed file
     * @param pid the process id
     */
    public record StartedProcess(String file, int pid) {}

    /**
     * The details of a failure.
     *
     * @param type the exit status, the name of a signal, or {@code timeout}
     * @param message a description that never quotes the command
     * @param detail further information; empty if there is none
     * @param lastLines the last lines of standard error, or of standard output if standard error is empty
     * @param location such as {@code lines 3-4}; empty if the job's number is that of its line
     */
    public record Failure(String type, String message, String detail, List<String> lastLines, Optional<String> location) {

        public Failure(String type, String message, String detail, List<String> lastLines) {
            this(type, message, detail, lastLines, Optional.empty());
        }

        private Failure withoutDetail() {
            return new Failure(type, message, "", lastLines, location);
        }
    }
}

package dev.braid.cli.trace;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Describes a job's process after it has terminated or failed to start.
 *
 * @param command the program as typed, and its arguments; empty if the trace must not contain them
 * @param started the executable and PID; empty if the process could not be started
 * @param status the exit status, using the shell's convention if the program could not be started; empty if a signal killed the process
 * @param signal the signal that killed the process, such as {@code SIGKILL}
 * @param result the job's result
 * @param failure the details of the failure, if the job failed
 * @param transcript the command and its output; {@link Transcript#NONE} if the job succeeded or the trace must not contain the command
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

    /** Creates an instance without a transcript. */
    public EndedProcess(
            long lineNumber, List<String> command, Optional<StartedProcess> started, OptionalInt status, Optional<String> signal, Result result,
            Optional<Failure> failure) {
        this(lineNumber, command, started, status, signal, result, failure, Transcript.NONE);
    }

    /** Returns a copy without the command, which may contain secrets, and without the output and error text, which may repeat them. */
    public EndedProcess withoutCommand() {
        return new EndedProcess(lineNumber, List.of(), started, status, signal, result, failure.map(Failure::withoutText));
    }

    /** The result of a job, as determined by its process. */
    public enum Result {
        SUCCESS,
        /** The process exited with a nonzero status, was killed by a signal, timed out, could not be started, or left work running. */
        FAILURE,
        /** The process was terminated because the run was cancelled. */
        CANCELLED
    }

    /**
     * A process that was started.
     *
     * @param file the executed file
     * @param pid the process ID
     */
    public record StartedProcess(String file, int pid) {}

    /**
     * The details of a failure.
     *
     * @param type the exit status, the name of a signal, {@code timeout}, {@code background_terminated} or {@code _OTHER}
     * @param message a description that never quotes the command
     * @param detail further information; empty if there is none
     * @param lastLines the last lines of standard error, or of standard output if standard error is empty
     * @param location the job's position in the input, such as {@code lines 3-4}; empty if the line number equals the job number
     */
    public record Failure(String type, String message, String detail, List<String> lastLines, Optional<String> location) {

        private Failure withoutText() {
            return new Failure(type, message, "", List.of(), location);
        }
    }
}

package dev.braid.cli.task;

import dev.braid.cli.input.Job;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.text.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a line that was run. Holds little data, because thousands of results may wait for an earlier line.
 *
 * @param form creates the command from the line
 * @param attempt from 1
 * @param member the address of the cluster member that ran the attempt; empty if none did
 * @param hasVerdict false if the failure says nothing about the job, because the cluster was unavailable or a machine lacked resources
 * @param termination null if the process was not started, or was ended because its output could not be stored
 * @param problem further details for the user; empty if there are none
 * @param outputBytes the length of the standard output
 */
public record TaskResult(
        Job job,
        CommandForm form,
        int attempt,
        int slot,
        String member,
        Instant start,
        Instant end,
        JobOutcome outcome,
        boolean hasVerdict,
        @Nullable TerminationStatus termination,
        String problem,
        long outputBytes,
        FinishedOutput output) {

    private static final long OWN_BYTES = 1_000L;

    /** Returns the result of a line that an earlier run has done, and whose output is printed now. */
    public static TaskResult ofEarlierRun(Job job, CommandForm form, JobOutcome outcome, FinishedOutput output) {
        Instant now = Instant.now();
        return new TaskResult(job, form, 1, 0, "", now, now, outcome, true, null, "", 0, output);
    }

    /** Returns a copy with the same output in another place. */
    public TaskResult withOutput(FinishedOutput other) {
        return new TaskResult(job, form, attempt, slot, member, start, end, outcome, hasVerdict, termination, problem, outputBytes, other);
    }

    /** Returns a copy for a line that was to run again when the run was stopped. */
    public TaskResult cancelled() {
        return new TaskResult(
                job, form, attempt, slot, member, start, end,
                JobOutcome.CANCELLED, hasVerdict, termination, problem, outputBytes, output);
    }

    /** Returns the command that was run. */
    public List<Bytes> command() {
        return form.fill(job, slot);
    }

    /** Returns the command as one line that can be pasted into a shell. */
    public String commandLine() {
        return form.commandLine(job, slot);
    }

    public Duration duration() {
        return Duration.between(start, end);
    }

    /** Returns how the process ended; like in a shell, exit status 127 or 126 if it could not be started. */
    public Optional<TerminationStatus> terminationIfAny() {
        return Optional.ofNullable(termination);
    }

    /** Returns the approximate memory use, without the output. */
    public long memoryBytes() {
        long text = job.content().latin1().length();
        long inputs = job.batch().isEmpty() ? text : 2 * (text + (long) Integer.BYTES * job.arguments().size()); // inputs and columns
        return OWN_BYTES + inputs + problem.length();
    }
}

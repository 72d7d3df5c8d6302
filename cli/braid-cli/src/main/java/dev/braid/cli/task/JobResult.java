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
 * The result of running a job. It is kept small, because thousands of results may be buffered behind a slow job.
 *
 * @param form builds the job's command
 * @param attempt the 1-based attempt number
 * @param member the address of the cluster member that ran the attempt; empty if none did
 * @param hasVerdict false if the failure is not the job's fault, because the cluster was unavailable or a machine lacked resources
 * @param termination null if the process was not started, was killed because its output could not be stored, or exited with 0 but had
 *     its background processes terminated
 * @param problem further details for the user; empty if there are none
 * @param outputBytes the length of the standard output
 */
public record JobResult(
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

    /** Returns the result of a job that an earlier run completed but did not print. */
    public static JobResult ofEarlierRun(Job job, CommandForm form, JobOutcome outcome, FinishedOutput output) {
        Instant now = Instant.now();
        return new JobResult(job, form, 1, 0, "", now, now, outcome, true, null, "", 0, output);
    }

    /** Returns a copy that reads the job's output from a new location. */
    public JobResult withOutput(FinishedOutput other) {
        return new JobResult(job, form, attempt, slot, member, start, end, outcome, hasVerdict, termination, problem, outputBytes, other);
    }

    /** Returns a copy marked as cancelled, for a job that was awaiting a retry when the run stopped. */
    public JobResult cancelled() {
        return new JobResult(
                job, form, attempt, slot, member, start, end,
                JobOutcome.CANCELLED, hasVerdict, termination, problem, outputBytes, output);
    }

    /** Returns the command that was run. */
    public List<Bytes> command() {
        return form.fill(job, slot);
    }

    /** Returns the command as one line that can be pasted into a shell. If Braid refused to run it, it is commented out. */
    public String commandLine() {
        String line = form.commandLine(job, slot);
        return job.problem().isEmpty() || line.startsWith("# ") ? line : "# " + line;
    }

    public Duration duration() {
        return Duration.between(start, end);
    }

    /** Returns how the process terminated. As in a shell, the exit status is 127 or 126 if the program could not be started. */
    public Optional<TerminationStatus> terminationIfAny() {
        return Optional.ofNullable(termination);
    }

    /** Returns the approximate memory use, without the output. */
    public long memoryBytes() {
        long text = job.content().latin1().length();
        // A batch may store its text twice, as inputs and as columns.
        long inputs = job.batch().isEmpty() ? text : 2 * (text + (long) Integer.BYTES * job.arguments().size());
        return OWN_BYTES + inputs + problem.length();
    }
}

package dev.braid.cli.plan;

import dev.braid.Rate;
import dev.braid.cli.cluster.ClusterOptions;
import dev.braid.cli.template.Template;
import dev.braid.cli.template.TypedCommand;
import dev.braid.cli.text.Bytes;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The parsed command line of {@code braid run}.
 *
 * @param temporaryDirectory replaces {@code TMPDIR} for the run and its local jobs
 * @param cluster runs the processes; empty for this machine
 */
public record RunOptions(
        Pace pace,
        HaltPolicy halt,
        TimeLimits limits,
        OutputOptions output,
        Records records,
        Optional<Bytes> temporaryDirectory,
        ViewOptions views,
        boolean isDryRun,
        Sources sources,
        TypedCommand command,
        Optional<ClusterOptions> cluster) {

    /**
     * Concurrency, retries and rate.
     *
     * @param jobs how many processes run at a time; 0 for as many as possible
     * @param rate how often processes start
     * @param room what the machine must have left for another process
     */
    public record Pace(int jobs, Retries retries, Optional<JobRate> rate, MachineRoom room) {}

    /** A rate limit that admits one job per {@code interval}. */
    public record JobRate(Rate limit, Duration interval) {

        static JobRate of(int starts, Duration period) {
            return new JobRate(Rate.of(starts, period), period.dividedBy(starts));
        }
    }

    /**
     * How failing lines are retried.
     *
     * @param attempts the maximum, including the first
     * @param backoff the wait before the second attempt; it doubles before each further one
     */
    public record Retries(int attempts, Optional<Duration> backoff) {

        public boolean isNone() {
            return attempts == 1;
        }

        /** Returns the wait after this many failures. */
        public Duration backoffAfter(int failures) {
            double factor = Math.pow(2, failures - 1.0);
            return backoff.map(first -> Duration.ofNanos((long) (first.toNanos() * factor))).orElse(Duration.ZERO); // the cast saturates
        }
    }

    /**
     * Time limits.
     *
     * @param run for the whole run
     * @param task for each attempt at a line
     * @param grace for processes to end after TERM, before they are killed
     */
    public record TimeLimits(Optional<Duration> run, Optional<Duration> task, Duration grace) {}

    /**
     * How outputs and progress are printed.
     *
     * @param tagString replaces the input line as the tag
     * @param isVerbose whether each command is printed before it runs
     */
    public record OutputOptions(Delivery delivery, Format format, Optional<Template> tagString, ProgressMode progress, boolean isVerbose) {}

    /**
     * Files that record the run.
     *
     * @param log the job log, with an entry for each line that was run
     * @param resumption which lines of an existing log are skipped
     * @param results the folder for the outputs of processes
     */
    public record Records(Optional<Bytes> log, Resumption resumption, Optional<Bytes> results) {}

    /**
     * What shows the run to people, beside the terminal.
     *
     * @param report the file for a page
     * @param trace the file for trace events
     * @param port where browsers find the live page; 0 for any free port
     */
    public record ViewOptions(Optional<Bytes> report, Optional<Bytes> trace, OptionalInt port) {}

    /** Which lines of an earlier run are skipped. */
    public enum Resumption {
        NONE,
        ALL_DONE,
        SUCCEEDED
    }
}

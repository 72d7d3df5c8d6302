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
 * @param cluster the cluster that runs the jobs, or empty to run them locally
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
     * The settings for concurrency, retries and rate limiting.
     *
     * @param jobs the concurrency limit, or 0 for as many jobs as possible
     * @param rate the rate limit for starting jobs
     * @param room the resources that must be available before another job starts
     */
    public record Pace(int jobs, Retries retries, Optional<JobRate> rate, MachineRoom room) {}

    /** A rate limit that admits one job per {@code interval}. */
    public record JobRate(Rate limit, Duration interval) {

        static JobRate of(int starts, Duration period) {
            return new JobRate(Rate.of(starts, period), period.dividedBy(starts));
        }
    }

    /**
     * The settings for retrying failed jobs.
     *
     * @param attempts the maximum number of attempts, including the first
     * @param backoff the delay before the first retry, which doubles with each further retry
     */
    public record Retries(int attempts, Optional<Duration> backoff) {

        public boolean isNone() {
            return attempts == 1;
        }

        /** Returns the delay before the next attempt, given the number of failures so far. */
        public Duration backoffAfter(int failures) {
            double factor = Math.pow(2, failures - 1.0);
            return backoff.map(first -> Duration.ofNanos((long) (first.toNanos() * factor))).orElse(Duration.ZERO); // the cast saturates
        }
    }

    /**
     * Time limits.
     *
     * @param run the timeout for the whole run
     * @param task the timeout for each attempt of a job
     * @param grace how long a process has to exit after SIGTERM before it is killed
     */
    public record TimeLimits(Optional<Duration> run, Optional<Duration> task, Duration grace) {}

    /**
     * The settings for printing job output and progress.
     *
     * @param tagString replaces the input line as the tag
     * @param isVerbose whether each command is printed before it runs
     */
    public record OutputOptions(Delivery delivery, Format format, Optional<Template> tagString, ProgressMode progress, boolean isVerbose) {}

    /**
     * Files that record the run.
     *
     * @param log the job log, with an entry for each job that ran
     * @param resumption determines which jobs in an existing log are skipped
     * @param results the directory in which job output is stored
     */
    public record Records(Optional<Bytes> log, Resumption resumption, Optional<Bytes> results) {}

    /**
     * The settings for visualizing a run outside the terminal.
     *
     * @param report the file for the HTML report
     * @param trace the file for trace events
     * @param port the port of the live dashboard, or 0 for any free port
     */
    public record ViewOptions(Optional<Bytes> report, Optional<Bytes> trace, OptionalInt port) {}

    /** Determines which jobs of an earlier run are skipped. */
    public enum Resumption {
        NONE,
        ALL_DONE,
        SUCCEEDED
    }
}

package dev.braid.cli.run;

import dev.braid.Context;
import dev.braid.cli.input.Job;
import dev.braid.cli.plan.HaltPolicy.Event;
import dev.braid.cli.plan.RunOptions.Retries;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts the attempts of each job, and decides whether to retry it. A failure counts toward the {@link HaltLimit} as soon as it is final.
 * Thread-safe.
 */
final class AttemptCounter {

    /** A retry needs this much time between the end of its backoff and the run's deadline. */
    private static final Duration DEADLINE_MARGIN = Duration.ofMillis(10);

    private final Retries retries;
    private final Context run;
    private final HaltLimit limit;

    /** The number of failed attempts of each job that will be retried, keyed by job number. */
    private final ConcurrentMap<Long, Integer> failures = new ConcurrentHashMap<>();

    /** @param run the run's context, which provides the deadline */
    AttemptCounter(Retries retries, Context run, HaltLimit limit) {
        this.retries = retries;
        this.run = run;
        this.limit = limit;
    }

    /** Returns the 1-based number of the current or next attempt. */
    int attemptNumber(Job job) {
        return 1 + failures.getOrDefault(job.number(), 0);
    }

    /**
     * Returns whether a job will be retried unless the run stops. That is the case if it was cancelled, or if it failed and has attempts
     * left.
     */
    boolean isToRetry(JobResult result) {
        return result.outcome() == JobOutcome.CANCELLED || (result.outcome().isFailure() && hasAttemptsLeft(result.job().number()));
    }

    /** Returns whether the job with this number has failed, but not finally. */
    boolean hasAttemptsLeft(long job) {
        return failures.containsKey(job);
    }

    /** Returns the delay before the job's next attempt. */
    Duration backoff(JobResult result) {
        return result.outcome().isFailure() ? retries.backoffAfter(attemptNumber(result.job()) - 1) : Duration.ZERO;
    }

    /** Records a failed attempt. Its processes may still be running. */
    void recordFailure(Job job) {
        int attempts = attemptNumber(job);
        if (canRetry(job, attempts)) {
            failures.put(job.number(), attempts);
        } else {
            recordFinalFailure(job);
        }
    }

    /** Decides whether to start another attempt now that this attempt has finished. */
    boolean shouldRetry(JobResult result) {
        Job job = result.job();
        if (!isToRetry(result)) {
            failures.remove(job.number());
            return false;
        }
        if (limit.isReached()) {
            return false; // the job stays marked for a retry, so it will be reported as cancelled
        }
        // Check again, because the deadline is closer now than when the failure was recorded.
        if (result.outcome().isFailure() && !canRetry(job, attemptNumber(job) - 1)) {
            recordFinalFailure(job);
            return false;
        }
        return true;
    }

    private void recordFinalFailure(Job job) {
        failures.remove(job.number());
        limit.recordEnd(job, Event.FAIL);
    }

    private boolean canRetry(Job job, int failureCount) {
        return failureCount < retries.attempts()
                && job.problem().isEmpty()
                && run.remaining().map(remaining -> remaining.minus(DEADLINE_MARGIN).compareTo(retries.backoffAfter(failureCount)) > 0).orElse(true);
    }
}

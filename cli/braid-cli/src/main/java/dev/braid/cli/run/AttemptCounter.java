package dev.braid.cli.run;

import dev.braid.Context;
import dev.braid.cli.input.Job;
import dev.braid.cli.plan.HaltPolicy.Event;
import dev.braid.cli.plan.RunOptions.Retries;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.TaskResult;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts the attempts at each line and decides on retries. A failure counts towards the {@link HaltLimit} as soon as it is final. Safe
 * for use by many threads.
 */
final class AttemptCounter {

    /** A retry needs this much time between the end of its backoff and the run's deadline. */
    private static final Duration DEADLINE_MARGIN = Duration.ofMillis(10);

    private final Retries retries;
    private final Context run;
    private final HaltLimit limit;

    /** Failed attempts by line number, of lines that will be retried. */
    private final ConcurrentMap<Long, Integer> failures = new ConcurrentHashMap<>();

    /** @param run has the deadline */
    AttemptCounter(Retries retries, Context run, HaltLimit limit) {
        this.retries = retries;
        this.run = run;
        this.limit = limit;
    }

    /** Returns the number of the current or next attempt, from 1. */
    int attemptNumber(Job job) {
        return 1 + failures.getOrDefault(job.number(), 0);
    }

    /** Returns whether a line is to run again, unless the run stops: its process was cancelled, or has failed and attempts remain. */
    boolean isToRetry(TaskResult result) {
        return result.outcome() == JobOutcome.CANCELLED || (result.outcome().isFailure() && failures.containsKey(result.job().number()));
    }

    /** Returns the wait before the next process of a line. */
    Duration backoff(TaskResult result) {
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

    /** Returns whether a finished attempt is followed by another. */
    boolean shouldRetry(TaskResult result) {
        Job job = result.job();
        if (!isToRetry(result)) {
            failures.remove(job.number());
            return false;
        }
        if (limit.isReached()) {
            return false; // but it stays to be retried: its next attempt was cancelled
        }
        if (result.outcome().isFailure() && !canRetry(job, attemptNumber(job) - 1)) { // the deadline has come closer since the failure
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

package dev.braid.cli.run;

import dev.braid.Context;
import dev.braid.cli.input.Line;
import dev.braid.cli.plan.HaltPolicy.Event;
import dev.braid.cli.plan.RunOptions.Retries;
import dev.braid.cli.task.LineOutcome;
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
    int attemptNumber(Line line) {
        return 1 + failures.getOrDefault(line.number(), 0);
    }

    /** Returns whether a line is to run again, unless the run stops: its process was cancelled, or has failed and attempts remain. */
    boolean isToRetry(TaskResult result) {
        return result.outcome() == LineOutcome.CANCELLED || (result.outcome().isFailure() && failures.containsKey(result.line().number()));
    }

    /** Returns the wait before the next process of a line. */
    Duration backoff(TaskResult result) {
        return result.outcome().isFailure() ? retries.backoffAfter(attemptNumber(result.line()) - 1) : Duration.ZERO;
    }

    /** Records a failed attempt. Its processes may still be running. */
    void recordFailure(Line line) {
        int attempts = attemptNumber(line);
        if (canRetry(line, attempts)) {
            failures.put(line.number(), attempts);
        } else {
            recordFinalFailure(line);
        }
    }

    /** Returns whether a finished attempt is followed by another. */
    boolean shouldRetry(TaskResult result) {
        Line line = result.line();
        if (!isToRetry(result)) {
            failures.remove(line.number());
            return false;
        }
        if (limit.isReached()) {
            return false; // but it stays to be retried: its next attempt was cancelled
        }
        if (result.outcome().isFailure() && !canRetry(line, attemptNumber(line) - 1)) { // the deadline has come closer since the failure
            recordFinalFailure(line);
            return false;
        }
        return true;
    }

    private void recordFinalFailure(Line line) {
        failures.remove(line.number());
        limit.recordEnd(line, Event.FAIL);
    }

    private boolean canRetry(Line line, int failureCount) {
        return failureCount < retries.attempts()
                && line.problem().isEmpty()
                && run.remaining().map(remaining -> remaining.minus(DEADLINE_MARGIN).compareTo(retries.backoffAfter(failureCount)) > 0).orElse(true);
    }
}

package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.Job;
import dev.braid.cli.plan.HaltPolicy;
import dev.braid.cli.plan.HaltPolicy.Event;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Counts failed or successful lines and applies the {@link HaltPolicy}: at its threshold it closes the input and may cancel the run. Safe for use by many
 * threads.
 */
final class HaltLimit {

    private final HaltPolicy halt;
    private final Input input;
    private final CancellableContext run;

    // Guarded by this.
    private long count;
    private @Nullable Job lastJob;

    /** The line that reached the threshold, and the number of counted lines at that moment. */
    private @Nullable Job decisiveJob;

    private long countAtLimit;

    /** @param run is cancelled if the policy ends running tasks */
    HaltLimit(HaltPolicy halt, Input input, CancellableContext run) {
        this.halt = halt;
        this.input = input;
        this.run = run;
    }

    /** Counts a line that has ended and will not be retried, if the policy is about such lines. */
    void recordEnd(Job job, Event event) {
        if (halt.event().includes(event) && countAndTest(job)) {
            stopRun();
        }
    }

    /** Compares again once the number of lines is known, which a percentage needs. */
    void recheck() {
        if (countAndTest(null)) {
            stopRun();
        }
    }

    /** Counts {@code job} unless it is null. Returns true for the one call that reaches the threshold. */
    private synchronized boolean countAndTest(@Nullable Job job) {
        if (job != null) {
            count++;
            lastJob = job;
        }
        boolean isNew = halt.effect() != HaltPolicy.Effect.NEVER && decisiveJob == null && lastJob != null && (halt.isPercentage()
                ? input.isCountFinal() && count * 100 >= halt.threshold() * input.jobCount()
                : count >= halt.threshold());
        if (isNew) {
            decisiveJob = lastJob;
            countAtLimit = count;
        }
        return isNew;
    }

    private void stopRun() {
        input.close();
        if (halt.effect() == HaltPolicy.Effect.NOW) {
            run.cancel(new HaltException());
        }
    }

    /** Returns whether the threshold was reached. Nothing is started afterwards. */
    boolean isReached() {
        return decisiveJob().isPresent();
    }

    /** Returns whether the threshold was reached and running tasks were cancelled. */
    boolean hasEndedRun() {
        return halt.effect() == HaltPolicy.Effect.NOW && decisiveJob().isPresent();
    }

    /** Returns whether the run has succeeded by reaching the threshold, whatever failed before. */
    boolean isSuccess() {
        return halt.event() == Event.SUCCESS && isReached();
    }

    /** Returns {@code the first failure} or {@code 3 failures}: the number that reached the threshold. */
    synchronized String describeCount() {
        return halt.event().describe(countAtLimit);
    }

    /** Returns the line that reached the threshold, as a continuation of {@link #describeCount}. */
    synchronized String describeDecisiveJob() {
        return decisiveJob == null ? "" : (countAtLimit == 1 ? ", " : ", most recently ") + decisiveJob.toShortString();
    }

    /** Returns the failed line that reached the threshold, if the policy is about failures. */
    Optional<Job> decisiveFailure() {
        return decisiveJob().filter(_ -> halt.event() == Event.FAIL);
    }

    /** Returns the line that reached the threshold; empty if it was not reached. */
    private synchronized Optional<Job> decisiveJob() {
        return Optional.ofNullable(decisiveJob);
    }
}

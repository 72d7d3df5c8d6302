package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.Observer.End;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.Job;
import dev.braid.cli.plan.HaltPolicy;
import dev.braid.cli.plan.HaltPolicy.Event;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Counts finished jobs and enforces the {@link HaltPolicy}. When the threshold is reached, closes the input and, depending on the policy,
 * cancels the run. Thread-safe.
 */
final class HaltLimit {

    private final HaltPolicy halt;
    private final Input input;
    private final CancellableContext run;

    // Guarded by this.
    private long count;
    private @Nullable Job lastJob;

    /** The job that brought the count to the threshold, or null if the threshold has not been reached. */
    private @Nullable Job decisiveJob;

    private long countAtLimit;

    /** @param run the context to cancel if the policy stops running jobs */
    HaltLimit(HaltPolicy halt, Input input, CancellableContext run) {
        this.halt = halt;
        this.input = input;
        this.run = run;
    }

    /** Records a job's final outcome, which counts toward the threshold if it matches the policy's event. */
    void recordEnd(Job job, Event event) {
        if (halt.event().includes(event) && countAndTest(job)) {
            stopRun();
        }
    }

    /** Checks the threshold again. A percentage cannot be evaluated until the total number of jobs is known. */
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
        boolean isNew = halt.effect() != HaltPolicy.Effect.NEVER && decisiveJob == null && lastJob != null
                && reaches(count, input.jobCount());
        if (isNew) {
            decisiveJob = lastJob;
            countAtLimit = count;
        }
        return isNew;
    }

    private boolean reaches(long events, long jobs) {
        return halt.isPercentage() ? input.isCountFinal() && events * 100 >= halt.threshold() * jobs : events >= halt.threshold();
    }

    private void stopRun() {
        input.close();
        if (halt.effect() == HaltPolicy.Effect.NOW) {
            run.cancel(new HaltException());
        }
    }

    /** Returns whether the threshold has been reached, after which no more jobs start. */
    boolean isReached() {
        return decisiveJob().isPresent();
    }

    /** Returns whether the threshold has been reached and the running jobs were cancelled. */
    boolean hasEndedRun() {
        return halt.effect() == HaltPolicy.Effect.NOW && decisiveJob().isPresent();
    }

    /** Returns whether a success threshold has been reached, in which case the run succeeds despite any failed jobs. */
    boolean isSuccess() {
        return halt.event() == Event.SUCCESS && isReached();
    }

    /** Like {@link #isSuccess}, but also counts the successes of the run that this one resumes. */
    synchronized boolean isSuccessWith(long earlierSuccesses) {
        return isSuccess() || (halt.event() == Event.SUCCESS && reaches(count + earlierSuccesses, input.jobCount() + input.doneJobCount()));
    }

    /** Returns the outcome of a run that has reached the threshold. */
    End end() {
        return halt.event() == Event.FAIL ? End.FAILED : End.SATISFIED;
    }

    /** Describes the count at which the threshold was reached, as in {@code the first failure} or {@code 3 failures}. */
    synchronized String describeCount() {
        return halt.event().describe(countAtLimit);
    }

    /** Describes the job that triggered the halt, in a form that can be appended to {@link #describeCount}. */
    synchronized String describeDecisiveJob() {
        return decisiveJob == null ? "" : (countAtLimit == 1 ? ", " : ", most recently ") + decisiveJob.toShortString();
    }

    /** Returns the job that triggered the halt, provided that the policy counts failures. */
    Optional<Job> decisiveFailure() {
        return decisiveJob().filter(_ -> halt.event() == Event.FAIL);
    }

    /** Returns the job that triggered the halt, or empty if the threshold has not been reached. */
    private synchronized Optional<Job> decisiveJob() {
        return Optional.ofNullable(decisiveJob);
    }
}

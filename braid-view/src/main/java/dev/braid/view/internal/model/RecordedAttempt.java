package dev.braid.view.internal.model;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Outcome;
import dev.braid.Propagator;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a recorded task, which lies within the task's time span. The attempt's thread writes the fields before the task finishes,
 * and the recorder reads them afterward.
 */
public final class RecordedAttempt implements OfAttempt {

    /** Only this many attempts per task keep their exceptions, because exceptions are large and a task may be retried forever. */
    private static final int MAX_FAILURES = 100;

    private final RecordedTask task;
    private final boolean hedge;
    private final boolean keepsFailure;

    private boolean hasBegun;
    private boolean hasReturned;
    private long start;
    private long endTime;
    private TaskEnd end = TaskEnd.CANCELLED;
    private @Nullable Throwable failure;

    /** @param number the zero-based index of this attempt */
    RecordedAttempt(RecordedTask task, Attempt attempt, int number) {
        this.task = task;
        this.hedge = attempt.hedge();
        this.keepsFailure = number < MAX_FAILURES;
    }

    @Override
    public Propagator.Restore enter() {
        begin();
        Propagator.Restore outer = task.run().recorder().enter(task);
        return () -> {
            finish();
            outer.restore();
        };
    }

    /** Records the start time on the first call. Time spent waiting for permits or a rate limit comes before the start. */
    public void begin() {
        if (!hasBegun) {
            hasBegun = true;
            start = task.begin();
        }
    }

    /** Records the finish time on the first call. The outcome is reported separately, to {@link #ended}. */
    public void finish() {
        if (!hasReturned) {
            begin();
            hasReturned = true;
            endTime = task.finish();
        }
    }

    @Override
    public void ended(Outcome<?> outcome) {
        finish();
        end = TaskEnd.of(outcome);
        failure = end == TaskEnd.FAILED && keepsFailure ? TaskEnd.thrown(outcome) : null;
    }

    /** Marks a successful attempt as failed because the retry rule rejected its result. */
    void reject(@Nullable Object result) {
        if (end == TaskEnd.SUCCEEDED) {
            end = TaskEnd.FAILED;
            failure = keepsFailure ? new UnwantedResult(result) : null;
        }
    }

    /** Returns whether this attempt is a hedge, started alongside a slow attempt. */
    public boolean isHedge() {
        return hedge;
    }

    /** Returns the start time on the recorder's clock. */
    public long start() {
        return start;
    }

    public long nanos() {
        return endTime - start;
    }

    public TaskEnd end() {
        return end;
    }

    /** Returns the attempt's exception, or null if it did not fail or was not among the task's first 100 attempts. */
    public @Nullable Throwable failure() {
        return failure;
    }
}

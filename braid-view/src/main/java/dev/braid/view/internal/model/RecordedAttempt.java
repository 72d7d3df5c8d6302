package dev.braid.view.internal.model;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Outcome;
import dev.braid.Propagator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a recorded task, which lies within the task's time span. The attempt's thread writes the fields. While the task is
 * running, the recorder reads only what {@link #hasBegun} and {@link #isSettled} have published.
 */
public final class RecordedAttempt implements OfAttempt {

    /** Only this many attempts per task keep their exceptions, because exceptions are large and a task may be retried forever. */
    static final int MAX_FAILURES = 100;

    private final RecordedTask task;
    private final boolean hedge;
    private final int number;

    /** Set by the attempt's thread after it has written {@link #start}. */
    private volatile boolean hasBegun;

    /** Null until the outcome is known. Written by the attempt's or the task's thread, after the finish time and the failure. */
    private volatile @Nullable TaskEnd end;

    private boolean hasReturned;
    private long start;
    private long endTime;
    private @Nullable Throwable failure;

    /** @param number the zero-based index of this attempt */
    RecordedAttempt(RecordedTask task, Attempt attempt, int number) {
        this.task = task;
        this.hedge = attempt.hedge();
        this.number = number;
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
            start = task.begin();
            hasBegun = true;
            if (number > 0 && !hedge) {
                task.retryBegan();
            }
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
        TaskEnd how = TaskEnd.of(outcome);
        failure = how == TaskEnd.FAILED && number < MAX_FAILURES ? TaskEnd.thrown(outcome) : null;
        end = how;
    }

    /** Marks a successful attempt as failed because the retry rule rejected its result. */
    void reject(@Nullable Object result) {
        if (end == TaskEnd.SUCCEEDED) {
            failure = number < MAX_FAILURES ? new UnwantedResult(result) : null;
            end = TaskEnd.FAILED;
        }
    }

    boolean hasBegun() {
        return hasBegun;
    }

    /** Returns whether this attempt of a running task has its final outcome. A success is not final, because it may yet be rejected. */
    public boolean isSettled() {
        TaskEnd how = end;
        return how != null && how != TaskEnd.SUCCEEDED;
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
        return Objects.requireNonNullElse(end, TaskEnd.CANCELLED);
    }

    /** Returns the attempt's exception, or null if it did not fail or was not among the task's first 100 attempts. */
    public @Nullable Throwable failure() {
        return failure;
    }
}

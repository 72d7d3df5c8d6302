package dev.braid.view.internal.model;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Outcome;
import dev.braid.Propagator;
import org.jspecify.annotations.Nullable;

/** An attempt of a task, which lies within the task's time. Its thread writes it before the task's end; the recorder reads it after that. */
public final class RecordedAttempt implements OfAttempt {

    /** A task may be tried without end, and an exception takes much memory. */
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

    /** @param number how many attempts came before it */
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

    /** Begins the attempt, unless it has begun: until now it has waited for permits and for its turn. */
    public void begin() {
        if (!hasBegun) {
            hasBegun = true;
            start = task.begin();
        }
    }

    /** Ends the attempt's time, unless that has ended. Its outcome is reported later. */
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

    /** Counts the attempt as failed if it has returned a result. */
    void reject(@Nullable Object result) {
        if (end == TaskEnd.SUCCEEDED) {
            end = TaskEnd.FAILED;
            failure = keepsFailure ? new UnwantedResult(result) : null;
        }
    }

    /** Returns whether this attempt ran beside a slow one. */
    public boolean isHedge() {
        return hedge;
    }

    /** Returns when it began, in the recorder's time. */
    public long start() {
        return start;
    }

    public long nanos() {
        return endTime - start;
    }

    public TaskEnd end() {
        return end;
    }

    /** Returns why it failed; null if it has not, or if many attempts came before it. */
    public @Nullable Throwable failure() {
        return failure;
    }
}

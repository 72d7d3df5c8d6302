package dev.braid.property;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One call of a task's function, or of a scope's block, with its result and the reasons for which it may have been cancelled. */
final class Attempt {

    /** Stands in place of a task's index if the attempt is the block of a scope. */
    static final int BLOCK = -1;

    private final Call call;
    private final int task;
    private final int round;
    private final long startedAt;
    private boolean interruptedByUser;
    private boolean sawCancel;
    private boolean superseded;
    private boolean finished;
    private @Nullable Integer value;
    private @Nullable Throwable thrown;
    private int endedAt;

    /**
     * Creates an attempt that begins at {@code now}.
     *
     * @param round 1 for the first attempt of the task, and one more after each retry; a hedge is in the round of the attempt beside it
     */
    Attempt(Call call, int task, int round, long now) {
        this.call = call;
        this.task = task;
        this.round = round;
        this.startedAt = now;
    }

    int task() {
        return task;
    }

    int round() {
        return round;
    }

    boolean isBlock() {
        return task == BLOCK;
    }

    // End

    void end(@Nullable Integer value, @Nullable Throwable thrown, int position) {
        this.finished = true;
        this.value = value;
        this.thrown = thrown;
        this.endedAt = position;
    }

    boolean isFinished() {
        return finished;
    }

    boolean isSuccess() {
        return finished && thrown == null;
    }

    @Nullable Integer value() {
        return value;
    }

    @Nullable Throwable thrown() {
        return thrown;
    }

    /** Returns the position of the attempt's end in the trace. */
    int endedAt() {
        return endedAt;
    }

    // Cancellation

    /** Records that the attempt is about to interrupt its own thread, or that a thread outside Braid is about to interrupt it. */
    void recordUserInterrupt() {
        interruptedByUser = true;
    }

    boolean wasInterruptedByUser() {
        return interruptedByUser;
    }

    /** Records that a parallel attempt has succeeded, so that this one is cancelled. */
    void supersede() {
        superseded = true;
    }

    /** Returns whether the attempt may have been cancelled though its run was not. */
    boolean mayBeCancelledAlone(long now) {
        return superseded || now >= ownDue();
    }

    /** Records that the attempt has seen a cancel, as an interrupt or in its context, and is about to throw. */
    void recordCancelSeen(long now) {
        sawCancel |= now < ownDue() && !superseded;
    }

    /** Returns whether the attempt ended because it saw that its run was cancelled. */
    boolean sawCancel() {
        return sawCancel;
    }

    // Time

    /** Returns when the attempt is cancelled by its timeout or by the deadline of its call, whichever is sooner. */
    long due() {
        return Math.min(ownDue(), call.deadline());
    }

    private long ownDue() {
        int millis = isBlock() ? 0 : call.run().policy().taskTimeoutMillis();
        return millis == 0 ? Long.MAX_VALUE : startedAt + Duration.ofMillis(millis).toNanos();
    }
}

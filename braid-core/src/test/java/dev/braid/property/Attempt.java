package dev.braid.property;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Records one invocation of a task's function or a scope's block: the result, and any reasons why the invocation may have been cancelled.
 */
final class Attempt {

    /** The task index that denotes a scope's block. */
    static final int BLOCK = -1;

    /** Stands for the exception that Braid throws in place of a late result. */
    static final class Late extends Exception {

        private static final long serialVersionUID = 1;
    }

    /** Stands for the exception of a task that {@code withOrderPer} skips because of {@code failure}. */
    static final class Skipped extends Exception {

        private static final long serialVersionUID = 1;

        Skipped(Throwable failure) {
            super(failure);
        }
    }

    private final Call call;
    private final int task;
    private final int round;
    private final long startedAt;
    private final LatenessModel lateness;
    private boolean interruptedByUser;
    private boolean sawCancel;
    private boolean superseded;
    private boolean finished;
    private @Nullable Integer value;
    private @Nullable Throwable thrown;
    private int endedAt;

    /**
     * Creates an attempt that starts at {@code now}.
     *
     * @param round 1 for the task's first attempt, incremented on each retry; a hedge shares the round of the attempt that it duplicates
     */
    Attempt(Call call, int task, int round, long now) {
        this.call = call;
        this.task = task;
        this.round = round;
        this.startedAt = now;
        this.lateness = task == BLOCK ? call.latenessOfCaller() : new LatenessModel(call);
    }

    LatenessModel lateness() {
        return lateness;
    }

    /** Returns whether Braid may have thrown {@code thrown} where this attempt threw {@code recorded}. */
    static boolean standsFor(@Nullable Throwable recorded, Throwable thrown) {
        boolean reportsCancellation = thrown instanceof CancelledException || thrown instanceof DeadlineExceededException;
        return thrown == recorded
                || (recorded instanceof Late && reportsCancellation)
                || (recorded instanceof Skipped && ResultChecks.matches(recorded, thrown));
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

    // Completion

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

    /** Returns the trace position at which the attempt finished. */
    int endedAt() {
        return endedAt;
    }

    // Cancellation

    /** Records that the attempt's thread is about to be interrupted, either by the attempt itself or by a thread outside Braid. */
    void recordUserInterrupt() {
        interruptedByUser = true;
    }

    boolean wasInterruptedByUser() {
        return interruptedByUser;
    }

    /** Records that the other attempt of this hedged task has succeeded. That success cancels this attempt. */
    void supersede() {
        superseded = true;
    }

    /** Returns whether the attempt may have been cancelled even though its run was not. */
    boolean mayBeCancelledAlone(long now) {
        return superseded || now >= ownDue();
    }

    /** Records that the attempt has noticed cancellation, through an interrupt or its context, and is about to throw. */
    void recordCancelSeen(long now) {
        sawCancel |= now < ownDue() && !superseded;
    }

    /** Returns whether the attempt stopped because it saw that its run was cancelled. */
    boolean sawCancel() {
        return sawCancel;
    }

    // Time

    /** Returns the time at which the attempt's timeout or its call's deadline expires, whichever is earlier. */
    long due() {
        return Math.min(ownDue(), call.deadline());
    }

    private long ownDue() {
        int millis = isBlock() ? 0 : call.run().policy().taskTimeoutMillis();
        return millis == 0 ? Long.MAX_VALUE : startedAt + Duration.ofMillis(millis).toNanos();
    }
}

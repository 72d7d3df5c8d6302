package dev.braid.internal.fanin;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Combines the results of one run. Each form of {@link dev.braid.FanOut} has its own. Several threads call these methods at once, except
 * {@link #result()}, which is called after all tasks have finished.
 *
 * <p>Two kinds of fan-in need more from their run: a {@link RacingFanIn} and a {@link StreamingFanIn}.
 *
 * @param <R> the type of a task's result
 * @param <A> the type of the run's result
 */
public abstract class FanIn<R extends @Nullable Object, A extends @Nullable Object> {

    /** The operations through which a fan-in controls its run. */
    public interface Control {

        /** Cancels the run with a failure, or keeps the failure for later if the run was already cancelled. */
        void fail(Throwable failure);

        /** Records the real failures in an exception thrown by a cancelled task. */
        void addThrownByCancelled(Throwable thrown);

        /** Counts a failure and keeps it, in case the run fails later; returns whether the run continues. */
        boolean tolerates(Throwable failure);

        /** Cancels the remaining tasks because the result is complete; returns false if the run was already cancelled. */
        boolean cancelRest();

        /** Returns how many attempts the current task has taken. Called by its thread. */
        int attempts();
    }

    private @Nullable Control control;

    /** Connects this fan-in to its run, before any other call. */
    public final void attach(Control control) {
        this.control = control;
    }

    protected final Control control() {
        return Objects.requireNonNull(control);
    }

    public abstract void onSucceeded(Object task, long index, R value);

    /** Called when a task has failed. Fails the run, unless the run tolerates the failure. */
    public void onFailed(Object task, long index, Throwable failure) {
        if (control().tolerates(failure)) {
            onTolerated(index);
        } else {
            control().fail(failure);
        }
    }

    /** Returns whether the form may succeed although {@code task} fails, even if the policy tolerates no failure. */
    public boolean isOptional(Object task) {
        return false;
    }

    /** Returns whether the failures that the run survives reach the caller or a later pipeline stage. */
    public boolean deliversFailures() {
        return false;
    }

    /** Called when a task has failed and has no result, and the run continues. */
    protected void onTolerated(long index) {}

    /** Called when a task was cancelled and finished without a result; {@code thrown} is null if it had not started. */
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        if (thrown != null) {
            control().addThrownByCancelled(thrown);
        }
    }

    /** Called when the number of tasks is known, either at the start or once the source is exhausted. May be called more than once. */
    public void onTaskCountKnown(long tasks) {}

    /** Called when a thread has found no task to claim. */
    public void onNoTask() {}

    /** Drops the results, because the run has failed and they may be what fills the heap. */
    public void discard() {}

    public abstract A result();
}

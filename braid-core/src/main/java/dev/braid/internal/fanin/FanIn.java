package dev.braid.internal.fanin;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.crew.CrewListener;
import dev.braid.internal.crew.Roster;
import dev.braid.internal.host.PartialResult;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Combines the results of one run. Each form of {@link dev.braid.FanOut} has its own fan-in. Several threads call these methods at once,
 * except {@link #result()}, which is called after all tasks have finished.
 *
 * <p>The defaults describe a fail-fast form that returns its result after the last task. A fan-in overrides a hook wherever its form
 * behaves differently, so the run never needs to know which form it serves.
 *
 * @param <R> the type of a task's result
 * @param <A> the type of the run's result
 */
public abstract class FanIn<R extends @Nullable Object, A extends @Nullable Object> implements CrewListener {

    /** The operations through which a fan-in controls its run. */
    public interface Control {

        /** Cancels the run with a failure. If the run was already cancelled, only records the failure. */
        void fail(Throwable failure);

        /** Records any genuine failures contained in an exception that a cancelled task threw. */
        void addThrownByCancelled(Throwable thrown);

        /** Counts a failure, and keeps the exception in case the run fails later. Returns whether the run continues. */
        boolean tolerates(Throwable failure);

        /** Cancels the remaining tasks because the result is complete; returns false if the run was already cancelled. */
        boolean cancelRest();

        /** Returns how many attempts the current task has made. Called by the task's thread. */
        int attempts();
    }

    private @Nullable Control control;

    /** Connects this fan-in to its run. Called before any other method. */
    public final void attach(Control control) {
        this.control = control;
    }

    /** Connects this fan-in to the crew of its run. Called before the first task starts. */
    public void attachCrew(CrewControl crew) {}

    /** Gives a fan-in that {@linkplain #cutsOffTasks() cuts off tasks} the workers of its run. Called before the first task starts. */
    public void attachWorkers(Roster workers) {}

    protected final Control control() {
        return Objects.requireNonNull(control);
    }

    // Properties of the form

    /** Returns whether the result may be complete before all tasks have finished, so that one task's success can cancel the others. */
    public boolean isRace() {
        return false;
    }

    /** Returns whether the form can succeed despite a failure of {@code task}, even if the policy tolerates no failures. */
    public boolean isOptional(Object task) {
        return isRace();
    }

    /** Returns whether tolerated failures are delivered to the caller or to a later pipeline stage. */
    public boolean deliversFailures() {
        return false;
    }

    /** Returns whether {@link #onFailed} passes {@code failure} to user code at once, and lets the run continue. */
    public boolean publishes(Object task, Throwable failure) {
        return false;
    }

    /** Returns whether this fan-in implements {@link #tryCutOff}. */
    public boolean cutsOffTasks() {
        return false;
    }

    /** Returns whether this fan-in implements {@link #partialResult}. */
    public boolean hasPartialResult() {
        return false;
    }

    /** Returns the window that bounds the buffered results, or null if the fan-in needs no bound. */
    public @Nullable Window window() {
        return null;
    }

    /**
     * Returns the result container of the user's collector, or null if there is no collector. The run drops the container if the heap is
     * full.
     */
    public @Nullable PartialResult<?> container() {
        return null;
    }

    // While tasks are running

    /** Returns whether a claimed task must not start, although the run may not be cancelled yet. If so, the task is not reported again. */
    public boolean tryCutOff(long index) {
        return false;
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

    /** Called when the run tolerates a task's failure. The task has no result. */
    protected void onTolerated(long index) {}

    /** Called when a task was cancelled and finished without a result; {@code thrown} is null if the task had not started. */
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        if (thrown != null) {
            control().addThrownByCancelled(thrown);
        }
    }

    /** Called when the number of tasks is known, either at the start or once the source is exhausted. May be called more than once. */
    public void onTaskCountKnown(long tasks) {}

    /** Called when the number of tasks shows that too many have failed. {@code last} is the most recent failure. */
    public void onToleranceExceeded(Throwable last) {
        control().fail(last);
    }

    /** Called when a thread has found no task to claim. */
    public void onNoTask() {}

    /** Drops the results of a failed run, because they may be filling the heap. */
    public void discard() {}

    @Override
    public void onClosed() {
        stopTimers();
    }

    /** Cancels this fan-in's timers for good. Called again after the join, which may return before {@link #onClosed} has run. */
    public void stopTimers() {}

    // After the join

    /** Returns whether the result is complete although the run was cancelled, as in a race that has a winner. */
    public boolean isSatisfied() {
        return false;
    }

    /** Returns the failures that this fan-in has kept instead of failing the run. They are reported if there is no result. */
    public List<Throwable> failures() {
        return List.of();
    }

    public abstract A result();

    /** Returns the partial result of a run that exceeded its deadline or was drained. Called instead of {@link #result()}. */
    public A partialResult(long tasks, Throwable cause) {
        throw new UnsupportedOperationException();
    }

    /** Visits each task value or outcome that the caller receives as part of {@code result}. These values must not be discarded. */
    public void forEachValueIn(A result, Consumer<@Nullable Object> action) {}
}

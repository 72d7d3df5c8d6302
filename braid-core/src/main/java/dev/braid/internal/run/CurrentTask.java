package dev.braid.internal.run;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.observe.TaskObservation;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Operations on the task that the calling code belongs to. Outside of a task, they have no effect on any task. */
public final class CurrentTask {

    private CurrentTask() {}

    /** Returns the task's worker, or null if the caller is not a task. */
    public static @Nullable TaskWorker worker() {
        return (TaskWorker) CurrentContext.task(); // TaskWorker is the only implementation
    }

    /** Returns the task's worker. The caller must be a task. */
    public static TaskWorker requireWorker() {
        return Objects.requireNonNull(worker());
    }

    /** Returns whether the calling code is a task that is interrupted on cancellation. Any other code must check its context instead. */
    public static boolean isInterruptible() {
        TaskWorker worker = worker();
        return worker != null && worker.isInterruptible();
    }

    /** Returns the result of {@code cancellation}. If it cancels the calling task, that task has chosen to stop, and keeps its result. */
    @CanIgnoreReturnValue
    public static boolean cancelOnPurpose(BooleanSupplier cancellation) {
        TaskWorker caller = worker();
        boolean wasLive = caller != null && !caller.hasCancellation();
        boolean hasCancelled = cancellation.getAsBoolean();
        if (caller != null && wasLive && caller.hasCancellation()) {
            caller.history().onCancelledItself();
        }
        return hasCancelled;
    }

    /** Restarts the cleanup time of a cancelled task. Called after waiting for a nested run, during which the task could not clean up. */
    public static void restartCleanupTime() {
        TaskWorker worker = worker();
        if (worker != null) {
            worker.restartCleanupTime();
        }
    }

    /** Releases any permits still held by the task's finished attempt, because the user code that runs next may need them. */
    public static void releaseHeld() {
        TaskWorker worker = worker();
        if (worker != null) {
            worker.releaseHeld();
        }
    }

    /**
     * Records that the task is about to wait for permits or a rate limit. Observers are notified only if the task's function has not been
     * called yet.
     */
    public static void beginWait(Supplier<@Nullable String> description) {
        TaskWorker worker = worker();
        if (worker != null) {
            AttemptState attempt = worker.attempt();
            TaskObservation observed = attempt.isQueued() && attempt.currentWait() == null ? worker.observation() : null;
            attempt.setWait(description);
            if (observed != null) {
                observed.queued(Objects.requireNonNull(description.get()));
            }
        }
    }

    /** Undoes {@link #beginWait}. Never throws. */
    public static void endWait() {
        TaskWorker worker = worker();
        AttemptState attempt = worker == null ? null : worker.attemptIfCreated();
        if (attempt != null) {
            attempt.setWait(null);
        }
    }

    /** Returns the task's observation, or null if the caller is not a task or the task is not observed. */
    static @Nullable TaskObservation observation() {
        TaskWorker worker = worker();
        return worker == null ? null : worker.observation();
    }
}

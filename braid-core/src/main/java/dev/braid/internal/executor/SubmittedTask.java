package dev.braid.internal.executor;

import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.ContextPropagators;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.limit.PermitDemand;
import dev.braid.internal.limit.PermitPool;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.run.CancellableTask;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.run.ForkedTask;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.TaskWorker;
import java.lang.Thread.UncaughtExceptionHandler;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One task of an executor, from submission to completion. */
abstract class SubmittedTask extends SubmissionQueue.Submission implements ForkedTask, PermitDemand.ExpectedTask {

    protected final TaskPolicy policy;
    private final ContextSnapshot snapshot;
    private final long submittedAt;
    private final long deadline;
    private final CancellableTask cancellable = new Cancellable();

    /** The task's parent context. When the task is queued, this is replaced with the run's parent context. */
    private ContextNode parent;

    /**
     * The run to which the task was submitted; written before the task is queued. If the deadline passes first, the task fails but is
     * queued anyway. The run later processes the task in the task's cancelled context.
     */
    private @Nullable QueueRun run;

    /** Null if the policy does not use load shedding; written before the task is queued. */
    private LoadShedder.@Nullable Admission admission;

    /** Creates a task on the submitting thread; {@code parent} is the enclosing context. */
    SubmittedTask(TaskPolicy policy, ContextNode parent) {
        this.policy = policy;
        this.parent = parent;
        this.snapshot = policy.capture();
        this.submittedAt = policy.submissionNanos(parent);
        this.deadline = policy.deadlineNanos(parent);
    }

    /** Counts the task toward the bounds of the policy's permit queues. Throws the same exceptions as {@link LoadShedder#admit}. */
    final void admit() {
        admission = policy.admit(this);
    }

    final LoadShedder.Admission admission() {
        return Objects.requireNonNull(admission);
    }

    @Override
    public final PermitDemand.@Nullable Forecast forecastFor(PermitPool pool) {
        return admission == null ? null : admission.forecastFor(pool);
    }

    /** Undoes {@link #admit}, once the task has finished or will never run. May be called repeatedly. */
    final void closeAdmission() {
        if (admission != null) {
            admission.close();
        }
    }

    /** Called just before the task is added to the queue of {@code entered}. */
    final void enter(QueueRun entered) {
        run = entered;
        parent = entered.parentContext();
    }

    /** Returns whether other tasks are waiting for a slot, which this one occupies. */
    final boolean blocksOtherTasks() {
        boolean hasSlots = policy.policy.limits().isLimited() || policy.policy.elements().limitPerKey() != null;
        return hasSlots && run != null && run.waiting() > 0;
    }

    /** Starts the timer for the task's deadline, if any. This may propagate a pending cancellation, so the caller must not hold a lock. */
    final void watchDeadline() {
        if (deadline != ContextNode.NO_DEADLINE) {
            cancellable.context().link(); // otherwise nothing would cancel a queued task at its deadline
        }
    }

    /** Withdraws the task, so that the executor will not run it. Returns the submitted object in its original state. */
    final Runnable withdraw() {
        closeAdmission();
        cancellable.end();
        return submitted();
    }

    abstract Runnable submitted();

    /** Returns the executor's context, which the task's deadline does not cancel. */
    final ContextNode executorContext() {
        return parent;
    }

    // Methods called by the run

    @Override
    public final long forkedAt() {
        return submittedAt;
    }

    @Override
    public final CapturedState callerState() {
        return snapshot.state();
    }

    /** Treats each task as a separate call, because successive tasks may run on behalf of different users. */
    @Override
    public final @Nullable ContextNode callContext(ContextNode runContext) {
        ContextNode own = cancellable.contextIfCreated();
        // A runContext that is nested in the task's context belongs to the task's own nested run.
        return own != null && runContext.isWithin(own) ? runContext : own;
    }

    /**
     * Runs the task on the calling thread, which belongs to {@code runner}. {@link TaskFanIn} then records the task's result or exception.
     */
    final @Nullable Object perform(TaskWorker runner) throws Exception {
        Thread thread = Thread.currentThread();
        UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        try {
            cancellable.enter(runner);
            return snapshot.isEmpty() ? call(runner) : snapshot.<@Nullable Object, Exception>call(() -> call(runner));
        } catch (Throwable thrown) {
            return recover(thrown);
        } finally {
            cancellable.leave(runner, null);
            // Restore the original handler, so that a handler that this task installed does not receive the failures of later tasks.
            if (thread.getUncaughtExceptionHandler() != handler) {
                thread.setUncaughtExceptionHandler(handler);
            }
            closeAdmission();
        }
    }

    abstract @Nullable Object call(TaskWorker runner) throws Exception;

    /** Returns the task's future if it belongs to {@code invokeAll} or {@code invokeAny}, and otherwise null. */
    Invocation<?>.@Nullable InvokedFuture invokedFuture() {
        return null;
    }

    /** Returns the handler for this task's undelivered results. */
    DiscardHandler discardHandler() {
        return policy.discardHandler().with(callerState());
    }

    /** Handles an exception from the task or its policy, while the task's context is still current. By default, rethrows the exception. */
    @Nullable Object recover(Throwable thrown) throws Exception {
        throw Exceptions.<Exception>sneakyThrow(thrown);
    }

    abstract void succeed(@Nullable Object value);

    abstract void fail(Throwable thrown);

    // Cancellation

    /** Cancels only this task. */
    final void cancel(Throwable cause) {
        cancellable.cancel(cause);
    }

    /** Returns whether the task's context is cancelled. */
    final boolean isCancelled() {
        return Objects.requireNonNullElse(cancellable.contextIfCreated(), parent).isCancelled();
    }

    void onCancelledWhileWaiting(Throwable cause) {
        removeFromQueue();
        fail(cause);
    }

    /** Called when the task's future is cancelled. */
    final void onFutureCancelled(boolean mayInterruptIfRunning) {
        if (removeFromQueue()) {
            cancellable.end();
        } else if (mayInterruptIfRunning && hasLostRace()) {
            cancellable.stopEarly(Exceptions.cancelled("invokeAny", " already has its result"));
        } else if (mayInterruptIfRunning) {
            cancel(Exceptions.cancelled("the task's future", " was cancelled"));
        }
    }

    /** Returns whether this task belongs to an {@code invokeAny} call that has its result. */
    boolean hasLostRace() {
        return false;
    }

    private boolean removeFromQueue() {
        return run != null && run.remove(this);
    }

    private final class Cancellable extends CancellableTask {

        @Override
        protected ContextNode parent() {
            return parent;
        }

        /**
         * Returns the submitter's propagators. Nested calls need them, although the task's context is not derived from the submitter's
         * context.
         */
        @Override
        public ContextPropagators propagators() {
            return snapshot.inherited();
        }

        @Override
        protected long deadlineNanos() {
            return deadline;
        }

        @Override
        protected Throwable deadlineCause() {
            String progress = hasStarted() ? "while the task was running" : "before the task started";
            return Exceptions.deadlineExceeded(policy.label() + ": the deadline passed " + progress);
        }

        @Override
        protected void onCancelledBeforeStart(Throwable cause) {
            onCancelledWhileWaiting(cause);
        }

        @Override
        protected @Nullable LiveRun detachedRun() {
            return run == null ? null : run.live();
        }
    }
}

package dev.braid.internal.attempt;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.run.CancellableTask;
import dev.braid.internal.run.ExpiringAttempt;
import dev.braid.internal.run.TaskLabel;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One attempt with a timeout. */
sealed class TimedAttempt extends CancellableTask implements ExpiringAttempt permits PartAttempt {

    private final TaskWorker worker;
    private final Duration timeout;
    private final long due;
    private final long epoch;
    private final long index;
    private final @Nullable ContextSupplier outer;

    /** Creates the next attempt of {@code worker}. */
    TimedAttempt(TaskWorker worker, Duration timeout, long due) {
        this.worker = worker;
        this.timeout = timeout;
        this.due = due;
        this.epoch = worker.epoch();
        this.index = worker.index();
        this.outer = worker.innermostContext();
    }

    /** Makes this the worker's current attempt. Called on the worker's thread. */
    void begin() {
        enter(worker);
        worker.run().watch(this, Durations.nanos(timeout));
    }

    /**
     * Finishes the attempt, so that it can no longer be cancelled. Returns the attempt's context if the attempt was cancelled, and null
     * otherwise.
     */
    @Nullable ContextNode finish() {
        leave(worker, outer);
        ContextNode own = contextIfCreated();
        return own == null || own.ownCause() == null ? null : own;
    }

    /** Like {@link #finish}, but first cancels the attempt if its timeout has elapsed. */
    @Nullable ContextNode finishByClock() {
        if (nanosLeft(worker.run().context().host().nanoTime()) <= 0) {
            detach(worker, outer); // the function has thrown, so interrupting its thread would only delay recording the failure
            expire();
        }
        return finish();
    }

    @Override
    public long nanosLeft(long now) {
        return Math.min(due - now, Durations.nanos(timeout)); // the clock may have been set back
    }

    @Override
    public void expire() {
        ContextNode own = ownContext();
        if (own != null) {
            own.expire();
        }
    }

    @Override
    protected ContextNode parent() {
        return outer == null ? worker.run().context() : outer.context();
    }

    @Override
    protected long deadlineNanos() {
        return ContextNode.sooner(parent().fixedDeadlineNanos(), due);
    }

    @Override
    protected Throwable deadlineCause() {
        return Exceptions.taskTimeout(new TimeoutMessage(worker.run().labelOf(worker, epoch, index), timeout), timeout);
    }

    private static final class TimeoutMessage implements DeferredMessage {

        private final TaskLabel task;
        private final Duration timeout;

        /** Whether the attempt's result was discarded; written by the attempt's thread. */
        private volatile boolean hasDiscarded;

        TimeoutMessage(TaskLabel task, Duration timeout) {
            this.task = task;
            this.timeout = timeout;
        }

        @Override
        public String text() {
            String text = "task " + task + " exceeded its timeout of " + Durations.text(Durations.nanos(timeout));
            return hasDiscarded ? text + RESULT_DISCARDED : text;
        }

        @Override
        public void onResultDiscarded() {
            hasDiscarded = true;
        }

        @Override
        public void resolveNames() {
            task.resolve();
        }
    }
}

package dev.braid.internal.attempt;

import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.context.UnstartedElements;
import dev.braid.internal.run.PartTask;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import dev.braid.internal.text.Durations;
import dev.braid.internal.text.SafeText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives each attempt a timeout. A timeout cancels only the attempt, not the run. A timer that fires after the attempt has finished has no
 * effect.
 *
 * <p>Braid interrupts a timed-out attempt just like a cancelled one, and cancellation is normally not a failure (guarantee P6). A timeout
 * nevertheless counts as a failure, with a {@code TaskTimeoutException}, unless the attempt returns a result that is kept. The reason is
 * that {@code map} cannot succeed with a result missing, and a trace without an error would be misleading.
 *
 * <p>When an attempt throws, this layer reads the clock to decide whether the attempt has timed out. A client that was given the remaining
 * time may give up before Braid's timer fires. The client's exception is then the timeout's <em>original failure</em>, which retry rules
 * match too. An {@link Error} is never treated as a client's timeout.
 */
public final class TimeoutLayer extends WorkerFunction {

    private final Duration timeout;
    private final long nanos;
    private final TaskFunction<Object, @Nullable Object, Exception> function;

    TimeoutLayer(Duration timeout, TaskFunction<Object, @Nullable Object, Exception> function) {
        this.timeout = timeout;
        this.nanos = Durations.nanos(timeout);
        this.function = function;
    }

    @Override
    public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
        TimedAttempt attempt = newAttempt(worker, task);
        Object result;
        try {
            attempt.begin();
            result = function instanceof WorkerFunction layer ? layer.apply(worker, task) : function.apply(task);
        } catch (Throwable thrown) {
            throw Exceptions.<Exception>sneakyThrow(failure(worker, attempt, thrown));
        }
        if (attempt.finish() != null) {
            worker.endAttempt();
        }
        return result;
    }

    private TimedAttempt newAttempt(TaskWorker worker, Object task) {
        long due = worker.run().context().host().nanoTime() + nanos;
        Object part = PartTask.partOf(task);
        return part == null ? new TimedAttempt(worker, timeout, due) : new PartAttempt(worker, timeout, due, part);
    }

    /** Finishes an attempt that threw. Returns the timeout exception if the timeout caused the failure, otherwise {@code thrown}. */
    private static Throwable failure(TaskWorker worker, TimedAttempt attempt, Throwable thrown) {
        boolean wasCancelled = worker.isCancelled();
        ContextNode cancelled = thrown instanceof Error ? attempt.finish() : attempt.finishByClock();
        if (cancelled == null) {
            return thrown;
        }
        Throwable cause = Objects.requireNonNull(cancelled.ownCause());
        if (!isOwnTimeout(worker, cause) || (thrown instanceof Error && !wasCancelled)) {
            worker.endAttempt();
            return thrown;
        }
        if (attempt.wasCancelledInShield()) {
            worker.taskWorker().attempt().forbidRetry();
        }
        worker.forceEndAttempt();
        DeferredMessage message = Exceptions.deferredMessageOf(cause);
        if (message != null) {
            message.resolveNames();
        }
        StackTraceElement[] stack = SafeText.stack(thrown);
        if (cause instanceof TaskTimeoutException && stack.length > 0) {
            cause.setStackTrace(stack); // the task's stack trace is more useful than the timer's
        }
        if (cause instanceof TaskTimeoutException timeout && !wasCancelled && thrown != cause && !cancelled.isCauseOf(thrown)) {
            Exceptions.setOriginalFailure(timeout, thrown);
        }
        Failures.suppress(cause, List.of(thrown));
        UnstartedElements.forward(thrown, cause, worker.run().context(), worker.plan().label());
        return cause;
    }

    /**
     * Returns whether an attempt was cancelled by its own timeout. The cause is an {@link OutOfMemoryError} if the timeout exception could
     * not be allocated. An enclosing task's timeout is distinguishable from the attempt's own, because the enclosing timeout is also the
     * run's cancellation cause.
     */
    private static boolean isOwnTimeout(TaskWorker worker, Throwable cause) {
        return (cause instanceof TaskTimeoutException || cause instanceof OutOfMemoryError) && cause != worker.run().context().ownCause();
    }
}

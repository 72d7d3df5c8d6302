package dev.braid;

import dev.braid.internal.form.ForkTask;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a task in a {@link Scope}. It provides the task's state at any time, and its result once the scope has been joined. All
 * methods are thread-safe and non-blocking.
 *
 * @param <R> the result type; the result may be null
 */
public sealed interface Fork<R extends @Nullable Object> permits ForkTask {

    /** The state of a fork. */
    enum State {

        /** The task has not started yet. */
        WAITING,

        /** The task has started but not finished. It may be blocked. */
        RUNNING,

        /** The task returned normally. */
        SUCCEEDED,

        /** The task exceeded its task timeout, or threw an exception without having been cancelled. */
        FAILED,

        /** The task was cancelled, and either never started or finished without a result. */
        CANCELLED;

        /** Returns whether this is a terminal state. */
        public boolean isEnded() {
            return compareTo(RUNNING) > 0;
        }
    }

    /** Returns the current state. Any thread may call this method at any time. */
    State state();

    /**
     * Returns the exception if the fork failed, or the cause of its cancellation if it was cancelled; empty otherwise. Any thread may call
     * this method at any time.
     */
    Optional<Throwable> cause();

    /**
     * Returns the task's result. Call this method after {@link Scope#join()} or after the scope has closed, when the task is guaranteed to
     * have finished.
     *
     * @throws DeadlineExceededException if the deadline cancelled the task and the policy allows {@linkplain FanOut#withPartialOnDeadline()
     *     partial results}
     * @throws IllegalStateException if the scope has not been joined since the task was forked, if the task failed or was cancelled (the
     *     exception's cause is then {@link #cause()}), or if the result was {@linkplain FanOut#handlingDiscarded discarded} because the
     *     scope threw an exception
     */
    R get();

    /**
     * Returns the task's outcome. As with {@link #get()}, call this method after a join or after the scope has closed.
     *
     * @throws IllegalStateException if the scope has not been joined since the task was forked, or if the result was
     *     {@linkplain FanOut#handlingDiscarded discarded} because the scope threw an exception
     */
    Outcome<R> outcome();
}

package dev.braid.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * The terminal state of a context. The factory methods succeed even if the heap is full.
 *
 * @param cause the cancellation cause; null if the context completed without being cancelled
 * @param nanos the time of cancellation on the host's clock, used to decide whether a descendant's own deadline had already passed
 *     unnoticed
 * @param trigger what cancelled this context or the ancestor from which it inherits the cancellation
 */
public record ContextEnd(@Nullable Throwable cause, long nanos, Trigger trigger) {

    /** The kinds of cancellation. The cause cannot tell them apart, because users can cancel a context with any exception. */
    enum Trigger {
        DEADLINE,

        /** A call no longer needs its remaining tasks, and is not going to throw. */
        EARLY_STOP,

        OTHER
    }

    static final ContextEnd NOT_CANCELLED = new ContextEnd(null, 0, Trigger.OTHER);

    private static final ContextEnd NO_MEMORY = new ContextEnd(new StacklessOutOfMemoryError(), 0, Trigger.OTHER);

    static ContextEnd cancelled(Throwable cause, long nanos) {
        return of(cause, nanos, Trigger.OTHER);
    }

    static ContextEnd stoppedEarly(Throwable cause, long nanos) {
        return of(cause, nanos, Trigger.EARLY_STOP);
    }

    /** Returns the terminal state for a context whose own deadline has passed. */
    static ContextEnd expired(ContextState context) {
        Throwable cause;
        try {
            cause = context.deadlineCause();
        } catch (Throwable thrown) {
            cause = thrown;
        }
        return of(cause, context.deadlineNanos(), Trigger.DEADLINE);
    }

    /** Returns the terminal state that {@code context} inherits when its parent is cancelled with this state and {@code parentCause}. */
    ContextEnd inheritedBy(ContextState context, Throwable parentCause) {
        Throwable own = parentCause;
        try {
            own = expired() ? context.inheritedDeadlineCause(parentCause) : parentCause;
        } catch (Throwable thrown) {
            // Fall back to the parent's cause.
        }
        return of(own, nanos, trigger);
    }

    /** Returns whether the context was cancelled by its own or an ancestor's deadline. */
    boolean expired() {
        return trigger == Trigger.DEADLINE;
    }

    private static ContextEnd of(Throwable cause, long nanos, Trigger trigger) {
        try {
            return new ContextEnd(cause, nanos, trigger);
        } catch (OutOfMemoryError full) {
            return NO_MEMORY;
        }
    }

    /**
     * An error without a stack trace. A stack trace would retain the classes, and thus the class loader, of the first application that
     * called Braid.
     */
    private static final class StacklessOutOfMemoryError extends OutOfMemoryError {

        private static final long serialVersionUID = 1;

        StacklessOutOfMemoryError() {
            super("cancelled, with no memory left to record the cause");
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}

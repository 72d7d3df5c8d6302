package dev.braid.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * How a context ended. The factory methods return one even if the heap is full.
 *
 * @param cause why the context was cancelled; null if its run ended first
 * @param nanos the time of the cancel, on the clock of deadlines; tells whether an unnoticed deadline of a context below passed first
 * @param expired whether a deadline cancelled it, its own or one above
 */
public record ContextEnd(@Nullable Throwable cause, long nanos, boolean expired) {

    static final ContextEnd NOT_CANCELLED = new ContextEnd(null, 0, false);

    private static final ContextEnd NO_MEMORY = new ContextEnd(new StacklessOutOfMemoryError(), 0, false);

    static ContextEnd cancelled(Throwable cause, long nanos) {
        return of(cause, nanos, false);
    }

    /** Returns the end of a context whose own deadline has passed. */
    static ContextEnd expired(ContextState context) {
        Throwable cause;
        try {
            cause = context.deadlineCause();
        } catch (Throwable thrown) {
            cause = thrown;
        }
        return of(cause, context.deadlineNanos(), true);
    }

    /** Returns the end of {@code context} if this is its parent's end, with {@code parentCause}. */
    ContextEnd inheritedBy(ContextState context, Throwable parentCause) {
        Throwable own = parentCause;
        try {
            own = expired ? context.inheritedDeadlineCause(parentCause) : parentCause;
        } catch (Throwable thrown) {
            // the parent's cause does
        }
        return of(own, nanos, expired);
    }

    private static ContextEnd of(Throwable cause, long nanos, boolean expired) {
        try {
            return new ContextEnd(cause, nanos, expired);
        } catch (OutOfMemoryError full) {
            return NO_MEMORY;
        }
    }

    /** A stack trace would retain the classes, and so the class loader, of the first application that called Braid. */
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

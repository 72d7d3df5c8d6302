package dev.braid;

import dev.braid.internal.context.ExceptionAccess;
import dev.braid.internal.context.Portable;
import java.io.Serial;
import java.util.Objects;

/**
 * Wraps an exception that cannot be thrown directly, either because it is checked and the method does not declare it, or because it is not
 * the task's own failure. {@link #getCause()} returns the wrapped exception and is never null.
 */
public final class FanOutException extends RuntimeException {

    private static final long serialVersionUID = 1;

    static {
        ExceptionAccess.FAN_OUT.provide(FanOutException::new);
    }

    private FanOutException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the wrapped exception. */
    @Override
    public synchronized Throwable getCause() {
        return Objects.requireNonNull(super.getCause());
    }

    @Serial
    private Object writeReplace() {
        return Portable.replace(this);
    }
}

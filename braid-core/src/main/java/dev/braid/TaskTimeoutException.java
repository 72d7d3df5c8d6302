package dev.braid;

import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.ExceptionAccess;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Portable;
import java.io.Serial;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an attempt exceeds its {@linkplain FanOut#withTaskTimeout task timeout}, or a pipeline's source exceeds its
 * {@linkplain dev.braid.pipeline.Pipeline#idleTimeout idle timeout}. Whatever the task threw is attached as a suppressed exception. For
 * example, a client whose timeout was set to the remaining time may throw its own timeout exception.
 */
public final class TaskTimeoutException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Duration timeout;

    /** The lazily built message, or null if the message is a plain string, for example after deserialization. */
    private final transient @Nullable DeferredMessage deferred;

    /**
     * The exception that the overdue attempt threw before Braid cancelled the attempt, if any. The attempt's thread sets this field before
     * it throws this timeout exception.
     */
    private @Nullable Throwable originalFailure;

    static {
        ExceptionAccess.TASK_TIMEOUT.provide(new ExceptionAccess.TimeoutAccess() {
            @Override
            public TaskTimeoutException create(DeferredMessage message, Duration timeout) {
                return new TaskTimeoutException(null, message, timeout);
            }

            @Override
            public @Nullable DeferredMessage messageOf(TaskTimeoutException timeout) {
                return timeout.deferred;
            }

            @Override
            public @Nullable Throwable originalFailureOf(TaskTimeoutException timeout) {
                return timeout.originalFailure;
            }

            @Override
            public void setOriginalFailure(TaskTimeoutException timeout, Throwable failure) {
                timeout.originalFailure = failure;
            }
        });
    }

    /** Creates an exception with the given message and {@link #timeout}, for uses such as test stubs. */
    public TaskTimeoutException(String message, Duration timeout) {
        this(message, null, Objects.requireNonNull(timeout, "timeout"));
    }

    private TaskTimeoutException(@Nullable String message, @Nullable DeferredMessage deferred, Duration timeout) {
        super(message);
        this.deferred = deferred;
        this.timeout = timeout;
    }

    @Override
    public @Nullable String getMessage() {
        return deferred == null ? super.getMessage() : deferred.text();
    }

    /** Returns the timeout that was exceeded. */
    public Duration timeout() {
        return timeout;
    }

    @Serial
    private Object writeReplace() {
        Throwable portable = Portable.replace(this);
        if (portable != this) {
            return portable;
        }
        var copy = new TaskTimeoutException(getMessage(), null, timeout);
        copy.originalFailure = originalFailure;
        return Exceptions.withDetailsOf(this, copy);
    }
}

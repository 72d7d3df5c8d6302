package dev.braid;

import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.ExceptionAccess;
import dev.braid.internal.context.Exceptions;
import java.io.Serial;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an attempt exceeds its {@linkplain FanOut#withTaskTimeout task timeout}, or a pipeline's source exceeds its
 * {@linkplain dev.braid.pipeline.Pipeline#idleTimeout idle timeout}. Whatever the task threw after it was cancelled is attached as a
 * suppressed exception.
 */
public final class TaskTimeoutException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Duration timeout;

    /** Null in a serialized copy, which has an ordinary message. */
    private final transient @Nullable DeferredMessage deferred;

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
        });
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
        return Exceptions.withDetailsOf(this, new TaskTimeoutException(getMessage(), null, timeout));
    }
}

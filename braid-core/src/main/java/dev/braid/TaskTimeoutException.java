package dev.braid;

import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.ExceptionAccess;
import dev.braid.internal.context.Exceptions;
import java.io.Serial;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a task that exceeded the time-out of its policy, or of a pipeline whose source was {@linkplain
 * dev.braid.pipeline.Pipeline#idleTimeout silent for too long}. The exception that the task threw after its cancellation is suppressed in it.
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

    /** Returns the time-out that was exceeded. */
    public Duration timeout() {
        return timeout;
    }

    @Serial
    private Object writeReplace() {
        return Exceptions.withDetailsOf(this, new TaskTimeoutException(getMessage(), null, timeout));
    }
}

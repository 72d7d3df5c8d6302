package dev.braid;

import dev.braid.internal.context.Portable;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a cluster cannot run a task or return its outcome. The message gives the reason: no member is reachable, no member has the
 * task's classes, the members that ran the task were repeatedly lost, or an object cannot be serialized.
 *
 * <p>If a task's exception, cause or suppressed exception cannot be sent, it is replaced with a JDK superclass such as {@code IOException}
 * where possible. Otherwise, the replacement is an {@code EngineException} that carries the original's class name, message and stack trace.
 *
 * @see FanOut#on
 */
public final class EngineException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Creates an exception with the given message, which should explain how to fix the problem. */
    public EngineException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and cause. */
    public EngineException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Serial
    private Object writeReplace() {
        return Portable.replace(this);
    }
}

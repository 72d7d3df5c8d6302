package dev.braid;

import dev.braid.internal.context.Portable;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a task ran out of retries while {@link Retry#onResult} still rejected its result. With
 * {@link Retry#returningLastResult}, the task returns that result instead, and only {@linkplain Observer.OfTask#exhausted observers}
 * receive this exception, provided that the result was tested.
 *
 * <p>Exceptions from earlier attempts are attached as suppressed exceptions. The message shows a boolean, an enum constant or the status
 * of an {@code HttpResponse}, and a number if the system property {@code braid.element-text} is {@code true}. For other results, it shows
 * only the class.
 */
public final class RetriesExhaustedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable Object lastResult;
    private final int attempts;

    /** Creates an exception for a task that returned {@code lastResult} from the last of its {@code attempts}. */
    public RetriesExhaustedException(String message, @Nullable Object lastResult, int attempts) {
        super(message);
        this.lastResult = lastResult;
        this.attempts = attempts;
    }

    /**
     * Returns the rejected result of the last attempt, or null if this exception has been serialized. If the policy
     * {@linkplain FanOut#handlingDiscarded handles discarded results}, the handler has already received the result and may have closed it.
     */
    public @Nullable Object lastResult() {
        return lastResult;
    }

    /** Returns the number of attempts, excluding hedges. */
    public int attempts() {
        return attempts;
    }

    @Serial
    private Object writeReplace() {
        return Portable.replace(this);
    }
}

package dev.braid;

import dev.braid.internal.context.Portable;
import java.io.Serial;
import java.util.concurrent.RejectedExecutionException;

/**
 * Thrown when an attempt is rejected because the queue for a pool's permits is {@linkplain Permits#withMaxWaiting full} (load shedding).
 * The attempt's function has not been called. Retrying would add to the overload, so a {@link Retry} retries the attempt only if
 * {@link Retry#on} selects this exception.
 */
public final class QueueFullException extends RejectedExecutionException {

    private static final long serialVersionUID = 1;

    /** Creates an exception whose message identifies the pool. */
    public QueueFullException(String message) {
        super(message);
    }

    @Serial
    private Object writeReplace() {
        return Portable.replace(this);
    }
}

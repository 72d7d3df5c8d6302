package dev.braid;

import dev.braid.internal.context.Portable;
import java.io.Serial;
import java.util.concurrent.CancellationException;

/**
 * Thrown when a run or task is cancelled from outside, as opposed to failing on its own. The cause, if any, is the reason for the
 * cancellation.
 */
public final class CancelledException extends CancellationException {

    private static final long serialVersionUID = 1;

    /** Creates an exception without a cause. */
    public CancelledException(String message) {
        super(message);
    }

    @Serial
    private Object writeReplace() {
        return Portable.replace(this);
    }
}

package dev.braid.channel;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Thrown on an attempt to send to a closed channel or to receive from a drained one. The {@linkplain #getCause() cause} is the exception
 * that was passed to {@link Sender#close(Throwable)}, if any. If the caller's context is cancelled, the operation throws the context's
 * cancellation exception instead.
 */
public final class ChannelClosedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    ChannelClosedException(String message, @Nullable Throwable cause) {
        super(cause == null ? message : message + ": " + text(cause), cause);
    }

    private static String text(Throwable cause) {
        try {
            return cause.toString();
        } catch (Throwable t) {
            return cause.getClass().getName(); // an exception from toString must not replace this exception and hide the cause
        }
    }

    /**
     * Returns this exception, or throws the cancellation exception if the caller's context is cancelled. The channel may have been closed
     * because of the cancellation, and this exception would hide that cause.
     */
    ChannelClosedException unlessCancelled() {
        ChannelWaiter.throwIfCancelled();
        return this;
    }
}

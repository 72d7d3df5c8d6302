package dev.braid.internal.wire;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Braid declines to write or read an object. The message has the reason and the remedy. */
public final class RejectedObjectException extends IOException {

    private static final long serialVersionUID = 1;

    RejectedObjectException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // error messages quote it, and the name of this class would not help their readers
    public String toString() {
        return String.valueOf(getMessage());
    }
}

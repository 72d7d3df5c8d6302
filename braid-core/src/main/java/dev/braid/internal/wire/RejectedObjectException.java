package dev.braid.internal.wire;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown if Braid refuses to serialize or deserialize an object. The message gives the reason and the remedy. */
public final class RejectedObjectException extends IOException {

    private static final long serialVersionUID = 1;

    RejectedObjectException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // error messages include this text, and the class name would be noise
    public String toString() {
        return String.valueOf(getMessage());
    }
}

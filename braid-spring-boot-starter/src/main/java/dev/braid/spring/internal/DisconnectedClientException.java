package dev.braid.spring.internal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Indicates that a request was cancelled because its client disconnected. */
public final class DisconnectedClientException extends IOException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable RequestContexts request;

    DisconnectedClientException(RequestContexts request, @Nullable Throwable cause) {
        super("the client has disconnected", cause);
        this.request = request;
    }

    /** Returns the contexts of the cancelled request, or null if this exception was deserialized. */
    @Nullable RequestContexts request() {
        return request;
    }
}

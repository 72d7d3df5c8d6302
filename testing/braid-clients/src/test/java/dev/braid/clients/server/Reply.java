package dev.braid.clients.server;

import java.util.Locale;

/** What a server does with a request. Each protocol has its own encoding of the statuses. */
public enum Reply {
    /** Answers "ok". */
    OK,
    /** Answers "late". Tests use this reply for delayed requests, to detect a response that reaches the wrong caller. */
    LATE,
    UNAVAILABLE,
    THROTTLED,
    BAD_REQUEST,
    /** Closes the connection after reading the request. */
    DROP;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    int httpStatus() {
        return switch (this) {
            case OK, LATE -> 200;
            case UNAVAILABLE -> 503;
            case THROTTLED -> 429;
            case BAD_REQUEST -> 400;
            case DROP -> throw new IllegalStateException("a dropped connection has no status");
        };
    }
}

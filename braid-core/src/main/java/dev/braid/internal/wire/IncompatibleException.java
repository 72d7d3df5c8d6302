package dev.braid.internal.wire;

/** Thrown if the peer runs an incompatible version of Braid. The message is worded to follow the peer's name. */
public final class IncompatibleException extends RuntimeException {

    private static final long serialVersionUID = 1;

    IncompatibleException(String message) {
        super(message);
    }
}

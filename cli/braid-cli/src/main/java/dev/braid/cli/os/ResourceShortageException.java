package dev.braid.cli.os;

import java.io.IOException;

/** An operation failed because the system {@linkplain Libc#isShortage ran out of a resource}. */
public final class ResourceShortageException extends IOException {

    private static final long serialVersionUID = 1;

    ResourceShortageException(String message) {
        super(message);
    }
}

package dev.braid.cli.console;

import dev.braid.cli.text.Bytes;

/** Thrown if the command line is invalid. The message explains what is wrong and what is allowed. */
public final class UsageException extends Exception {

    private static final long serialVersionUID = 1;

    /** Escapes control characters, because the message quotes arguments and goes to a terminal. */
    public UsageException(String message) {
        super(Bytes.of(message).toString());
    }
}

package dev.braid.cli.console;

/** The command line is wrong. The message says what is wrong and what is allowed. */
public final class UsageException extends Exception {

    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}

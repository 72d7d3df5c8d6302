package dev.braid.cli.input;

/** The input could not be read to its end. The message says why and after which line. */
public final class InputException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InputException(String message) {
        super(message);
    }
}

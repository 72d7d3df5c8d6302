package dev.braid.cli.input;

/** Thrown if the input is invalid or cannot be read completely. The message gives the reason and, if known, the location. */
public final class InputException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InputException(String message) {
        super(message);
    }
}

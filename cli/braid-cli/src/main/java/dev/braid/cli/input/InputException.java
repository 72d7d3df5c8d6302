package dev.braid.cli.input;

/** Thrown if the input is invalid or cannot be read completely. The message gives the reason and, if known, the location. */
public sealed class InputException extends RuntimeException permits TruncatedInputException {

    private static final long serialVersionUID = 1;

    public InputException(String message) {
        super(message);
    }
}

package dev.braid.cli.input;

/** Thrown in place of the last job if {@code SIGQUIT} has probably killed the producer in the middle of a record. */
public final class TruncatedInputException extends InputException {

    private static final long serialVersionUID = 1;

    public TruncatedInputException() {
        super("the input ended inside a record after SIGQUIT, so the last job was not run");
    }
}

package dev.braid.cli.input;

/** Thrown in place of the last record if {@code SIGQUIT} has probably killed the producer in the middle of a record. */
public final class TruncatedInputException extends InputException {

    private static final long serialVersionUID = 1;

    public TruncatedInputException() {
        super("SIGQUIT may have truncated the input, so its last record was not run");
    }
}

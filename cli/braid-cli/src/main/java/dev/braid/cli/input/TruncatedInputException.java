package dev.braid.cli.input;

/** Thrown in place of the last record if the producer was probably killed in the middle of it. The earlier records may run. */
public final class TruncatedInputException extends InputException {

    private static final long serialVersionUID = 1;

    private static final String QUIT = "SIGQUIT may have truncated the input, so its last record was not run";

    private TruncatedInputException(String message) {
        super(message);
    }

    public static TruncatedInputException afterQuit() {
        return new TruncatedInputException(QUIT);
    }

    public static TruncatedInputException atBufferBoundary(long byteCount) {
        return new TruncatedInputException("the last line was not run, because the pipe ended inside it after exactly " + byteCount
                + " bytes, as it does when the producer is killed; if the line is complete, terminate it with a newline (NUL for -0), or"
                + " read the input from a file");
    }

    public boolean isAfterQuit() {
        return QUIT.equals(getMessage());
    }
}

package dev.braid.cli.output;

import dev.braid.cli.os.ReaderGoneException;
import java.io.IOException;

/** Thrown if a job's output could not be printed. */
public final class OutputException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private OutputException(String message, IOException cause) {
        super(message + ": " + cause.getMessage(), cause);
    }

    /** Standard output could not be written. */
    public static OutputException unwritable(IOException cause) {
        return new OutputException("the output could not be written", cause);
    }

    /** Stored output could not be read back. */
    static OutputException unreadable(IOException cause) {
        return new OutputException("stored output could not be read back", cause);
    }

    /** Returns whether the reader has closed the output, as {@code head} does after enough lines. */
    public boolean isReaderGone() {
        return getCause() instanceof ReaderGoneException;
    }
}

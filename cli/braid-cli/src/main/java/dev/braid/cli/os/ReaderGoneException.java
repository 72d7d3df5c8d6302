package dev.braid.cli.os;

import java.io.IOException;

/** The reader has closed the pipe, as {@code head} does after enough lines. */
public final class ReaderGoneException extends IOException {

    private static final long serialVersionUID = 1;

    public ReaderGoneException() {
        super("the output pipe was closed");
    }
}

package dev.braid.cli.task;

import java.io.IOException;

/** Thrown when a cluster abandons a job because the members that ran it were repeatedly lost. */
public final class PoisonJobException extends IOException {

    private static final long serialVersionUID = 1;

    public PoisonJobException(String message, Throwable cause) {
        super(message, cause);
    }
}

package dev.braid.cli.task;

import java.util.Locale;

/** The outcome of a line. */
public enum JobOutcome {
    /** Exit status 0. */
    OK,
    /** Another exit status, a signal, or a program that could not be started. */
    FAILED,
    /** Ended by the time-out of the task. */
    TIMEOUT,
    /** Ended because the run was cancelled. */
    CANCELLED,
    /** Not started. */
    SKIPPED;

    public boolean isFailure() {
        return this == FAILED || this == TIMEOUT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

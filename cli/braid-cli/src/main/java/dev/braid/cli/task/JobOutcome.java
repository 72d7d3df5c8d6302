package dev.braid.cli.task;

import java.util.Locale;

/** The outcome of a job. */
public enum JobOutcome {
    /** The process exited with status 0. */
    OK,
    /** The process exited with a nonzero status, was killed by a signal, could not be started, or left background processes running. */
    FAILED,
    /** The job exceeded its timeout. */
    TIMEOUT,
    /** The job was stopped because the run was cancelled or memory was low. */
    CANCELLED,
    /** The job was never started. */
    SKIPPED;

    public boolean isFailure() {
        return this == FAILED || this == TIMEOUT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package dev.braid.cli.plan;

/** How progress is shown. */
public enum ProgressMode {
    /**
     * Prints progress lines if {@code CI} is set, or else draws a progress bar if standard error is a terminal. If neither applies, shows
     * no progress, and prints the summary only after a failure.
     */
    AUTO,
    /** Prints a progress line every few seconds. */
    PLAIN,
    NONE
}

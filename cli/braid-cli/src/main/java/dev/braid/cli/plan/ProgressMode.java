package dev.braid.cli.plan;

/** How progress is shown. */
public enum ProgressMode {
    /** A bar if standard error is a terminal, lines if CI is set, and a summary if it has news. */
    AUTO,
    /** A line every few seconds. */
    PLAIN,
    NONE
}

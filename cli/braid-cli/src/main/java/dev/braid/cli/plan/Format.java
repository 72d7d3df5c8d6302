package dev.braid.cli.plan;

/** The format of outputs. */
public enum Format {
    TEXT,
    /** Text; each line is preceded by a tag. */
    TAGGED,
    /** One object per input line. */
    JSON
}

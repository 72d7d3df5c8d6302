package dev.braid.cli.plan;

/** The format in which job output is printed. */
public enum Format {
    TEXT,
    /** Text with a tag at the start of each line. */
    TAGGED,
    /** One JSON object per job. */
    JSON
}

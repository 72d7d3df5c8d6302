package dev.braid.cli.run;

/** The format of outputs. */
enum Format {
    TEXT,
    /** Text; each line is preceded by the input line. */
    TAGGED,
    /** One object per input line. */
    JSON
}

package dev.braid.cli.program;

/** The meaning of a command-line word to the program that receives it. */
public enum Role {
    /** The name of a program, including one that a wrapper runs. */
    PROGRAM,
    OPTION,
    /** The value of an option, or a wrapper's own operand. */
    VALUE,
    /** The value of an option that names the file to write. */
    OUTPUT,
    /** Text in the program's own syntax, such as a regular expression, a sed script or a separator. */
    TEXT,
    /** Code that can run commands. */
    CODE,
    FILE,
    /** A URL in which the program expands braces. */
    URL,
    UNKNOWN
}

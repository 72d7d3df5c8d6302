package dev.braid.cli.program;

/** A property of a program in the {@link ProgramTable}. */
public enum Trait {
    /** Always deletes or overwrites file operands. */
    OVERWRITES,
    /** Creates its file operands, so that a wrong name goes unnoticed. */
    CREATES,
    /** Replaces its archive only with {@code -c}, and accepts options without a dash, as in {@code tar czf FILE}. */
    ARCHIVER,
    /** Has another command somewhere among its arguments. */
    WRAPPER,
    /** Runs the next word as a command, and does nothing useful without it. An example is {@code nohup}. */
    PREFIX,
    /** Runs a command for the inputs after {@code :::}. */
    JOB_RUNNER,
    /** Uses a shell only if the first word of its command is a script. */
    OPTIONAL_SHELL,
    /** A POSIX shell, which accepts {@code -c -- SCRIPT}. */
    SHELL,
    /** Passes its code to a shell. */
    CALLS_SHELL,
    /** A shell that Braid's scanners are tested against. */
    KNOWN_GRAMMAR,
    NON_POSIX_SHELL,
    /** Stops parsing options at its first operand. */
    INTERPRETER,
    /** Reads code from standard input unless it is given a script. */
    CODE_FROM_STDIN,
    /** Joins several arguments into one piece of code. */
    JOINS_CODE,
    /** Takes the names of shell variables as arguments. */
    SETS_VARIABLES,
    /** Prints its arguments, whole or in part. */
    PRINTS_ARGUMENTS,
    /** Searches files for the pattern in its first operand. */
    SEARCHES,
    USES_REGEX,
    /** Has operators that look like the shell's, or forwards them to a shell. */
    OWN_OPERATORS,
    /** Replaces placeholders itself. */
    OWN_PLACEHOLDERS,
    /** Expands globs itself. */
    OWN_GLOBS
}

package dev.braid.cli.script;

/** The kind of shell that runs a script, which determines the values that are safe to pass to it. */
public enum Dialect {
    BASH,
    /** Any other POSIX shell. In ksh, for example, {@code [} evaluates its numeric operands as arithmetic. */
    OTHER
}

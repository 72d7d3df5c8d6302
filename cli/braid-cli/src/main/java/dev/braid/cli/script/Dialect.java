package dev.braid.cli.script;

/** The kind of shell that runs a script, as far as it affects which values are safe. */
public enum Dialect {
    BASH,
    /** Any other POSIX shell. In ksh, for example, {@code [} evaluates its numeric operands as arithmetic. */
    OTHER
}

package dev.braid.internal.jdbc;

/** What one SQL statement can do to its transaction. */
enum SqlKind {

    QUERY,

    /** Modifies rows, or describes the database. Like a query, such a statement never starts or finishes a transaction. */
    DML,

    BEGIN,

    /** Commits, or prepares a two-phase commit. */
    COMMIT,

    /** Rolls back the whole transaction. */
    ROLLBACK,

    ROLLBACK_TO_SAVEPOINT,

    /** Manages an XA transaction without starting or finishing it. */
    XA,

    /** Runs a procedure, which may start and finish transactions. */
    CALL,

    /** May do anything. In MariaDB, for example, DDL commits implicitly. */
    OTHER
}

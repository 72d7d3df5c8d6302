package dev.braid.internal.jdbc;

/** Determines what a cancellation does to a call into a JDBC driver. */
enum CallKind {

    /** Borrows a connection. Waiting for the pool is interrupted, but a pool that is validating a connection is given time to finish. */
    CONNECT,

    /** Like {@link #CONTROL}, but a wait for the pool is interrupted: a lazy connection is borrowed only when it is first used. */
    FIRST_USE,

    /** Executes a statement or fetches rows. It is cancelled at the server, or rejected if the task's cleanup time is over. */
    EXECUTE,

    /** Executes a batch. Cancel requests are repeated without backoff, because in MariaDB each one stops only one entry. */
    BATCH,

    /** Executes a statement that a cancel request could corrupt. It is rejected like {@link #EXECUTE}, but interrupted, not cancelled. */
    UNCANCELLABLE,

    /**
     * Reads or closes a result. It is cancelled like {@link #EXECUTE} but never rejected, so that the task can still find out what its
     * statement did.
     */
    READ,

    /** Reads or closes the result of a query that started before the interrupt. That is not cleanup, so it is cancelled if it blocks. */
    READ_ABANDONED,

    /** Fetches further rows of a query that started before the interrupt. It is rejected while the interrupt is pending. */
    FETCH_ABANDONED,

    /** Commits, rolls back, or otherwise manages the connection. It is never cancelled or rejected. */
    CONTROL
}

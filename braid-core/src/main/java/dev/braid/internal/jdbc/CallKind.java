package dev.braid.internal.jdbc;

/** Determines what a cancellation does to a call into a JDBC driver. */
enum CallKind {

    /**
     * Borrows a connection. A thread that is waiting for the pool is interrupted, but a pool that is validating a connection is given time
     * to finish.
     */
    CONNECT,

    /**
     * Like {@link #CONTROL}, but a thread that is waiting for the pool is interrupted. Such a wait is possible because a lazy connection is
     * borrowed only on first use.
     */
    FIRST_USE,

    /** Executes a statement or fetches rows. The call is cancelled at the server, or rejected if the task's cleanup time is over. */
    EXECUTE,

    /** Executes a batch. Cancel requests are repeated without backoff, because in MariaDB each request stops only one batch entry. */
    BATCH,

    /**
     * Reads or closes a result. The call is cancelled like {@link #EXECUTE} but never rejected, so that the task can still find out what
     * its statement did.
     */
    READ,

    /**
     * Reads or closes the result of a query that started before the interrupt. The call does not count as cleanup, and is therefore
     * cancelled if it blocks.
     */
    READ_ABANDONED,

    /** Fetches further rows of a query that started before the interrupt. The call is rejected while the interrupt is pending. */
    FETCH_ABANDONED,

    /** Commits, rolls back, or otherwise manages the connection. The call is never cancelled or rejected. */
    CONTROL
}

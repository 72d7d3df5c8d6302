package dev.braid.jdbc;

import dev.braid.Context;
import dev.braid.TaskFunction;
import dev.braid.internal.host.Host;
import dev.braid.internal.jdbc.DriverQuirks;
import dev.braid.internal.jdbc.JdbcProxy;
import dev.braid.internal.jdbc.StatementCanceller;
import dev.braid.internal.run.InterruptTarget;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stops a task's JDBC statement on the server when the task is cancelled, and keeps its connection usable. An interrupt does neither: on a
 * virtual thread it closes the socket while the query keeps running, and on a platform thread it has no effect.
 *
 * <pre>{@code
 * DataSource database = CancellableJdbc.wrap(pool);
 * }</pre>
 *
 * <p>While a task is in the driver, Braid defers its interrupt and cancels the statement instead. The driver's {@link SQLException} reaches
 * the task, with the interrupt status set. A statement that finishes anyway returns its result.
 *
 * <ul>
 *   <li>A statement is cancelled only if Braid would have interrupted its thread: never in a {@linkplain Context#shielded() shield} or
 *       {@linkplain dev.braid.FanOut#withoutInterrupts() without interrupts}. Statements that start after the interrupt, as in a
 *       {@code finally} block, get the {@linkplain dev.braid.FanOut#withCleanUpTime cleanup time}.
 *   <li>A transaction that was open when the interrupt arrived is not cleanup. While the interrupt is pending, its statements are rejected
 *       with SQLState HY008.
 *   <li>Once a statement of a transaction has been rejected or cancelled, a commit by a cancelled task rolls back and throws SQLState
 *       40000, even in a shield. Calls that may commit implicitly, such as DDL, are rejected. Only a full rollback clears this state. An
 *       owner whose context is not cancelled may still commit explicitly, unless the database has failed or rolled back the transaction.
 *   <li>If a statement or savepoint call succeeded despite the interrupt, {@code commit()} succeeds unless the task has since cleared its
 *       interrupt status. {@code setAutoCommit(true)} is refused, because {@code finally} blocks call it on incomplete work too. It is
 *       treated like {@code commit()} only for cleanup statements that follow the sole commit or rollback since auto-commit was disabled.
 *   <li>A refused {@code setAutoCommit(true)} still restores auto-commit, but its exception may skip the rest of a {@code finally} block.
 *       So the connection is evicted if its borrower may have taken a session lock or changed a setting.
 *   <li>Closing a connection evicts it from its pool if a statement that started after the interrupt failed, if a cancelled statement was
 *       anything but a single query or DML statement, or if the cancellation skipped the release of a session lock or a temporary table.
 *       Rejecting a query that only reads tables evicts nothing, and in-memory databases keep their connections.
 *   <li>A connection is also evicted if its borrower selects a schema, runs a statement during or after the interrupt, and does not select
 *       a schema again afterwards. That covers {@code setSchema}, {@code setCatalog}, {@code USE}, and PostgreSQL's {@code search_path}.
 *       A handle that has only joined a manager's transaction is exempt, because the eviction would fail the commit.
 *   <li>If a cancellation fails a call, and the task that borrowed the pooled connection finishes without closing it, the connection is
 *       closed unless it is used within a second. The same applies to a borrower outside tasks whose {@code setAutoCommit(true)} is
 *       refused, and to an interruptible block that borrowed the connection and was cancelled while changing a setting with {@code SET},
 *       {@code USE} or {@code set_config}. A warning is logged.
 *   <li>If a cancel request stops PostgreSQL's wait for a synchronous standby, the statement throws SQLState 08007, although the server
 *       reports success. The write is committed and visible on the primary, but a failover may lose it.
 *   <li>MariaDB may evaluate subqueries as NULL after a cancel request. There, a query or INSERT with a subquery, or a procedure call,
 *       fails even if the server reports success, and nobody can commit its writes. In auto-commit mode, such an INSERT is interrupted
 *       after the cleanup time instead of being cancelled.
 *   <li>Commit and rollback are never cancelled. If one outlasts both the cleanup time and the
 *       {@linkplain dev.braid.FanOut#withGrace grace period}, the interrupt is delivered.
 *   <li>If a statement has not stopped within the cleanup time, or one second if that is longer, its connection is
 *       {@linkplain Connection#abort aborted}.
 * </ul>
 *
 * <p>Wrapped objects are proxies that implement the public interfaces of the originals, so use {@link java.sql.Wrapper#unwrap} instead of
 * casting to a driver class. The objects that it returns are not wrapped.
 */
@SuppressWarnings("exports") // java.sql is optional, and code that uses this class requires it anyway
public final class CancellableJdbc {

    private CancellableJdbc() {}

    /** Returns a view of {@code source} whose statements are cancelled with their tasks. Wrap the pool, not the source behind it. */
    public static DataSource wrap(DataSource source) {
        return JdbcProxy.wrap(Objects.requireNonNull(source, "source"));
    }

    /** Returns a view of {@code connection} whose statements are cancelled with their tasks. Only one task at a time may use it. */
    public static Connection wrap(Connection connection) {
        return JdbcProxy.wrap(Objects.requireNonNull(connection, "connection"));
    }

    /**
     * Returns the connection behind a wrapped one, for a method that needs the pool's own object, such as HikariCP's
     * {@code evictConnection}. Returns any other connection as is.
     */
    public static Connection unwrap(Connection connection) {
        return (Connection) JdbcProxy.unwrap(Objects.requireNonNull(connection, "connection"));
    }

    /**
     * Returns whether the calling code is in a task or in a scope's block. Elsewhere, no statement is cancelled, so a
     * framework may hand out the originals.
     */
    public static boolean appliesToCaller() {
        return InterruptTarget.ofCaller() != null;
    }

    /**
     * Returns whether the calling task or block has been cancelled, and the open transaction of {@code connection} has neither written
     * since the cancellation nor written in a shield. A framework can roll back such a transaction without losing a cleanup write. Every
     * statement counts as a write, except for a query that reads tables and calls only common functions. Returns false if the connection
     * is not wrapped, or if the transaction has used it in another thread or through {@link Connection#unwrap}, or has obtained a
     * {@code Blob} or {@code Clob}, through which it could write.
     */
    public static boolean hasAbandonedTransaction(Connection connection) {
        return JdbcProxy.hasAbandonedTransaction(Objects.requireNonNull(connection, "connection"));
    }

    /**
     * Calls {@code function}, and repeatedly cancels {@code statement} if the {@linkplain Context#current() current context} is cancelled
     * during the call. Use this method in code that Braid does not interrupt, such as a request thread. It does not defer interrupts
     * or protect the transaction, so roll back if it throws.
     *
     * <p>This method waits for a cancel request in flight, which could otherwise hit the next statement. If the requests fail or hang for
     * one second, it aborts the connection.
     *
     * <p>If a cancel request has stopped PostgreSQL's wait for a synchronous standby, the function sees a successful write, but this method
     * throws the context's exception. It checks only the statement's last execution, so do not close the statement in the function.
     *
     * @throws dev.braid.DeadlineExceededException if the deadline had passed before the call
     * @throws dev.braid.CancelledException if the context was cancelled for another reason before the call
     * @throws X if {@code function} throws it, including the driver's exception for a cancelled statement
     */
    public static <S extends Statement, R extends @Nullable Object, X extends Exception> R call(
            S statement, TaskFunction<? super S, ? extends R, X> function) throws X, InterruptedException {
        Objects.requireNonNull(statement, "statement");
        Objects.requireNonNull(function, "function");
        Context context = Context.current();
        context.throwIfCancelled();
        R result;
        try (var canceller = new StatementCanceller(Host.ofCaller(), statement);
                var _ = context.onCancel(_ -> canceller.start())) {
            result = function.apply(statement);
        } catch (Exception e) {
            if (context.isCancelled()) {
                DriverQuirks.markIfCancelled(e);
            }
            throw e;
        }
        if (context.isCancelled() && DriverQuirks.skippedReplication(statement)) {
            context.throwIfCancelled();
        }
        return result;
    }
}

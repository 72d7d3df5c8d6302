package dev.braid.jdbc;

import dev.braid.Context;
import dev.braid.TaskFunction;
import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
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
 * Stops a task's JDBC statement on the server when the task is cancelled, and keeps the connection usable. An interrupt does neither: on a
 * virtual thread it closes the socket while the query keeps running, and on a platform thread it has no effect.
 *
 * <pre>{@code
 * DataSource database = CancellableJdbc.wrap(pool);
 * }</pre>
 *
 * <p>Give the transaction manager and its users the same wrapped data source. Spring finds a transaction by its data source, so code with a
 * different data source may run outside the transaction. With a {@code TransactionAwareDataSourceProxy}, wrap the proxy's target.
 *
 * <h2>Cancellation</h2>
 *
 * <p>While a task is in the driver, Braid defers the task's interrupt. Braid cancels the running statement instead, and the driver's
 * {@link SQLException} reaches the task. If the statement does not stop, Braid aborts the connection. A cancel request stops whatever the
 * connection is running, so concurrent tasks must not share a connection.
 *
 * <p>A statement is cancelled only if Braid would have interrupted its thread, which never happens in a
 * {@linkplain Context#shielded() shield} or {@linkplain dev.braid.FanOut#withoutInterrupts() with interrupts disabled}. Outside tasks, use
 * {@link Context#callInterruptibly} or {@link #call}.
 *
 * <p>Statements that start after the interrupt, as in a {@code finally} block, are cancelled or rejected once the
 * {@linkplain dev.braid.FanOut#withCleanUpTime cleanup time} has elapsed. Use a shield for a write that must finish. In a loop, call
 * {@link Context#throwIfCancelled} before each transaction. Close connections with try-with-resources.
 *
 * <h2>Transactions</h2>
 *
 * <p><b>A cancellation never proves that nothing was stored.</b> If cancellation occurs during a transaction's last statement or later, the
 * transaction is stored completely or not at all. The same holds for an auto-commit statement. In auto-commit mode, a batch, script or
 * procedure keeps whatever it has committed. An attempt whose write is left running is {@linkplain dev.braid.jdbc##retries not retried}.
 *
 * <p>Once a statement has been rejected or cancelled, the cancelled task cannot commit that transaction, unless the commit bypasses the
 * wrapper, as a JTA commit does. Braid cannot know about statements that a task never attempts, so <b>roll back if you leave a transaction
 * early</b>.
 *
 * <p>Statements in an already open transaction are rejected while the interrupt status is set. To write in a {@code finally} block, roll
 * back first or use another connection. Finish that cleanup transaction with {@code commit()}, because {@code setAutoCommit(true)} may roll
 * back instead.
 *
 * <h2>Database-specific risks</h2>
 *
 * <ul>
 *   <li>If an auto-commit write is cancelled while waiting for a synchronous standby, PostgreSQL commits it, but <b>a failover may lose the
 *       write</b>.
 *   <li>On MySQL and MariaDB, DDL, procedure calls and {@linkplain dev.braid.jdbc##mysql some auto-commit writes} are not stopped, and keep
 *       running after their task is cancelled.
 *   <li><b>A write to a MyISAM or Aria table can stop halfway inside a transaction</b>, or in a function that a query calls, because these
 *       engines cannot roll back. Run such writes in a shield.
 *   <li>An interrupt can close an H2 file database and <b>lose committed rows</b>, so {@linkplain Context#shielded() shield} each use of a
 *       connection.
 * </ul>
 *
 * <p>The package documentation has the exact rules for {@linkplain dev.braid.jdbc##how-cancellation-works cancellation},
 * {@linkplain dev.braid.jdbc##transactions transactions} and {@linkplain dev.braid.jdbc##connection-eviction connection eviction}, and
 * notes on {@linkplain dev.braid.jdbc##databases databases} and {@linkplain dev.braid.jdbc##connection-pools pools}. To reach the driver's
 * own classes, see {@link #unwrap(Connection)}.
 */
@SuppressWarnings("exports") // java.sql is optional, and code that uses this class already requires that module
public final class CancellableJdbc {

    private CancellableJdbc() {}

    /**
     * Returns a view of {@code source} whose statements are cancelled with their tasks. Wrap the pool, not the pool's underlying data
     * source.
     *
     * <p>Wrapping adds a small cost to every statement and row, even outside tasks. The cost is noticeable with an in-memory database or a
     * large result set.
     */
    public static DataSource wrap(DataSource source) {
        return JdbcProxy.wrap(Objects.requireNonNull(source, "source"));
    }

    /** Returns a view of {@code connection} whose statements are cancelled with their tasks. Only one task at a time may use the view. */
    public static Connection wrap(Connection connection) {
        return JdbcProxy.wrap(Objects.requireNonNull(connection, "connection"));
    }

    /**
     * Returns the underlying connection, or {@code connection} itself if it is not wrapped. Some methods, such as HikariCP's
     * {@code evictConnection}, need the pool's own connection object.
     *
     * <p>Wrapped objects are proxies that implement the public interfaces of the originals, so use {@link java.sql.Wrapper#unwrap} instead
     * of casting to a driver class. Calls on unwrapped objects, such as PostgreSQL's {@code COPY}, get an ordinary interrupt. So do LOB
     * streams, ref cursors and {@code ResultSetMetaData} lookups. To cast a connection to the pool's own class, such as
     * {@code HikariProxyConnection}, call this method first.
     */
    public static Connection unwrap(Connection connection) {
        return (Connection) JdbcProxy.unwrap(Objects.requireNonNull(connection, "connection"));
    }

    /**
     * Returns whether the calling code is in a task or in a scope's block. Elsewhere, no statement is cancelled, so a
     * framework may hand out unwrapped JDBC objects.
     */
    public static boolean appliesToCaller() {
        return InterruptTarget.ofCaller() != null;
    }

    /**
     * Calls {@code function}, and repeatedly cancels {@code statement} if the {@linkplain Context#current() current context} is cancelled
     * during the call. Use this method in code that Braid does not interrupt, such as a request thread. This method does not defer
     * interrupts or protect the transaction, so roll back if the call throws.
     *
     * <p>This method waits for a cancel request in flight, which could otherwise hit the next statement. If the requests fail or hang for
     * one second, Braid tries to abort the connection. The driver decides when the statement then returns. If a request gets no answer,
     * PostgreSQL's driver waits for its {@code cancelSignalTimeout}, 10 seconds by default.
     *
     * <p>On MySQL and MariaDB, this method first asks the session for its {@linkplain dev.braid.jdbc##mysql identity}, once per physical
     * connection, which resets {@code ROW_COUNT()} and {@code FOUND_ROWS()}. This method sees only the SQL that the server is running at
     * that moment, so it may stop a script, or a procedure during a query. It leaves an auto-commit write to finish where the wrapper
     * would, and also if the database user can see any stored procedure, because the write may be one of its steps. With a multi-host URL,
     * MySQL Connector/J can neither cancel nor abort, so the statement runs to completion.
     *
     * <p>If a cancel request has stopped PostgreSQL's wait for a synchronous standby, the function sees a successful write, but this method
     * throws the context's exception. Braid checks only the statement's last execution, so do not close the statement in the function.
     *
     * @throws dev.braid.DeadlineExceededException if the deadline had passed before the call
     * @throws dev.braid.CancelledException if the context was cancelled for another reason before the call
     * @throws IllegalArgumentException if the database is DuckDB, where a cancel request can stop the BEGIN or COMMIT that the driver adds,
     *     so that later transactions cannot roll back. Use a wrapped connection and {@link Context#callInterruptibly} instead
     * @throws X if {@code function} throws it, including the driver's exception for a cancelled statement
     */
    public static <S extends Statement, R extends @Nullable Object, X extends Exception> R call(
            S statement, TaskFunction<? super S, ? extends R, X> function) throws X, InterruptedException {
        Objects.requireNonNull(statement, "statement");
        Objects.requireNonNull(function, "function");
        ContextNode context = CurrentContext.publicNode();
        context.throwIfCancelled();
        R result;
        try (var canceller = new StatementCanceller(Host.ofCaller(), statement)) {
            Context.Registration registration = context.onCancel(_ -> canceller.start(), CapturedState.NONE);
            try {
                result = function.apply(statement);
            } finally {
                registration.remove(); // close() would cancel a statement that has finished
            }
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

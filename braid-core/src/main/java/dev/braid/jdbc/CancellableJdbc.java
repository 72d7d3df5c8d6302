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
 * <p>Give the transaction manager and its users the same wrapped data source. Spring finds a transaction by its data source, so code with a
 * different one may run outside the transaction. With a {@code TransactionAwareDataSourceProxy}, wrap its target.
 *
 * <h2>How cancellation works</h2>
 *
 * <p>While a task is in the driver, Braid defers its interrupt until the call returns. The task holds its permits until then. What else
 * happens depends on the call:
 *
 * <ul>
 *   <li><b>Executing a statement or batch, or fetching rows.</b> Braid sends cancel requests until the call returns. The driver's
 *       {@link SQLException} reaches the task, with the interrupt status set. If the statement has not stopped within the
 *       {@linkplain dev.braid.FanOut#withCleanUpTime cleanup time}, or one second if that is longer, Braid
 *       {@linkplain Connection#abort aborts} the connection, logs a warning, and interrupts the task within another second.
 *   <li><b>Committing, rolling back, or making another connection call.</b> Braid lets the call finish. It interrupts the task only if the
 *       call outlasts both the cleanup time and the {@linkplain dev.braid.FanOut#withGrace grace period}.
 *   <li><b>Waiting for a pooled connection.</b> Braid interrupts the wait, even behind a lazy proxy. If the pool is validating a
 *       connection, Braid first allows 250 ms for that to finish, and returns the connection to the pool.
 * </ul>
 *
 * <p>A statement is cancelled only if Braid would have interrupted its thread: never in a {@linkplain Context#shielded() shield} or
 * {@linkplain dev.braid.FanOut#withoutInterrupts() without interrupts}. Outside tasks, use {@link Context#callInterruptibly} or
 * {@link #call}.
 *
 * <p>A statement that finishes anyway returns its result, except as described for PostgreSQL and MariaDB below.
 *
 * <h2>Cancel requests</h2>
 *
 * <p>A cancel request stops whatever the connection is running, so concurrent tasks must not share a connection. For the same reason, a
 * statement does not return while a request is in flight. If the request hangs, Braid aborts the connection within 9 seconds. If the abort
 * also fails, the task continues with the request still in flight.
 *
 * <p>Each request needs a new, short-lived connection, so keep the pool smaller than the server's connection limit. If no request gets
 * through, or the process crashes, the statement may keep running. Set a server-side timeout as a backstop: {@code statement_timeout} in
 * PostgreSQL, or {@code max_statement_time} in MariaDB.
 *
 * <h2>Cleanup statements</h2>
 *
 * <p>Statements and connection requests that start after the interrupt, as in a {@code finally} block, get the cleanup time before they are
 * cancelled or rejected. Use a shield for a write that must finish.
 *
 * <p>Braid cannot tell a {@code finally} block from a loop that has not noticed the interrupt, so it times each call site separately. A
 * call site's cleanup time starts when it is first used after the interrupt. Once Braid has stopped a statement, it rejects further
 * statements from the same call site. This stops the loop, and still lets a {@code finally} block run the same SQL. However, a loop of
 * transactions can keep committing for the whole cleanup time, while a statement that was stopped once, such as an after-commit listener's
 * insert, is rejected every time. So call {@link Context#throwIfCancelled} before each transaction.
 *
 * <h2>Transactions</h2>
 *
 * <p><b>A cancellation never proves that nothing was stored.</b> If it arrives during a transaction's last statement or later, either all
 * of the transaction is stored or none of it. The same holds for an auto-commit statement, except on a table that cannot roll back. In
 * auto-commit mode, a batch, script or procedure keeps whatever it has committed. Two rules protect a transaction that is cancelled
 * earlier:
 *
 * <ul>
 *   <li><b>An open transaction is not cleanup.</b> If a transaction was open when the interrupt arrived, its statements are rejected with
 *       SQLState HY008 while the interrupt status is set. To write in a {@code finally} block, roll back first or use another connection.
 *       If the pool disables auto-commit, borrowing a connection opens a transaction.
 *   <li><b>An incomplete transaction cannot commit.</b> Once one of its statements has been rejected or cancelled, the cancelled task's
 *       {@code commit()}, {@code setAutoCommit(true)} or SQL {@code COMMIT} rolls back and throws SQLState 40000. Calls that may commit
 *       implicitly, such as DDL, are rejected. Only a full rollback clears this state; a savepoint or a shield does not.
 * </ul>
 *
 * <p>Braid cannot know about statements that a task never attempts, so <b>roll back if you leave a transaction early</b>. A task that
 * clears its interrupt status or enters a shield can still complete a transaction in which no statement was stopped. The wrapper cannot
 * refuse a commit that bypasses it, such as a JTA commit.
 *
 * <h3>Committing after the interrupt</h3>
 *
 * <p>If a statement or savepoint call succeeded despite the interrupt, {@code commit()} succeeds unless the task has since cleared its
 * interrupt status. However, {@code setAutoCommit(true)} is refused, because {@code finally} blocks call it on incomplete work too. A
 * refused call rolls back, restores auto-commit and throws. So finish a cleanup transaction with {@code commit()}.
 *
 * <p>There is one exception. If the task has committed or rolled back exactly once since it disabled auto-commit,
 * {@code setAutoCommit(true)} acts like {@code commit()} for the cleanup statements that followed.
 *
 * <h3>Lending a connection to a task</h3>
 *
 * <p>If you lend a connection to a task and your own context is not cancelled, you decide whether to commit, but you must call
 * {@code commit()} explicitly. It throws SQLState 40000 only if the database has aborted the transaction, or if MariaDB may have stored
 * wrong values. SQLite aborts a transaction after a cancelled write. PostgreSQL does so after any cancelled statement, until you roll back
 * to a savepoint.
 *
 * <h2>Connection eviction</h2>
 *
 * <p>A query or DML statement that is cancelled while it runs keeps its connection. Closing the connection rolls back a transaction that
 * the task started and left open, and restores auto-commit. It evicts the connection from its pool in these cases, where the session's
 * state is unknown:
 *
 * <ul>
 *   <li>A statement that started after the interrupt failed or was rejected. It may have been meant to release a lock. A rejected query
 *       keeps its connection if it only reads tables and calls common functions such as {@code count}.
 *   <li>The cancelled statement was a procedure call, a script, DDL or a call to a session lock function such as
 *       {@code pg_advisory_unlock}. jOOQ sends some queries as scripts, for example {@code multiset} on MariaDB.
 *   <li>The cancellation skipped the release of a session lock, a MariaDB table lock or a temporary table, or left
 *       {@code foreign_key_checks} off.
 *   <li>{@code setAutoCommit(true)} was refused after the task may have taken such a lock or changed a setting. The exception may have
 *       skipped the rest of a {@code finally} block.
 *   <li>The task selected a schema, ran a statement during or after the interrupt, and did not reset the schema afterwards. That covers
 *       {@code setSchema}, {@code setCatalog}, {@code USE}, and PostgreSQL's {@code search_path}. To keep the connection, reset the schema
 *       in a {@code finally} block, outside any transaction. A connection that has only joined a transaction manager's transaction is
 *       exempt, because the eviction would fail the commit.
 *   <li>A write was cancelled in a transaction whose commit bypasses the wrapper.
 * </ul>
 *
 * <p>Other settings, such as a role, do not cause an eviction, so restore them in a {@code finally} block. Connections to an in-memory H2
 * or SQLite database are never evicted, because the data would be lost with them. They keep their session state if its cleanup is rejected.
 *
 * <h2>Leaked connections</h2>
 *
 * <p>Close connections with try-with-resources. In a {@code finally} block, a refused {@code setAutoCommit(true)} skips the {@code close()}
 * that follows it.
 *
 * <p>If a cancellation fails a call, and the task that borrowed the pooled connection finishes without closing it, Braid closes the
 * connection unless it is used within a second, and logs a warning. Outside tasks, it does so only after a refused
 * {@code setAutoCommit(true)}, or if an interruptible block borrowed the connection and was cancelled during {@code SET}, {@code USE} or
 * {@code set_config}.
 *
 * <p>A session that borrows lazily, as MyBatis's does, looks like such a leak if a task is the first to use it. Open the session in the
 * task, or call its {@code getConnection()} before you lend it.
 *
 * <h2>Databases</h2>
 *
 * <h3>PostgreSQL</h3>
 *
 * <ul>
 *   <li>If a cancel request stops an auto-commit write's wait for a synchronous standby, the statement throws SQLState 08007, although the
 *       server reports success. The write is committed and visible on the primary, but <b>a failover may lose it</b>.
 *   <li>Do not set the driver's {@code cancelSignalTimeout} below the 9 seconds that Braid allows for a cancel request.
 * </ul>
 *
 * <h3>MariaDB and MySQL</h3>
 *
 * <ul>
 *   <li><b>Do not use the wrapper behind a TCP load balancer.</b> The drivers send {@code KILL QUERY} on a new connection, which can reach
 *       another server and kill an unrelated query that has the same connection ID.
 *   <li><b>MariaDB 10.11 may answer a cancel request by evaluating subqueries as NULL</b>, and report success. So a query or {@code INSERT}
 *       with a subquery, or a procedure call, always fails once a request has been sent, and nobody can commit its writes. In auto-commit
 *       mode, such an {@code INSERT} is not cancelled at all: it is interrupted after the cleanup time, and may keep running. A procedure
 *       that commits such an {@code INSERT} itself can still store NULL, so declare the column {@code NOT NULL} or call the procedure in a
 *       shield.
 *   <li><b>An update of a MyISAM or Aria table can stop halfway</b>, because these engines cannot roll back. Run such writes in a shield.
 *   <li>MariaDB's driver may send a batch as separate statements, and each cancel request stops only one. Fast statements may still run,
 *       and a batch with hundreds of slow ones causes the connection to be aborted. Run batches in a transaction.
 *   <li>MariaDB 10.11 can take 2 seconds to cancel one of several concurrent {@code SLEEP()} calls, which exceeds the default cleanup time.
 *   <li>MySQL Connector/J cannot cancel a streamed result. The connection is aborted after the cleanup time, and the query may keep
 *       running.
 * </ul>
 *
 * <h3>Other databases</h3>
 *
 * <ul>
 *   <li>In SQLite, cancelling a statement also closes the other result sets of its connection.
 *   <li>While waiting for a lock, H2 ignores both the cancel request and the abort, so the wait is interrupted only after the cleanup time.
 *   <li>An interrupt can close an H2 file database and <b>lose committed rows</b>, so use {@link dev.braid.FanOut#withoutInterrupts()}.
 *   <li>If a procedure returns with a transaction open in auto-commit mode, the wrapper notices only with MariaDB's driver.
 * </ul>
 *
 * <h2>Connection pools</h2>
 *
 * <p>The wrapper is tested with HikariCP 7, DBCP 2, Tomcat's pool, c3p0 and Agroal. HikariCP 5 evicts a connection after MariaDB cancels a
 * statement.
 *
 * <p>Braid can tell HikariCP, DBCP, Tomcat's pool and Agroal to evict a connection. With other pools, it closes the driver's connection and
 * relies on the pool to notice, as c3p0 does. On the module path, HikariCP is treated as one of those pools unless you open
 * {@code com.zaxxer.hikari.pool} to Braid.
 *
 * <h2>Unwrapping</h2>
 *
 * <p>Wrapped objects are proxies that implement the public interfaces of the originals, so use {@link java.sql.Wrapper#unwrap} instead of
 * casting to a driver class. Calls on unwrapped objects, such as PostgreSQL's {@code COPY}, get an ordinary interrupt. So do LOB streams,
 * ref cursors and {@code ResultSetMetaData} lookups. Code that needs the pool's own connection class, such as
 * {@code HikariProxyConnection}, must call {@link #unwrap(Connection)} first.
 *
 * <p>The proxies add a small cost to every statement and row, even outside tasks. It is noticeable with an in-memory database or a large
 * result set.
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

package dev.braid.internal.jdbc;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.form.ScopeBlock;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Closes a leaked pool connection. Such a leak occurs when a cancellation causes an exception that skips {@code close()}. In the common
 * {@code finally { setAutoCommit(true); close(); }}, each refused {@code setAutoCommit} call would otherwise shrink the pool permanently.
 * Without the wrapper, HikariCP replaces such a connection when it sees the closed socket.
 *
 * <p>Only an exception in the borrower's own code can skip the borrower's {@code close()} call, so a connection that was lent to a task is
 * left alone. The connection is closed once the borrowing task has finished and the connection has been unused for one second. The delay is
 * needed because a task may also open a connection for later use.
 */
final class LeakReclaimer {

    private static final long POLL_NANOS = 50_000_000;
    private static final long IDLE_NANOS = 1_000_000_000;

    private final Connection connection;
    private final PoolQuirks pool;
    private final ConnectionBorrower borrower;
    private final @Nullable ScopeBlock borrowingBlock = (ScopeBlock) CurrentContext.block();

    /**
     * Non-null while the connection is being watched. Written under the lock, and read without the lock by every call on the connection.
     */
    private volatile @Nullable Timer timer;

    LeakReclaimer(Connection connection, PoolQuirks pool, ConnectionBorrower borrower) {
        this.connection = connection;
        this.pool = pool;
        this.borrower = borrower;
    }

    /**
     * Called when a call fails because of a cancellation. The connection is watched only if its borrower is a running task, because other
     * borrowers may handle the exception and resume using the connection at any time.
     */
    void onCutShort() {
        if (borrower.isRunningTask()) {
            onCleanupSkipped();
        }
    }

    /**
     * Called when a statement fails. Starts watching the connection if the statement was meant to change a setting and came from an
     * interrupted scope block. The reason is that a multi-tenant connection provider rarely closes the connection when selecting the tenant
     * fails. For tasks, {@link #onCutShort} covers every kind of statement.
     */
    void onFailed(SqlText sql) {
        if (borrowingBlock != null && borrowingBlock == CurrentContext.block() && borrowingBlock.isInterrupted() && sql.changesSetting()) {
            onCleanupSkipped();
        }
    }

    /** Called when an exception may skip the rest of a {@code finally} block. */
    synchronized void onCleanupSkipped() {
        if (timer == null && borrower.equals(ConnectionBorrower.ofCaller()) && pool.isPoolHandle()) {
            schedule(Host.ofCaller());
        }
    }

    void onUse() {
        if (timer != null && !borrower.isRunningTask()) {
            stopWatching();
        }
    }

    /**
     * Stops watching the connection. Blocks while this reclaimer is closing the connection, so that the caller cannot use a session that
     * already belongs to the next borrower.
     */
    synchronized void stopWatching() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private synchronized void schedule(Host host) {
        timer = borrower.isRunningTask() || (borrowingBlock != null && !borrowingBlock.hasLeft())
                ? host.schedule(POLL_NANOS, () -> poll(host))
                : host.schedule(IDLE_NANOS, () -> host.executeBlocking("braid-connection-reclaim", this::reclaim));
    }

    private synchronized void poll(Host host) {
        if (timer != null) {
            schedule(host);
        }
    }

    private synchronized void reclaim() {
        if (timer == null) {
            return;
        }
        BraidLog.log(Level.WARNING, "a JDBC connection was left open after a cancellation failed one of its calls, so Braid closes it;"
                + " close connections with try-with-resources", null);
        try {
            connection.close();
        } catch (SQLException e) {
            BraidLog.log(Level.WARNING, "a JDBC connection could not be closed", e);
        }
    }
}

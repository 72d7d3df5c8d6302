package dev.braid.internal.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Closes a pooled connection that nobody uses after a refused {@code setAutoCommit(true)}. In the common
 * {@code finally { setAutoCommit(true); close(); }}, the refusal skips the close, so each cancellation would shrink the pool for good.
 * Closing at once would fail cleanup code that handles the refusal.
 */
final class LeakReclaimer {

    private static final long IDLE_NANOS = 1_000_000_000;

    private final Connection connection;
    private final Timer timer;

    @GuardedBy("this")
    private boolean cancelled;

    LeakReclaimer(Host host, Connection connection) {
        this.connection = connection;
        timer = host.schedule(IDLE_NANOS, () -> host.executeBlocking("braid-connection-reclaim", this::reclaim));
    }

    /** Called before the connection is used again. Waits for a close in progress, so that the use cannot reach the next borrower. */
    synchronized void cancel() {
        cancelled = true;
        timer.cancel();
    }

    private synchronized void reclaim() {
        if (cancelled) {
            return;
        }
        BraidLog.log(Level.WARNING, "a JDBC connection was not closed within 1 s after setAutoCommit(true) failed, so Braid closes it;"
                + " roll back before restoring auto-commit, and close connections with try-with-resources", null);
        try {
            connection.close();
        } catch (SQLException e) {
            BraidLog.log(Level.WARNING, "a JDBC connection could not be closed", e);
        }
    }
}

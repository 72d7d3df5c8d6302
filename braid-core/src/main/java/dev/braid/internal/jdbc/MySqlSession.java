package dev.braid.internal.jdbc;

import dev.braid.internal.jdbc.KillRule.Verdict;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stops the statements of a MySQL or MariaDB connection, and never another session's statements.
 *
 * <p>A cancel request is a {@code KILL} statement with a connection ID, sent on a second connection. Behind a load balancer or a rotating
 * DNS name, that connection may reach a server where the ID belongs to someone else. So Braid does not let the driver send the request.
 * Instead, it asks each session once for its {@link Identity}. The second connection asks the same about the ID, and sends {@code KILL}
 * only if the answers are equal. Otherwise the request fails, and the {@link StatementCanceller} repeats it and finally closes the socket.
 *
 * <p>The host name, {@code server_id} and {@code server_uuid} would not do, because clones share them, and a restarted server keeps them
 * but reuses connection IDs. A named lock would identify a session, but a program can release it by accident.
 */
final class MySqlSession {

    /**
     * Identifies a session among all servers.
     *
     * @param server the end of a UUID, which consists of the server's MAC address and a number that the server draws at every start
     * @param clientPort the port from which the server sees the session connect
     */
    private record Identity(long connectionId, String server, String clientPort) {}

    private record ProcessRow(Identity identity, @Nullable String runningSql, boolean isOwn) {}

    /**
     * The identities by {@linkplain MySqlDriver#handshake handshake}; empty if the server did not tell. Shared, because a session outlives
     * its borrowers, and {@code CancellableJdbc.call} has no other place to keep them.
     */
    private static final Map<Object, Optional<Identity>> IDENTITIES = Collections.synchronizedMap(new WeakHashMap<>());

    private final Connection connection;
    private final @Nullable MySqlDriver driver;

    /** The handshake to which {@link #identity} belongs. Accessed by the thread that is using the connection. */
    private @Nullable Object handshake;

    /** Null if the session cannot be verified. Written by the thread that is using the connection, and read by the cancelling thread. */
    private volatile @Nullable Identity identity;

    /** Whether the server was asked for the identity, and did not tell. Written and read like {@link #identity}. */
    private volatile boolean isRefused;

    private MySqlSession(Connection connection, @Nullable MySqlDriver driver) {
        this.connection = connection;
        this.driver = driver;
    }

    /** Returns null if the connection is broken or belongs to another database. Must not be called while a statement is running. */
    static @Nullable MySqlSession of(Connection connection) {
        try {
            DatabaseMetaData metadata = connection.getMetaData();
            String product = metadata.getDatabaseProductName();
            if (!product.equals("MySQL") && !product.equals("MariaDB")) {
                return null;
            }
            var session = new MySqlSession(connection, MySqlDriver.of(connection, metadata.getDriverName()));
            session.isIdentified();
            return session;
        } catch (SQLException | RuntimeException broken) {
            return null;
        }
    }

    /** Looks up the identity without a round trip, and returns false if {@link #identify} has yet to ask the server. */
    boolean isIdentified() {
        try {
            Object current = driver == null ? null : driver.handshake();
            if (current != handshake) {
                Optional<Identity> known = IDENTITIES.get(current);
                identity = known == null ? null : known.orElse(null);
                isRefused = known != null && known.isEmpty();
                handshake = known == null ? null : current;
            }
            return current == handshake;
        } catch (ReflectiveOperationException otherVersion) {
            return true;
        }
    }

    /**
     * Asks the server for the session's identity, unless that has been done before.
     *
     * @throws SQLException if the connection has failed. The caller must not hide that, because the driver may have reconnected and lost a
     *     transaction.
     */
    void identify() throws SQLException {
        if (driver == null || isIdentified()) {
            return;
        }
        try {
            IDENTITIES.put(driver.handshake(), askForIdentity(driver.connectionId()));
            isIdentified();
        } catch (ReflectiveOperationException otherVersion) {
            // the session stays unverifiable
        }
    }

    private Optional<Identity> askForIdentity(long connectionId) throws SQLException {
        try {
            // A proxy such as ProxySQL announces IDs of its own, and may lend the server's session to another client at any time.
            return findProcess(connection, connectionId).filter(ProcessRow::isOwn).map(ProcessRow::identity);
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).matches("42...|0A...|HY000")) {
                return Optional.empty(); // the server does not allow or understand the query
            }
            throw e;
        }
    }

    private static Optional<ProcessRow> findProcess(Connection connection, long id) throws SQLException {
        // Only the port is taken from the host column, because the name changes to the definer's while a stored function runs.
        String sql = "SELECT RIGHT(UUID(), 17), SUBSTRING_INDEX(host, ':', -1), info, CONNECTION_ID()"
                + " FROM information_schema.processlist WHERE id = " + id + " LIMIT 1";
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            if (!row.next()) {
                return Optional.empty();
            }
            var identity = new Identity(id, row.getString(1), row.getString(2));
            return Optional.of(new ProcessRow(identity, row.getString(3), row.getLong(4) == id));
        }
    }

    /** Returns whether no cancel request will ever be sent, as opposed to the identity not having been looked up yet. */
    boolean isUnverifiable() {
        return driver == null || isRefused;
    }

    /** Sends one cancel request. Returns false if {@code rule} spares the statement instead. */
    boolean cancel(Statement statement, KillRule rule) throws ReflectiveOperationException, SQLException {
        Identity target = identity;
        if (driver == null || target == null) {
            throw new SQLException("no cancel request was sent, because this driver, pool or proxy does not reveal the session's identity");
        }
        if (driver.isCancellable(statement)) {
            try (Connection second = driver.connect(); Statement kill = second.createStatement()) {
                Verdict verdict = rule.judge(second, verify(second, target).runningSql());
                if (verdict == Verdict.SPARE) {
                    return false;
                }
                if (verdict == Verdict.KILL) {
                    driver.markCancelled(statement);
                }
                kill.execute("KILL QUERY " + target.connectionId());
            }
        }
        return true;
    }

    /** Does not block. Connector/J is not asked, because it would wait for the statement, and gets no request for a closed one anyway. */
    boolean isKnownToBeClosed(Statement statement) throws SQLException {
        return driver instanceof MySqlDriver.MariaDb && statement.isClosed();
    }

    /**
     * Closes the socket, and then the session at the server, if that can be reached and {@code rule} does not spare its statement.
     * Returns false, and does nothing, if the driver offers no safe way to close the socket.
     */
    boolean abort(KillRule rule) throws ReflectiveOperationException, SQLException, IOException {
        if (driver == null || !driver.closeSocket()) {
            return false;
        }
        Identity target = identity;
        // MariaDB's driver may have sent all the entries of a batch, and the server would still run them.
        if (target != null && driver instanceof MySqlDriver.MariaDb) {
            try (Connection second = driver.connect(); Statement kill = second.createStatement()) {
                if (rule.judge(second, verify(second, target).runningSql()) != Verdict.SPARE) {
                    kill.execute("KILL " + target.connectionId());
                }
            } catch (ReflectiveOperationException | SQLException expected) {
                // the session has ended, or is as unreachable as it was for the cancel requests
            }
        }
        return true;
    }

    private static ProcessRow verify(Connection second, Identity target) throws SQLException {
        return findProcess(second, target.connectionId())
                .filter(process -> process.identity().equals(target))
                .orElseThrow(() -> new SQLException("no cancel request was sent, because a new connection does not see the session;"
                        + " it may have reached another server"));
    }

    /** Closes the session, after which the driver's {@code abort} sends nothing. */
    void disconnect() {
        try {
            if (driver != null) {
                driver.disconnect();
            }
        } catch (ReflectiveOperationException | SQLException expected) {
            // the session is already closed
        }
    }
}

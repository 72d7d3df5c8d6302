package dev.braid.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Cancels a statement whose executions Braid does not see. */
final class UnwrappedStatement implements CancelTarget {

    private final Statement statement;
    private @Nullable Connection connection;
    private @Nullable MySqlSession mySql;
    private boolean inTransaction;

    /** Must be called before the statement runs, because some drivers would wait for it to finish. */
    UnwrappedStatement(Statement statement) {
        this.statement = statement;
        try {
            connection = statement.getConnection();
            refuseDuckDb(connection);
            mySql = MySqlSession.of(connection);
            if (mySql != null) {
                inTransaction = !connection.getAutoCommit();
                if (statement.getFetchSize() == 0 || statement.getResultSet() == null) { // otherwise the query would drain a stream
                    identify(mySql);
                }
            }
        } catch (SQLException closed) {
            // using the statement will report that
        }
    }

    /** The wrapper repairs the damage in {@link DriverQuirks}, but to do that, it must see each execution and transaction. */
    private static void refuseDuckDb(Connection connection) {
        if (isDuckDb(connection)) {
            throw new IllegalArgumentException("CancellableJdbc.call: a DuckDB statement is not allowed, because cancelling it can truncate"
                    + " its result or turn off the connection's transactions; execute it on a connection from CancellableJdbc.wrap,"
                    + " in a task or in Context.callInterruptibly");
        }
    }

    private static boolean isDuckDb(Connection connection) {
        try {
            return connection.getMetaData().getDatabaseProductName().equals("DuckDB");
        } catch (SQLException | RuntimeException broken) {
            return false;
        }
    }

    private static void identify(MySqlSession session) {
        try {
            session.identify();
        } catch (SQLException e) {
            session.disconnect(); // makes the statement fail, even if the driver has reconnected
        }
    }

    @Override
    public void cancel() throws ReflectiveOperationException, SQLException {
        if (mySql != null) {
            if (!mySql.isKnownToBeClosed(statement)) {
                mySql.cancel(statement, this::mayStop);
            }
            return;
        }
        try {
            statement.cancel();
        } catch (SQLException e) {
            // Neither an unsupported cancel() nor a closed statement is a reason to abort the connection.
            if (!(e instanceof SQLFeatureNotSupportedException) && !statement.isClosed()) {
                throw e;
            }
        }
    }

    @Override
    public boolean abort() throws Exception {
        return mySql != null ? mySql.abort(this::mayStop) : CancelTarget.super.abort();
    }

    private boolean mayStop(@Nullable String runningSql) {
        return runningSql != null && new SqlText(runningSql).isSafeToKill(inTransaction);
    }

    @Override
    public Connection connection() throws SQLException {
        return connection != null ? connection : statement.getConnection();
    }
}

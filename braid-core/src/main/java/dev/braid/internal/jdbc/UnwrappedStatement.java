package dev.braid.internal.jdbc;

import dev.braid.internal.jdbc.KillRule.Verdict;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Cancels a statement whose executions Braid does not see. */
final class UnwrappedStatement implements CancelTarget {

    private final Statement statement;
    private final MySqlCatalog catalog = new MySqlCatalog();
    private @Nullable Connection connection;
    private @Nullable MySqlSession mySql;
    private boolean inTransaction;
    private boolean corruptsSubqueries;

    /** Must be called before the statement runs, because some drivers would wait for it to finish. */
    UnwrappedStatement(Statement statement) {
        this.statement = statement;
        try {
            connection = statement.getConnection();
            refuseDuckDb(connection);
            mySql = MySqlSession.of(connection);
            if (mySql != null) {
                inTransaction = !connection.getAutoCommit();
                corruptsSubqueries = DriverQuirks.cancellingCorruptsSubqueries(connection);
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

    /** Always returns true, because a statement that is spared may be followed by one that can be stopped. */
    @Override
    public boolean cancel() throws ReflectiveOperationException, SQLException {
        if (mySql != null) {
            if (!mySql.isKnownToBeClosed(statement)) {
                mySql.cancel(statement, this::judge);
            }
            return true;
        }
        try {
            statement.cancel();
        } catch (SQLException e) {
            // Neither an unsupported cancel() nor a closed statement is a reason to abort the connection.
            if (!(e instanceof SQLFeatureNotSupportedException) && !statement.isClosed()) {
                throw e;
            }
        }
        return true;
    }

    @Override
    public boolean abort() throws Exception {
        return mySql != null ? mySql.abort(this::judge) : CancelTarget.super.abort();
    }

    private Verdict judge(Connection second, @Nullable String runningSql) {
        SqlText sql = runningSql == null ? null : new SqlText(runningSql);
        if (sql == null || sql.mayCommit()) {
            return Verdict.SPARE;
        }
        if (inTransaction || !sql.mayWriteRows()) {
            return Verdict.KILL;
        }
        // The server shows a procedure's current statement in place of the CALL, so any write may be one step of a procedure.
        boolean isSpared = (corruptsSubqueries && sql.mayYieldSubquery())
                || catalog.mayHaveTableWithoutRollback(second)
                || catalog.mayHaveProcedure(second);
        return isSpared ? Verdict.SPARE : Verdict.KILL;
    }

    @Override
    public Connection connection() throws SQLException {
        return connection != null ? connection : statement.getConnection();
    }
}

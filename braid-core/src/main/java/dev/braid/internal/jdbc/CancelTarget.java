package dev.braid.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;

/** A statement as its {@link StatementCanceller} sees it. All methods may block. */
interface CancelTarget {

    /** Sends one cancel request, and returns when the server has received it. */
    void cancel() throws Exception;

    /** Called by the statement's own thread when cancelling is over, even after an abort, which SQLite and H2 ignore. */
    default void afterCancelling() throws SQLException {}

    /** Called by the statement's own thread before {@link #afterCancelling}, even if the abort has failed. */
    default void afterAborting() {}

    Connection connection() throws SQLException;

    /** Returns a target that uses standard JDBC only. */
    static CancelTarget of(Statement statement) {
        return new CancelTarget() {
            @Override
            public void cancel() throws SQLException {
                try {
                    statement.cancel();
                } catch (SQLException e) {
                    if (!(e instanceof SQLFeatureNotSupportedException) && !statement.isClosed()) { // neither is a reason to abort
                        throw e;
                    }
                }
            }

            @Override
            public Connection connection() throws SQLException {
                return statement.getConnection();
            }
        };
    }
}

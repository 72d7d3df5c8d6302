package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;

/** Restores the query timeout of a statement when closed. */
@FunctionalInterface
interface QueryTimeout extends AutoCloseable {

    /** Sets the query timeout to the context's remaining time, unless the statement already has a shorter timeout. */
    static QueryTimeout set(Context context, Statement statement) throws SQLException {
        Optional<Duration> left = context.remaining();
        if (left.isEmpty()) {
            return () -> {};
        }
        int seconds = seconds(left.get());
        try {
            int previous = statement.getQueryTimeout();
            if ((previous != 0 && previous <= seconds) || isMySql(statement)) {
                return () -> {};
            }
            statement.setQueryTimeout(seconds);
            return () -> {
                if (!statement.isClosed()) {
                    statement.setQueryTimeout(previous);
                }
            };
        } catch (SQLFeatureNotSupportedException e) {
            return () -> {}; // the driver has no query timeouts, but cancellation still stops the statement
        }
    }

    /** There, a timeout can stop a write halfway, and the driver may enforce it with a {@code KILL} that reaches another session. */
    private static boolean isMySql(Statement statement) throws SQLException {
        String product = statement.getConnection().getMetaData().getDatabaseProductName();
        return product.equals("MySQL") || product.equals("MariaDB");
    }

    /**
     * Converts {@code left} to whole seconds, rounding up so that the context's deadline passes first. Never returns zero, which would mean
     * no timeout.
     */
    static int seconds(Duration left) {
        long rounded = left.getSeconds() + (left.getNano() > 0 ? 1 : 0);
        return Math.clamp(rounded, 1, Integer.MAX_VALUE);
    }

    @Override
    void close() throws SQLException;
}

package dev.braid.databases;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import org.duckdb.DuckDBConnection;

/** Gives tests access to a moment inside DuckDB's driver that lasts only microseconds. */
final class DuckDbInternals {

    private DuckDbInternals() {}

    /**
     * Runs {@code action} whenever the driver starts one of the unprepared {@code statements}, even if the driver sends it by itself. The
     * database has then accepted the statement, so a cancel request from the action stops it. This requires {@code threads=1}, because a
     * background thread could otherwise execute the statement first.
     */
    static void onStarting(Connection connection, List<String> statements, Runnable action)
            throws ReflectiveOperationException, SQLException {
        DuckDBConnection driver = connection.unwrap(DuckDBConnection.class);
        field(driver, "preparedStatements").set(driver, new LinkedHashSet<Object>() {
            private static final long serialVersionUID = 1;

            @Override
            public boolean add(Object statement) {
                try {
                    if (field(statement, "query").get(statement) instanceof String sql && statements.contains(sql)) {
                        action.run();
                    }
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError("this version of DuckDB's driver has different internals", e);
                }
                return super.add(statement);
            }
        });
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}

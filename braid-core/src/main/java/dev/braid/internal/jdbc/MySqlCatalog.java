package dev.braid.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks a MySQL or MariaDB server what an auto-commit write may involve. The SQL does not tell, because a view, trigger or function can
 * reach any table. The answers are kept only for one execution, because the schema can change at any time.
 */
final class MySqlCatalog {

    private static final String NOT_IN_SYSTEM_SCHEMAS = " NOT IN ('mysql', 'information_schema', 'performance_schema', 'sys')";

    private static final String TABLE_WITHOUT_ROLLBACK = "SELECT 1 FROM information_schema.tables"
            + " WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema" + NOT_IN_SYSTEM_SCHEMAS
            + " AND COALESCE(engine, '') NOT IN (SELECT engine FROM information_schema.engines WHERE transactions = 'YES') LIMIT 1";

    private static final String PROCEDURE = "SELECT 1 FROM information_schema.routines"
            + " WHERE routine_type <> 'FUNCTION' AND routine_schema" + NOT_IN_SYSTEM_SCHEMAS + " LIMIT 1";

    private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

    /** Returns whether the user sees a table that cannot roll back, such as a MyISAM table, or the lookup fails. */
    boolean mayHaveTableWithoutRollback(Connection connection) {
        return mayFind(connection, TABLE_WITHOUT_ROLLBACK);
    }

    /** Returns whether the user sees a stored procedure, or the lookup fails. */
    boolean mayHaveProcedure(Connection connection) {
        return mayFind(connection, PROCEDURE);
    }

    private boolean mayFind(Connection connection, String query) {
        Boolean found = answers.get(query); // computeIfAbsent would make an abort wait for a cancel request that hangs
        if (found == null) {
            try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
                found = rows.next();
            } catch (SQLException unknown) {
                found = true;
            }
            answers.put(query, found);
        }
        return found;
    }
}

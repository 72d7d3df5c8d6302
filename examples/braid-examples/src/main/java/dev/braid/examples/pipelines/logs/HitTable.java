package dev.braid.examples.pipelines.logs;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.List;

/** A database connection for the {@code hit} table. This class is not thread-safe. */
final class HitTable implements HitStore, AutoCloseable {

    private final Connection connection;

    private HitTable(Connection connection) {
        this.connection = connection;
    }

    static HitTable open(String url) throws SQLException {
        HitTable table = new HitTable(DriverManager.getConnection(url));
        try (Statement statement = table.connection.createStatement()) {
            table.connection.setAutoCommit(false);
            statement.execute("SET WRITE_DELAY 0"); // with delayed writes, SIGKILL can corrupt an H2 file
            statement.execute("""
                    CREATE TABLE IF NOT EXISTS hit (
                        file VARCHAR, line BIGINT, time TIMESTAMP WITH TIME ZONE, host VARCHAR, path VARCHAR,
                        status INT CHECK (status BETWEEN 100 AND 599), checksum BIGINT,
                        PRIMARY KEY (file, line))""");
            return table;
        } catch (SQLException e) {
            table.close();
            throw e;
        }
    }

    @Override
    public int upsert(List<Hit> hits) throws SQLException {
        try (PreparedStatement merge = connection.prepareStatement("MERGE INTO hit KEY (file, line) VALUES (?, ?, ?, ?, ?, ?, ?)")) {
            for (Hit hit : hits) {
                merge.setString(1, hit.line().file().name());
                merge.setLong(2, hit.line().number());
                merge.setObject(3, hit.time().atOffset(ZoneOffset.UTC));
                merge.setString(4, hit.host());
                merge.setString(5, hit.path());
                merge.setInt(6, hit.status());
                merge.setLong(7, hit.line().file().checksum());
                merge.addBatch();
            }
            merge.executeBatch();
            connection.commit();
            return hits.size();
        } catch (SQLException e) {
            connection.rollback();
            throw reason(e);
        }
    }

    @Override
    public void deleteOtherVersions(List<LogFile> logs) throws SQLException {
        try (PreparedStatement delete = connection.prepareStatement("DELETE FROM hit WHERE file = ? AND checksum <> ?")) {
            for (LogFile log : logs) {
                delete.setString(1, log.name());
                delete.setLong(2, log.checksum());
                delete.executeUpdate();
                connection.commit();
            }
        }
    }

    /** Unwraps a {@link BatchUpdateException}, because only the type of the underlying exception shows whether a retry can succeed. */
    private static SQLException reason(SQLException e) {
        SQLException next = e.getNextException();
        return e instanceof BatchUpdateException && next != null ? next : e;
    }

    long count() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM hit")) {
            count.next();
            return count.getLong(1);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}

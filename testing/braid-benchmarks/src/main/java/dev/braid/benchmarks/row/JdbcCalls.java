package dev.braid.benchmarks.row;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.jdbc.CancellableJdbc;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Measures the overhead that {@link CancellableJdbc} adds to statements that are never cancelled. */
final class JdbcCalls {

    private static final String BARE_POOL = "HikariCP";
    private static final int TABLE_ROWS = 1_000;

    /** The work of one measurement: {@code count} queries, each of which returns {@code rows} rows. */
    private record Queries(String unit, int count, int rows) {}

    private JdbcCalls() {}

    static Section statements(Size size) {
        return new Section(
                "Cost per statement",
                "A HikariCP pool with and without `CancellableJdbc.wrap`. Each statement borrows a connection, prepares a primary key"
                        + " lookup, reads three columns and closes everything. In-memory H2 is the worst case, because it does no I/O."
                        + " PostgreSQL runs on the same machine. All calls come from a virtual thread.",
                compare(new Queries("statement", size.of(200_000), 1), new Queries("statement", size.of(10_000), 1)));
    }

    static Section rows(Size size) {
        return new Section(
                "Cost per row",
                "The same with 1,000 rows per query. A row is one call of `next` and three getters.",
                compare(new Queries("row", size.of(5_000), TABLE_ROWS), new Queries("row", size.of(500), TABLE_ROWS)));
    }

    private static List<Row> compare(Queries onH2, Queries onPostgresql) {
        List<Row> rows = new ArrayList<>(outsideAndInsideTasks("H2", () -> "jdbc:h2:mem:", onH2));
        if (Database.POSTGRESQL.isInstalled()) {
            rows.addAll(outsideAndInsideTasks("PostgreSQL", JdbcCalls::startPostgresql, onPostgresql));
        }
        return rows;
    }

    private static List<Row> outsideAndInsideTasks(String database, Supplier<String> url, Queries queries) {
        String id = "jdbc-" + queries.unit() + "-" + database.toLowerCase(Locale.ROOT);
        String title = "a " + queries.unit() + " on " + database;
        String unit = "ns per " + queries.unit();
        return List.of(
                new Row(id, title + ", outside tasks", unit, Turns.WITH_GARBAGE,
                        () -> candidates(url.get(), queries).stream().map(Candidate::onVirtualThread).toList()),
                new Row(id + "-task", title + ", inside a task", unit, Turns.WITH_GARBAGE,
                        () -> candidates(url.get(), queries).stream().map(JdbcCalls::inTask).toList()));
    }

    /** Starts PostgreSQL and returns its URL. The server stops when this process exits. */
    private static String startPostgresql() {
        try {
            return DatabaseServer.start(Database.POSTGRESQL).url();
        } catch (IOException | InterruptedException | SQLException e) {
            throw new IllegalStateException("could not start PostgreSQL", e);
        }
    }

    private static List<Candidate> candidates(String url, Queries queries) {
        var config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(1);
        DataSource pool = new HikariDataSource(config);
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("create table item (id int primary key, cents bigint, name varchar(20))");
            statement.execute("insert into item select x, x, 'Item ' || x from generate_series(1, " + TABLE_ROWS + ") as series(x)");
        } catch (SQLException e) {
            throw new IllegalStateException("could not create the table", e);
        }
        DataSource wrapped = CancellableJdbc.wrap(pool);
        return List.of(
                new Candidate(Braid.NAME, () -> nanosPerRow(wrapped, queries)), new Candidate(BARE_POOL, () -> nanosPerRow(pool, queries)));
    }

    private static Candidate inTask(Candidate candidate) {
        return new Candidate(candidate.name(), () -> FanOut.unlimited().call(candidate.measurement()::call));
    }

    private static double nanosPerRow(DataSource source, Queries queries) throws SQLException {
        long start = System.nanoTime();
        for (int i = 0; i < queries.count(); i++) {
            int read = read(source, queries.rows());
            if (read != queries.rows()) {
                throw new IllegalStateException("read " + read + " correct rows instead of " + queries.rows());
            }
        }
        return (double) (System.nanoTime() - start) / queries.count() / queries.rows();
    }

    private static int read(DataSource source, int lastId) throws SQLException {
        String sql = lastId == 1 ? "select id, cents, name from item where id = ?" : "select id, cents, name from item where id <= ?";
        try (Connection connection = source.getConnection(); PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, lastId);
            try (ResultSet rows = statement.executeQuery()) {
                int correct = 0;
                while (rows.next()) {
                    correct += rows.getInt(1) == rows.getLong(2) && !rows.getString(3).isEmpty() ? 1 : 0;
                }
                return correct;
            }
        }
    }
}

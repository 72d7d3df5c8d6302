package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.support.ManualHost;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.duckdb.DuckDBFunctions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

/**
 * Cancels a write with each driver, and then borrows the pool's only connection again. On a server, the write sleeps until the test cancels
 * it. In an embedded database, the write calls a function that cancels its task. Those databases are in memory, where Braid cannot fall
 * back on evicting the connection.
 */
class NextBorrowerTest {

    enum Driver { POSTGRESQL, MARIADB, MYSQL, H2, SQLITE, DUCKDB }

    enum Work { STATEMENT, BATCH, PREPARED_BATCH, SCRIPT, SCRIPT_WITH_TRANSACTION }

    enum Mode { AUTO_COMMIT, MANUAL_COMMIT }

    /** H2 can only call a public static method. */
    public static final class H2Function {

        private static final ScopedValue<Runnable> CANCEL_TASK = ScopedValue.newInstance();

        private H2Function() {}

        public static int cancelTask() {
            CANCEL_TASK.get().run();
            return 0;
        }
    }

    private final ManualHost clock = new ManualHost();

    /** Returns each driver, kind of work and mode. For DuckDB, a list names the driver's own statements to stop instead of the write. */
    static Stream<Arguments> cancellations() {
        List<Arguments> all = new ArrayList<>();
        for (Driver driver : Driver.values()) {
            for (Work work : List.of(Work.STATEMENT, Work.BATCH, Work.PREPARED_BATCH, Work.SCRIPT)) {
                all.add(arguments(driver, work, Mode.AUTO_COMMIT, List.of()));
                all.add(arguments(driver, work, Mode.MANUAL_COMMIT, List.of()));
            }
            all.add(arguments(driver, Work.SCRIPT_WITH_TRANSACTION, Mode.AUTO_COMMIT, List.of()));
        }
        for (Work work : List.of(Work.STATEMENT, Work.BATCH, Work.SCRIPT)) {
            all.add(arguments(Driver.DUCKDB, work, Mode.MANUAL_COMMIT, List.of("BEGIN TRANSACTION")));
        }
        for (Work batch : List.of(Work.BATCH, Work.PREPARED_BATCH)) {
            all.add(arguments(Driver.DUCKDB, batch, Mode.AUTO_COMMIT, List.of("BEGIN TRANSACTION")));
            all.add(arguments(Driver.DUCKDB, batch, Mode.AUTO_COMMIT, List.of("COMMIT")));
            all.add(arguments(Driver.DUCKDB, batch, Mode.AUTO_COMMIT, List.of("COMMIT", "ROLLBACK")));
        }
        return all.stream();
    }

    @ParameterizedTest(name = "{0} {1} {2} {3}")
    @MethodSource("cancellations")
    void after_a_cancelled_write_the_next_borrower_can_roll_back_and_commit(Driver driver, Work work, Mode mode, List<String> stopped)
            throws Exception {
        try (Connection monitor = DriverManager.getConnection(url(driver))) {
            var admin = new JdbcTemplate(new SingleConnectionDataSource(monitor, true));
            admin.execute("create table transfer (id bigint)");
            try (Pool.Open pool = Pool.HIKARI.open(new DriverManagerDataSource(url(driver)))) {
                DataSource source = CancellableJdbc.wrap(pool.source());
                TaskRunnable<Exception> write = () -> write(source, work, mode, stopped.isEmpty() ? cancelledValue(driver) : "1");

                Throwable thrown = switch (driver) {
                    case POSTGRESQL -> cancelOnServer(Database.POSTGRESQL, write);
                    case MARIADB, MYSQL -> cancelOnServer(Database.MARIADB, write);
                    case H2, SQLITE, DUCKDB -> cancelEmbedded(driver, source, stopped, write);
                };
                borrowAgain(source);

                assertThat(thrown).isInstanceOf(CancelledException.class);
                assertThat(admin.queryForList("select id from transfer where id < 0", Integer.class)).containsExactlyInAnyOrder(-1, -3);
            } finally {
                admin.execute("drop table transfer");
            }
        }
    }

    private static void write(DataSource source, Work work, Mode mode, String value) throws SQLException {
        String script = insert("1") + "; " + insert(value);
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(mode == Mode.AUTO_COMMIT);
            switch (work) {
                case STATEMENT -> statement.executeUpdate(insert(value));
                case BATCH -> {
                    statement.addBatch(insert("1"));
                    statement.addBatch(insert(value));
                    statement.executeBatch();
                }
                case PREPARED_BATCH -> {
                    try (PreparedStatement prepared = connection.prepareStatement(insert(value + " + ?"))) {
                        prepared.setInt(1, 0);
                        prepared.addBatch();
                        prepared.executeBatch();
                    }
                }
                case SCRIPT -> statement.executeUpdate(script);
                case SCRIPT_WITH_TRANSACTION -> statement.executeUpdate("begin; " + script + "; commit");
            }
        }
    }

    private static void borrowAgain(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(insert("-1"));
            connection.setAutoCommit(false);
            statement.execute(insert("-2"));
            connection.rollback();
            statement.execute(insert("-3"));
            connection.commit();
        }
    }

    private static String insert(String value) {
        return "insert into transfer values (" + value + ")";
    }

    private static String url(Driver driver) throws Exception {
        return switch (driver) {
            case POSTGRESQL -> serverUrl(Database.POSTGRESQL);
            case MARIADB -> serverUrl(Database.MARIADB) + "&allowMultiQueries=true";
            case MYSQL -> url(Driver.MARIADB).replace("jdbc:mariadb:", "jdbc:mysql:") + "&logger=NullLogger";
            case H2 -> "jdbc:h2:mem:next_borrower";
            case SQLITE -> "jdbc:sqlite:file:next_borrower?mode=memory&cache=shared";
            case DUCKDB -> "jdbc:duckdb::memory:next_borrower;autoinstall_known_extensions=false;threads=1";
        };
    }

    private static String serverUrl(Database database) throws Exception {
        return Servers.get(database).url() + Dialect.of(database).urlOptions();
    }

    /** Returns an SQL expression during which the task is cancelled. The ranges are long enough for a database to notice the request. */
    private static String cancelledValue(Driver driver) {
        return switch (driver) {
            case POSTGRESQL -> "(select 0 from pg_sleep(86400))";
            case MARIADB, MYSQL -> "sleep(86400)";
            case H2 -> "(select max(cancel_task()) from system_range(1, 300))";
            case SQLITE -> "(with recursive n(i) as (select 0 union all select i + 1 from n where cancel_task() = 0) select max(i) from n)";
            case DUCKDB -> "(select max(cancel_task()) from range(100000))";
        };
    }

    private static @Nullable Throwable cancelOnServer(Database database, TaskRunnable<Exception> write) throws Exception {
        String sleepers = Dialect.of(database).sleepingSessions();
        return Canceller.cancelWhen(() -> !Servers.get(database).query(sleepers).isEmpty(), () -> PATIENT.run(write));
    }

    private @Nullable Throwable cancelEmbedded(Driver driver, DataSource source, List<String> stopped, TaskRunnable<Exception> write)
            throws Exception {
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        Runnable cancelTask = () -> {
            context.cancel();
            clock.advance(Duration.ofMillis(1)); // sends the next cancel request on this thread
        };
        try (Connection connection = source.getConnection()) {
            if (stopped.isEmpty()) {
                createFunction(driver, connection, cancelTask);
            } else {
                DuckDbInternals.onStarting(connection, stopped, cancelTask);
            }
        }
        return catchThrowable(() -> context.run(() -> PATIENT.run(() -> ScopedValue.where(H2Function.CANCEL_TASK, cancelTask).call(() -> {
            write.run();
            return true;
        }))));
    }

    private static void createFunction(Driver driver, Connection connection, Runnable cancelTask) throws SQLException {
        if (driver == Driver.H2) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("create alias cancel_task for '" + H2Function.class.getName() + ".cancelTask'");
            }
        } else if (driver == Driver.SQLITE) {
            Function.create(connection.unwrap(SQLiteConnection.class), "cancel_task", new Function() {
                @Override
                protected void xFunc() throws SQLException {
                    cancelTask.run();
                    result(0);
                }
            });
        } else {
            try (var function = DuckDBFunctions.scalarFunction()) {
                function.withName("cancel_task").withReturnType(Integer.class).withVolatile().withFunction(() -> {
                    cancelTask.run();
                    return 0;
                }).register(connection);
            }
        }
    }
}

package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static dev.braid.databases.Canceller.cancelWhen;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancelledException;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.sqlite.Function;

/** Tests that when Braid cancels a statement, the resulting exception is not reported as a failure (P2), whatever the message says. */
class CancellationReportsTest {

    /**
     * Simulates a localized error message, without requiring an installed locale. The message spans several lines, as errors from triggers
     * do.
     */
    private static final String SQL = """
            do $$ begin
                begin perform pg_sleep(86400); exception when query_canceled then null; end;
                raise e'Anweisung\\nabgebrochen' using errcode = 'query_canceled';
            end $$""";

    @ParameterizedTest
    @ValueSource(strings = {"statement", "batch", "call"})
    void P2_a_cancellation_in_postgresql_is_not_reported_as_a_failure(String form) throws Exception {
        DatabaseServer server = Servers.get(Database.POSTGRESQL);
        try (Connection driver = server.connect()) {
            var spring = new JdbcTemplate(new SingleConnectionDataSource(CancellableJdbc.wrap(driver), true));

            assertThat(reportedFailures(() -> isSleeping(Database.POSTGRESQL), () -> {
                switch (form) {
                    case "statement" -> PATIENT.run(() -> spring.execute(SQL));
                    case "batch" -> PATIENT.run(() -> spring.batchUpdate(SQL, SQL));
                    default -> PATIENT.withoutInterrupts().run(() -> CancellableJdbc.call(driver.createStatement(), s -> s.execute(SQL)));
                }
            })).isEmpty();
        }
    }

    @Test
    void P2_a_localized_cancellation_error_from_mariadb_is_not_reported_as_a_failure() throws Exception {
        try (Connection connection = CancellableJdbc.wrap(Servers.get(Database.MARIADB).connect())) {
            Statement statement = connection.createStatement();
            statement.execute("set lc_messages = 'de_DE'");

            assertThat(reportedFailures(() -> isSleeping(Database.MARIADB), () -> PATIENT.run(() -> {
                statement.execute("select sum(sleep(86400)) from seq_1_to_2");
            }))).isEmpty();
        }
    }

    @Test
    void P2_a_cancellation_in_sqlite_is_not_reported_as_a_failure() throws Exception {
        var started = new AtomicBoolean();
        try (Connection driver = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            Function.create(driver, "start", new Function() {
                @Override
                protected void xFunc() throws SQLException {
                    started.set(true);
                    result(1);
                }
            });
            Statement statement = CancellableJdbc.wrap(driver).createStatement();

            assertThat(reportedFailures(started::get, () -> PATIENT.run(() -> {
                statement.execute("with n(i) as (values (0) union all select start() from n) select count(*) from n");
            }))).isEmpty();
        }
    }

    private static boolean isSleeping(Database database) throws Exception {
        return !Servers.get(database).query(Dialect.of(database).sleepingSessions()).isEmpty();
    }

    private static List<Throwable> reportedFailures(Callable<Boolean> running, TaskRunnable<Exception> caller) throws Exception {
        Throwable thrown = cancelWhen(running, caller);
        assertThat(thrown).isInstanceOf(CancelledException.class);
        return Stream.of(thrown.getSuppressed()).filter(Exception.class::isInstance).toList();
    }
}

package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Cancels tasks that update a table that cannot roll back. Halfway through, the update waits at a gate: a row that the test has locked. */
@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
class MySqlWritesTest {

    private static final String UPDATE = "update price set raised = if(id = 5, pass_price_gate(), 1)";

    private interface Write {
        void run(Statement statement) throws SQLException;
    }

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
    enum Form {
        STATEMENT(statement -> statement.executeUpdate(UPDATE)),
        PREPARED(statement -> statement.getConnection().prepareStatement(UPDATE).execute()),
        BATCH(statement -> {
            statement.addBatch(UPDATE);
            statement.executeBatch();
        }),
        SCRIPT(statement -> statement.execute("select 1; " + UPDATE)),
        PREFIXED(statement -> statement.execute("set statement sort_buffer_size = 100000 for " + UPDATE)),
        PROCEDURE(statement -> statement.execute("call raise_prices()")),
        PROCEDURE_IN_A_TRANSACTION(statement -> {
            statement.getConnection().setAutoCommit(false);
            statement.execute("call raise_prices()");
        });

        private final Write write;

        Form(Write write) {
            this.write = write;
        }
    }

    private final String driver;
    private final SteppedClock clock = new SteppedClock();
    private DatabaseServer server;
    private Connection gatekeeper;
    private DataSource unpooled;

    MySqlWritesTest(String driver) {
        this.driver = driver;
    }

    @BeforeEach
    void closeGate() throws Exception {
        server = Servers.get(Database.MARIADB);
        server.execute("create table price engine = MyISAM select seq id, 0 raised from seq_1_to_10");
        server.execute("create table price_gate select 1 one");
        server.execute("create or replace function pass_price_gate() returns int return (select one from price_gate for update)");
        server.execute("create or replace procedure raise_prices() " + UPDATE);
        gatekeeper = server.connect();
        gatekeeper.setAutoCommit(false);
        gatekeeper.createStatement().execute("select pass_price_gate()");
        String url = server.url().replace("jdbc:mariadb:", "jdbc:" + driver + ":");
        unpooled = new DriverManagerDataSource(url + "&allowMultiQueries=true&logger=NullLogger");
    }

    @AfterEach
    void dropTables() throws SQLException {
        if (gatekeeper != null) { // null if the server is not installed
            gatekeeper.close();
            server.execute("drop table price, price_gate");
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_task_stops_without_waiting_for_the_cleanup_time_and_its_write_runs_to_the_end(Form form) throws Exception {
        Throwable thrown = cancelAtGate(() -> PATIENT.run(() -> write(unpooled, form.write)));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertAllPricesRise();
    }

    @ParameterizedTest
    @EnumSource
    void the_pool_replaces_the_connection_of_a_write_that_keeps_running(Pool kind) throws Exception {
        try (Pool.Open pool = kind.open(unpooled)) {
            cancelAtGate(() -> PATIENT.run(() -> write(pool.source(), Form.STATEMENT.write)));

            assertThat(new JdbcTemplate(pool.source()).queryForObject("select 1", Integer.class)).isOne();
            assertAllPricesRise();
        }
    }

    @Test
    void a_write_that_finishes_right_after_the_cancellation_returns_its_result_and_keeps_its_connection() throws Exception {
        try (Connection connection = CancellableJdbc.wrap(unpooled.getConnection()); Statement statement = connection.createStatement()) {
            var updated = new CompletableFuture<Integer>();
            FutureTask<Boolean> _ = startAndCancelAtGate(() -> PATIENT.run(() -> updated.complete(statement.executeUpdate(UPDATE))));
            clock.advance(Duration.ofMillis(20));

            assertAllPricesRise();
            assertThat(updated.get()).isEqualTo(10);
            assertThat(connection.isValid(0)).isTrue();
        }
    }

    @Test
    void a_loop_of_auto_commit_writes_stops_after_the_write_that_was_running() throws Exception {
        try (Connection connection = CancellableJdbc.wrap(unpooled.getConnection()); Statement statement = connection.createStatement()) {
            FutureTask<Boolean> call = startAndCancelAtGate(() -> PATIENT.run(() -> {
                for (String sql : List.of(UPDATE, "update price set raised = 2")) {
                    statement.executeUpdate(sql);
                }
            }));

            gatekeeper.rollback();
            await(call::isDone);

            assertAllPricesRise();
        }
    }

    @Test
    void CancellableJdbc_call_lets_an_auto_commit_write_finish() throws Exception {
        try (Connection connection = unpooled.getConnection(); Statement statement = connection.createStatement()) {
            FutureTask<Boolean> call = startAndCancelAtGate(() -> CancellableJdbc.call(statement, s -> s.executeUpdate(UPDATE)));
            await(() -> {
                clock.step();
                return clock.nanoTime() > Duration.ofMillis(50).toNanos() || call.isDone();
            });

            assertAllPricesRise();
            assertThat(call.get()).isTrue();
        }
    }

    @Test
    void identifying_the_session_does_not_change_what_a_task_learns_about_the_previous_statement() throws Exception {
        try (Connection connection = CancellableJdbc.wrap(unpooled.getConnection()); Statement statement = connection.createStatement()) {
            statement.execute("update price set raised = 1 where id <= 3");
            assertThat(PATIENT.call(() -> rowCount(statement))).isEqualTo(3);

            assertThat(PATIENT.call(() -> {
                statement.execute("update price set raised = 2 where id <= 4");
                return rowCount(statement);
            })).isEqualTo(4);
        }
    }

    private static int rowCount(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("select row_count()")) {
            row.next();
            return row.getInt(1);
        }
    }

    private static void write(DataSource source, Write write) throws SQLException {
        try (Connection connection = CancellableJdbc.wrap(source).getConnection(); Statement statement = connection.createStatement()) {
            write.run(statement);
        }
    }

    private @Nullable Throwable cancelAtGate(TaskRunnable<Exception> call) throws Exception {
        return Canceller.cancelWhen(clock, this::isAtGate, call);
    }

    private FutureTask<Boolean> startAndCancelAtGate(TaskRunnable<Exception> caller) throws Exception {
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        var call = new FutureTask<>(() -> {
            context.run(caller);
            return true;
        });
        Thread.startVirtualThread(call);
        await(this::isAtGate);
        context.cancel();
        return call;
    }

    private boolean isAtGate() throws SQLException {
        return !server.query("select variable_value from information_schema.global_status"
                + " where variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS' and variable_value > 0").isEmpty();
    }

    private void assertAllPricesRise() throws SQLException {
        gatekeeper.rollback();
        assertThat(server.query("select sum(raised) from price")).containsExactly("10"); // waits for the update's table lock
    }
}

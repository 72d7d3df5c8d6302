package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.support.ManualHost;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.apache.commons.dbcp2.DelegatingConnection;
import org.apache.commons.dbcp2.DelegatingStatement;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a DuckDB transaction that has written a row, and then lends its connection to a task that is cancelled. */
class DuckDbTest {

    private static final String URL = "jdbc:duckdb:;autoinstall_known_extensions=false;jdbc_stream_results=true";

    private final ManualHost clock = new ManualHost();
    private final List<Integer> rowCounts = new ArrayList<>();

    private DuckDBConnection monitor;
    private Connection driver;

    @BeforeEach
    void writeRow() throws SQLException {
        monitor = (DuckDBConnection) DriverManager.getConnection(URL);
        monitor.createStatement().execute("create table orders (id int); create sequence progress");
        driver = monitor.duplicate();
        driver.setAutoCommit(false);
        driver.createStatement().execute("insert into orders values (1)");
    }

    @AfterEach
    void closeDatabase() throws SQLException {
        driver.close();
        monitor.close();
    }

    @Test
    void the_commit_throws_if_a_cancelled_query_has_aborted_the_transaction() throws Exception {
        Connection connection = CancellableJdbc.wrap(driver);

        Throwable thrown = Canceller.cancelWhen(
                () -> countRows(monitor, "from duckdb_sequences() where last_value > 1") == 1,
                () -> Canceller.PATIENT.run(() -> countRows(connection, "select max(nextval('progress')) from range(1000000000000)")));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class).extracting("SQLState").isEqualTo("40000");
        assertThat(countRows(connection, "from orders")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select * from range(10000000)", "from range(10000000)"})
    void a_late_cancel_request_neither_truncates_a_streamed_result_nor_loses_the_write_silently(String query) throws Exception {
        Connection connection = cancelAsExecutionFinishes(query);

        boolean committed = catchThrowable(connection::commit) == null;

        assertThat(countRows(monitor, "from orders")).isEqualTo(committed ? 1 : 0);
        assertThat(rowCounts).isEmpty();
    }

    @Test
    void CancellableJdbc_call_refuses_a_statement_before_it_runs() throws Exception {
        for (Connection connection : List.of(driver, CancellableJdbc.wrap(driver))) {
            try (Statement statement = connection.createStatement()) {
                assertThatThrownBy(() -> CancellableJdbc.call(statement, s -> s.execute("insert into orders values (2)")))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContainingAll("DuckDB", "Context.callInterruptibly");
            }
        }

        assertThat(countRows(driver, "from orders")).isEqualTo(1);
    }

    @Test
    void a_write_that_finishes_despite_a_cancel_request_returns_its_rows_and_can_be_committed() throws Exception {
        cancelAsExecutionFinishes("insert into orders values (2), (3) returning id").commit();

        assertThat(rowCounts).containsExactly(2);
        assertThat(countRows(monitor, "from orders")).isEqualTo(3);
    }

    @Test
    void later_writes_can_be_rolled_back_if_a_cancel_request_has_stopped_the_implicit_begin() throws Exception {
        driver.createStatement().execute("rollback"); // as after a cancelled BEGIN, only the driver believes that a transaction is open
        Connection connection = cancelAsExecutionFinishes("select 1");

        connection.createStatement().execute("insert into orders values (2)");
        connection.rollback();

        assertThat(countRows(monitor, "from orders")).isZero();
    }

    @Test
    void a_cancelled_batch_does_not_roll_back_a_transaction_that_was_started_in_sql() throws Exception {
        driver.rollback();
        driver.setAutoCommit(true);
        Connection connection = CancellableJdbc.wrap(driver);
        connection.createStatement().execute("begin");
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        DuckDbInternals.onStarting(driver, List.of("BEGIN TRANSACTION"), () -> {
            context.cancel();
            clock.advance(Duration.ZERO);
        });
        Statement batch = connection.createStatement();
        batch.addBatch("insert into orders values (2)");

        assertThatThrownBy(() -> context.run(() -> Canceller.PATIENT.run(batch::executeBatch))).isInstanceOf(CancelledException.class);

        // After a rollback, this insert would be auto-committed without the rest of its transaction.
        assertThatThrownBy(() -> connection.createStatement().execute("insert into orders values (3)")).hasMessageContaining("aborted");
        connection.createStatement().execute("rollback");
        assertThat(countRows(monitor, "from orders")).isZero();
    }

    /** Counts the rows of {@code sql} in a task, whose cancel request arrives just before the driver returns the result. */
    private Connection cancelAsExecutionFinishes(String sql) throws InterruptedException {
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        Connection connection = CancellableJdbc.wrap(new DelegatingConnection<>(driver) {
            @Override
            public Statement createStatement() throws SQLException {
                return new DelegatingStatement(this, driver.createStatement()) {
                    @Override
                    public ResultSet executeQuery(String query) throws SQLException {
                        Lock executing = executionLock(getDelegate());
                        executing.lock();
                        try {
                            ResultSet rows = super.executeQuery(query);
                            context.cancel();
                            clock.advance(Duration.ZERO);
                            return rows;
                        } finally {
                            executing.unlock();
                        }
                    }
                };
            }
        });
        assertThatThrownBy(() -> context.run(() -> Canceller.PATIENT.run(() -> rowCounts.add(countRows(connection, sql)))))
                .isInstanceOf(CancelledException.class);
        return connection;
    }

    /** Returns the lock that the driver holds during an execution. The driver ignores cancel requests at other times. */
    private static Lock executionLock(Statement statement) {
        try {
            Field field = statement.getClass().getDeclaredField("stmtRefLock");
            field.setAccessible(true);
            return (Lock) field.get(statement);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of DuckDB's driver has different internals", e);
        }
    }

    private static int countRows(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
            int count = 0;
            while (rows.next()) {
                count++;
            }
            return count;
        }
    }
}

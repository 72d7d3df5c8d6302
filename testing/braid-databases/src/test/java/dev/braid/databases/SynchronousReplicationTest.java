package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.jdbc.CancellableJdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Tests cancellation while a commit waits for a synchronous standby that never connects. If a cancel request arrives during that wait,
 * PostgreSQL reports success with only a warning.
 */
class SynchronousReplicationTest {

    private static final String INSERT = "insert into payment (cents) values (1)";

    private static DatabaseServer server;

    private Connection driver;
    private Statement statement;

    @BeforeAll
    static void startServer() throws Exception {
        assumeTrue(Database.POSTGRESQL.isInstalled(), Database.POSTGRESQL::missingMessage);
        server = DatabaseServer.start(Database.POSTGRESQL);
        server.execute("create table payment (id serial primary key, cents int); " + INSERT);
        server.execute("create procedure pay() language plpgsql as 'begin " + INSERT + "; commit; end'");
        server.execute("alter system set synchronous_standby_names = 'unreachable'");
        server.execute("select pg_reload_conf()");
        await(() -> server.query("show synchronous_standby_names").contains("unreachable"));
        server.connect().close(); // once this returns, the server has signaled all its processes to reload the configuration
        server.execute("checkpoint"); // the checkpointer applies the setting
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void connect() throws SQLException {
        driver = server.connect();
        statement = CancellableJdbc.wrap(driver).createStatement();
    }

    @AfterEach
    void disconnect() throws SQLException {
        driver.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        INSERT, INSERT + " returning id", "with paid as (" + INSERT + " returning id) select id from paid", "call pay()",
        "begin; " + INSERT + "; commit"
    })
    void an_unreplicated_write_throws_and_leaves_the_connection_valid(String sql) throws Exception {
        assertUnacknowledged(() -> statement.execute(sql));

        assertThat(driver.isValid(0)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void an_unreplicated_write_throws_on_every_pool(Pool kind) throws Exception {
        try (Pool.Open pool = kind.open(new DriverManagerDataSource(server.url()));
                Connection connection = CancellableJdbc.wrap(pool.source()).getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            assertUnacknowledged(insert::executeUpdate);
        }
    }

    @Test
    void an_unreplicated_write_is_not_retried() throws Exception {
        assertNotRetried(Duration.ZERO, () -> statement.execute(INSERT)); // the clock stands still, so only one cancel request is sent
    }

    @Test
    void a_commit_that_is_interrupted_after_the_grace_period_is_not_retried() throws Exception {
        assertNotRetried(Duration.ofSeconds(1), () -> {
            statement.getConnection().setAutoCommit(false);
            statement.execute(INSERT);
            statement.getConnection().commit();
        });
    }

    private static void assertNotRetried(Duration step, TaskRunnable<SQLException> write) throws Exception {
        var clock = new SteppedClock();
        var attempts = new AtomicInteger();
        FanOut policy = FanOut.limit(1).withTaskTimeout(Duration.ofHours(1)).withRetry(Retry.times(1));
        Context context = clock.call(() -> Context.current().withCancel());
        var call = new FutureTask<@Nullable Throwable>(() -> catchThrowable(() -> context.run(() -> policy.run(() -> {
            if (attempts.incrementAndGet() == 1) {
                write.run();
            }
        }))));
        Thread.startVirtualThread(call);
        await(() -> isWaitingFor("SyncRep"));
        clock.advance(Duration.ofHours(1));
        await(() -> {
            clock.advance(step);
            return call.isDone();
        });
        server.execute("select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'");
        await(() -> !isWaitingFor("SyncRep"));

        assertThat(call.get()).isInstanceOf(TaskTimeoutException.class);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void an_unreplicated_batch_throws() throws Exception {
        statement.addBatch(INSERT);
        statement.addBatch(INSERT);

        assertUnacknowledged(statement::executeBatch);
    }

    @Test
    void an_unreplicated_write_throws_although_the_session_suppresses_warnings() throws Exception {
        statement.execute("set client_min_messages = error");

        assertUnacknowledged(() -> statement.execute(INSERT));
    }

    @Test
    void an_unreplicated_row_update_throws_although_the_driver_drops_the_warning() throws Exception {
        ResultSet rows = statement.getConnection()
                .createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)
                .executeQuery("select id, cents from payment where id = 1");
        rows.next();
        rows.updateInt("cents", 2);

        assertUnacknowledged(rows::updateRow);
    }

    @Test
    void CancellableJdbc_call_throws_instead_of_returning_the_result_of_an_unreplicated_write() throws Exception {
        Throwable thrown = cancelDuringReplication(() -> CancellableJdbc.call(driver.createStatement(), s -> s.executeUpdate(INSERT)));

        assertThat(thrown).isInstanceOfAny(CancelledException.class, SQLException.class);
    }

    @Test
    void a_statement_that_finishes_without_waiting_for_the_standby_still_returns() throws Exception {
        var thrown = new AtomicReference<@Nullable Throwable>(new AssertionError("the task did not run"));
        var clock = new SteppedClock();
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        server.execute("select pg_advisory_lock(1)");
        try (var relay = new Relay(server.port());
                Connection connection = CancellableJdbc.wrap(DriverManager.getConnection(server.urlThrough(relay.port())))) {
            relay.holdNewConnections();
            String sql = "do $$ begin perform pg_advisory_xact_lock(1); raise warning 'unrelated'; end $$";
            Thread caller = Thread.startVirtualThread(() -> {
                Throwable _ = catchThrowable(() -> context.run(() -> PATIENT.run(() -> {
                    thrown.set(catchThrowable(() -> connection.createStatement().execute(sql)));
                })));
            });
            await(() -> isWaitingFor("advisory"));
            context.cancel();
            await(() -> {
                clock.step();
                return relay.isHoldingData();
            });

            server.execute("select pg_advisory_unlock(1)");
            await(() -> server.runningQueries().isEmpty());
            relay.release();
            caller.join();
        }

        assertThat(thrown.get()).isNull();
    }

    private static void assertUnacknowledged(TaskRunnable<SQLException> write) throws Exception {
        var thrown = new AtomicReference<@Nullable Throwable>();

        cancelDuringReplication(() -> PATIENT.run(() -> thrown.set(catchThrowable(write::run))));

        // Also accept 57014 (query cancelled), because a repeated cancel request may make the statement fail after the commit.
        assertThat(thrown.get()).isInstanceOfSatisfying(SQLException.class, e -> assertThat(e.getSQLState()).isIn("08007", "57014"));
    }

    private static @Nullable Throwable cancelDuringReplication(TaskRunnable<Exception> caller) throws Exception {
        return Canceller.cancelWhen(() -> isWaitingFor("SyncRep"), caller);
    }

    private static boolean isWaitingFor(String event) throws SQLException {
        return server.query("select wait_event from pg_stat_activity").contains(event);
    }
}

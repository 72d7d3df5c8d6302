package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Times out an auto-commit debit of 10 from an InnoDB account of 100, while the debit waits for a row that the test has locked. */
@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
class MySqlRetriedWritesTest {

    private static final String DEBIT = "update account set cents = cents - 10 where id = 1";
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final Retry TWICE = Retry.times(2);
    private static final FanOut RETRYING = PATIENT.withTaskTimeout(TIMEOUT).withRetry(TWICE);

    private interface Nesting {
        void run(TaskRunnable<Exception> write) throws Exception;
    }

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
    enum Placement {
        SAME_POLICY(RETRYING::run),
        HEDGED(RETRYING.withHedge(Duration.ofDays(9))::run),
        WRITE_IN_A_NESTED_CALL(write -> RETRYING.run(() -> PATIENT.run(write))),
        RETRY_AROUND_A_TASK_TIMEOUT(write -> PATIENT.withRetry(TWICE).run(() -> PATIENT.withTaskTimeout(TIMEOUT).run(write))),
        RETRY_AROUND_A_DEADLINE(write -> PATIENT.withRetry(TWICE).run(() -> PATIENT.withTimeout(TIMEOUT).run(write))),
        RETRY_AROUND_AN_OUTER_DEADLINE(write -> PATIENT.withRetry(TWICE)
                .run(() -> PATIENT.withTimeout(TIMEOUT).run(() -> PATIENT.run(write)))),
        RETRY_AROUND_A_CONTEXT(write -> PATIENT.withRetry(TWICE)
                .run(() -> Context.current().withTimeout(TIMEOUT).run(() -> PATIENT.run(write))));

        private final Nesting nesting;

        Placement(Nesting nesting) {
            this.nesting = nesting;
        }
    }

    private final String driver;
    private final SteppedClock clock = new SteppedClock();
    private final AtomicInteger attempts = new AtomicInteger();
    private DatabaseServer server;
    private Connection report;
    private DataSource source;

    MySqlRetriedWritesTest(String driver) {
        this.driver = driver;
    }

    @BeforeEach
    void lockAccount() throws Exception {
        server = Servers.get(Database.MARIADB);
        server.execute("create database bank");
        server.execute("create user teller identified by 'secret'");
        server.execute("grant all on bank.* to teller");
        server.execute("create table bank.account (id int primary key, cents int) engine = InnoDB");
        server.execute("insert into bank.account values (1, 100), (2, 100)");
        report = server.connect();
        report.setAutoCommit(false);
        report.createStatement().execute("select cents from bank.account where id = 1 for update");
        connectThrough(server.port());
    }

    private void connectThrough(int port) {
        source = new DriverManagerDataSource(
                "jdbc:" + driver + "://127.0.0.1:" + port + "/bank?allowMultiQueries=true&logger=NullLogger", "teller", "secret");
    }

    @AfterEach
    void dropBank() throws SQLException {
        if (report != null) { // null if the server is not installed
            report.close();
            server.execute("drop database bank");
            server.execute("drop table if exists unrelated");
            server.execute("drop user teller");
        }
    }

    @ParameterizedTest
    @EnumSource
    void each_attempt_is_stopped_at_the_server_and_retried(Placement placement) throws Exception {
        Throwable thrown = timeOut(() -> placement.nesting.run(() -> execute(DEBIT)));

        assertThat(thrown).isInstanceOfAny(TaskTimeoutException.class, DeadlineExceededException.class);
        assertThat(attempts).hasValue(3);
        assertThat(waitingWrites()).isZero();
        assertBalance(100);
    }

    @ParameterizedTest
    @EnumSource
    void a_write_that_is_left_running_is_not_retried(Placement placement) throws Exception {
        server.execute("create table bank.log (id int) engine = MyISAM");

        assertLeftRunning(timeOut(() -> placement.nesting.run(() -> execute(DEBIT))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine = Aria", "engine = MEMORY", "engine = MyISAM with system versioning"})
    void any_table_that_cannot_roll_back_spares_the_write(String options) throws Exception {
        server.execute("create table bank.log (id int) " + options);

        assertLeftRunning(timeOut(() -> RETRYING.run(() -> execute(DEBIT))));
    }

    @Test
    void views_and_other_users_tables_do_not_spare_the_write() throws Exception {
        server.execute("create table unrelated (id int) engine = MyISAM");
        server.execute("create view bank.balances as select cents from bank.account");

        timeOut(() -> RETRYING.run(() -> execute(DEBIT)));

        assertBalance(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "call debit()",
        "set statement sort_buffer_size = 100000 for " + DEBIT,
        "insert into account values ((select 1), 0) on duplicate key update cents = cents - 10"})
    void a_statement_that_is_never_killed_is_not_retried(String sql) throws Exception {
        server.execute("create procedure bank.debit() " + DEBIT);

        assertLeftRunning(timeOut(() -> RETRYING.run(() -> execute(sql))));
    }

    @Test
    void a_write_keeps_running_if_the_lookup_fails() throws Exception {
        server.execute("set global init_connect = 'set max_join_size = 1'"); // the lookup has a subquery, which the server then refuses
        try {
            assertLeftRunning(timeOut(() -> RETRYING.run(() -> execute(DEBIT))));
        } finally {
            server.execute("set global init_connect = ''");
        }
    }

    @Test
    void a_write_is_not_retried_if_no_cancel_request_gets_through() throws Exception {
        try (var relay = new Relay(server.port())) {
            connectThrough(relay.port());

            assertLeftRunning(timeOut(() -> FanOut.limit(1).withTaskTimeout(TIMEOUT).withRetry(TWICE).run(() -> use(statement -> {
                relay.refuseNewConnections();
                statement.execute(DEBIT);
            }))));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_batch_or_script_is_stopped_but_not_retried_because_its_first_part_is_stored(boolean isBatch) throws Exception {
        String credit = "update account set cents = cents + 10 where id = 2";

        timeOut(() -> RETRYING.run(() -> use(statement -> {
            if (isBatch) {
                statement.addBatch(credit);
                statement.addBatch(DEBIT);
                statement.executeBatch();
            } else {
                statement.execute(credit + "; " + DEBIT);
            }
        })));

        assertBalance(100);
        assertThat(server.query("select cents from bank.account where id = 2")).containsExactly("110");
    }

    @Test
    void a_write_that_commits_just_before_its_cancel_request_arrives_is_not_reported_as_failed() throws Exception {
        try (var relay = new Relay(server.port())) {
            connectThrough(relay.port());
            FutureTask<@Nullable Throwable> call = start(() -> RETRYING.run(() -> use(statement -> {
                relay.holdNewConnections();
                statement.execute(DEBIT);
            })));
            await(() -> waitingWrites() == 1);
            clock.advance(TIMEOUT);
            await(() -> {
                clock.step();
                return relay.isHoldingData();
            });
            assertBalance(90);
            relay.release();

            assertThat(call.get()).isNull();
            assertThat(attempts).hasValue(1);
        }
    }

    @Test
    void a_stopped_write_keeps_its_connection() throws Exception {
        try (Connection connection = CancellableJdbc.wrap(source.getConnection()); Statement statement = connection.createStatement()) {
            Throwable thrown = Canceller.cancelWhen(() -> waitingWrites() == 1, () -> PATIENT.run(() -> statement.execute(DEBIT)));

            assertThat(thrown).isInstanceOf(CancelledException.class).hasNoSuppressedExceptions();
            assertThat(statement.executeUpdate("update account set cents = 0 where id = 2")).isOne();
            assertBalance(100);
        }
    }

    @Test
    void an_enclosing_task_is_still_retried_after_an_unrelated_failure() throws Exception {
        server.execute("create table bank.log (id int) engine = MyISAM");
        var rounds = new AtomicInteger();

        Throwable thrown = timeOut(() -> PATIENT.withRetry(TWICE).run(() -> {
            if (rounds.incrementAndGet() == 1) {
                assertThat(RETRYING.outcomes(List.of(DEBIT), this::execute)).singleElement().isInstanceOf(Outcome.Failure.class);
                throw new IOException("unrelated");
            }
        }));

        assertThat(thrown).isNull();
        assertThat(rounds).hasValue(2);
        assertBalance(90);
    }

    @Test
    void a_caller_can_catch_the_timeout_and_repeat_an_idempotent_procedure() throws Exception {
        server.execute("create procedure bank.reset() update account set cents = 0 where id = 1");

        Throwable thrown = timeOut(earlier -> earlier, () -> PATIENT.withRetry(TWICE).run(() -> {
            try {
                PATIENT.withTaskTimeout(TIMEOUT).run(() -> execute("call reset()"));
            } catch (TaskTimeoutException e) {
                throw new SQLTimeoutException(e.getMessage());
            }
        }));

        assertThat(thrown).isInstanceOf(SQLTimeoutException.class);
        assertThat(attempts).hasValue(3);
        assertBalance(0);
    }

    @Test
    void CancellableJdbc_call_stops_the_write() throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            Throwable thrown =
                    Canceller.cancelWhen(() -> waitingWrites() == 1, () -> CancellableJdbc.call(statement, s -> s.execute(DEBIT)));

            assertThat(thrown).isInstanceOf(SQLException.class);
            assertBalance(100);
        }
    }

    @Test
    void CancellableJdbc_call_does_not_stop_a_procedure_at_one_of_its_writes() throws Exception {
        server.execute("create procedure bank.debit() " + DEBIT);
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            FutureTask<@Nullable Throwable> call = start(() ->
                    Context.current().withTimeout(TIMEOUT).run(() -> CancellableJdbc.call(statement, s -> s.execute("call debit()"))));
            await(() -> waitingWrites() == 1);
            clock.advance(TIMEOUT);
            await(() -> {
                clock.step();
                return clock.nanoTime() > TIMEOUT.plusMillis(50).toNanos() || call.isDone();
            });

            assertBalance(90);
            assertThat(call.get()).isNull();
        }
    }

    private boolean execute(String sql) throws Exception {
        use(statement -> statement.execute(sql));
        return true;
    }

    private void use(TaskConsumer<Statement, SQLException> write) throws Exception {
        try (Connection connection = CancellableJdbc.wrap(source).getConnection(); Statement statement = connection.createStatement()) {
            attempts.incrementAndGet();
            write.accept(statement);
        }
    }

    private FutureTask<@Nullable Throwable> start(TaskRunnable<Exception> caller) throws Exception {
        Context context = clock.call(() -> Context.current().withCancel());
        var call = new FutureTask<@Nullable Throwable>(() -> catchThrowable(() -> context.run(caller)));
        Thread.startVirtualThread(call);
        return call;
    }

    private @Nullable Throwable timeOut(TaskRunnable<Exception> caller) throws Exception {
        return timeOut(_ -> 0, caller);
    }

    /**
     * Lets each attempt time out once its write is waiting at the server. Returns what the call throws.
     *
     * @param leftWaiting returns how many writes the given number of earlier attempts have left there
     */
    private @Nullable Throwable timeOut(IntUnaryOperator leftWaiting, TaskRunnable<Exception> caller) throws Exception {
        FutureTask<@Nullable Throwable> call = start(caller);
        var timedOut = new AtomicInteger();
        await(() -> {
            int started = attempts.get();
            if (started > timedOut.get() && waitingWrites() > leftWaiting.applyAsInt(started - 1)) {
                timedOut.incrementAndGet();
                clock.advance(TIMEOUT);
            }
            clock.step();
            return call.isDone();
        });
        return call.get();
    }

    private int waitingWrites() throws SQLException {
        return Integer.parseInt(server.query("select variable_value from information_schema.global_status"
                + " where variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS'").getFirst());
    }

    private void assertLeftRunning(@Nullable Throwable thrown) throws Exception {
        assertThat(thrown).hasStackTraceContaining("may still be running on the server").hasStackTraceContaining("call again");
        assertThat(attempts).hasValue(1);
        assertBalance(90);
    }

    /** Releases the row, and checks the balance once the writes that were waiting for it have finished. */
    private void assertBalance(int cents) throws Exception {
        report.rollback();
        assertThat(server.query("select cents from bank.account where id = 1 for update")).containsExactly(String.valueOf(cents));
    }
}

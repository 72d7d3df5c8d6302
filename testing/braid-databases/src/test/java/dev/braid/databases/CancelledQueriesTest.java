package dev.braid.databases;

import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceConfiguration;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jooq.impl.DSL;
import org.jooq.tools.jdbc.JDBCUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * Tests {@link CancellableJdbc} with HikariCP against real servers. Braid's clock is manual, so a deadline passes only after the test has
 * seen the server executing the statement. A statement that must finish later waits at a gate: a row that the test has locked.
 */
@ParameterizedClass
@EnumSource(Database.class)
class CancelledQueriesTest {

    private static final int POOL_SIZE = 4;
    private static final Duration TIMEOUT = Duration.ofHours(1);
    /** The cleanup time, after which Braid also aborts the connection. This time expires only if a test advances the clock far enough. */
    private static final Duration CLEANUP_TIME = Duration.ofMinutes(30);
    private static final FanOut QUERIES = FanOut.unlimited().withCleanUpTime(CLEANUP_TIME).withGrace(CLEANUP_TIME);
    private static final FanOut TIMED = QUERIES.withTimeout(TIMEOUT);
    private static final String PASS_GATE_1 = "update gate set passes = passes + 1 where id = 1";
    private static final String PASS_GATE_2 = "update gate set passes = passes + 1 where id = 2";
    private static final String LOCK_GATE_1 = "select passes from gate where id = 1 for update";
    private static final String INSERT_ITEM = "insert into item (id) values (1)";
    private static final String VALIDATE_AFTER_MILLIS = "com.zaxxer.hikari.aliveBypassWindowMs";

    @Entity(name = "gate")
    static class Gate {
        @Id
        int id;
    }

    private interface StatementTask {
        void run(Statement statement) throws Exception;
    }

    private final Database database;
    private final Dialect dialect;
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final SteppedClock clock = new SteppedClock();

    private DatabaseServer server;
    private Relay relay;
    private HikariDataSource pool;
    private DataSource source;
    private Set<String> initialSessions;

    CancelledQueriesTest(Database database) {
        this.database = database;
        this.dialect = Dialect.of(database);
    }

    @BeforeEach
    void createTablesAndPool() throws Exception {
        server = Servers.get(database);
        server.execute("create table gate (id int primary key, passes int default 0)");
        server.execute("insert into gate (id) values (1), (2), (3)");
        server.execute(dialect.itemTable());
        resources.add(() -> server.execute("drop table item, gate"));
        relay = new Relay(server.port());
        resources.add(relay);
        openPool();
    }

    @AfterEach
    void closeResources() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    @Test
    void without_the_wrapper_the_query_keeps_running_and_the_pool_loses_its_connection() throws Exception {
        source = pool;
        lockGate(1);

        timeOutDuring(PASS_GATE_1, startStatement(statement -> statement.execute(PASS_GATE_1)));

        assertThat(sessions()).isNotEqualTo(initialSessions);
        assertThat(server.runningQueries()).containsExactly(PASS_GATE_1);
    }

    // What cancels a statement

    @Test
    void a_deadline_stops_the_query() throws Exception {
        timeOutDuring("sleep", start(() -> TIMED.run(this::queryForever)));

        assertNothingLeaked();
    }

    @Test
    void a_failed_sibling_stops_the_query() throws Exception {
        var failure = new IOException("disk on fire");

        Future<?> call = start(() -> QUERIES.forEach(List.of("query", "fail"), task -> {
            if (task.equals("fail")) {
                awaitRunning("sleep");
                throw failure;
            }
            queryForever();
        }));

        assertThatThrownBy(() -> finish(call)).cause().isSameAs(failure);
        assertThat(failure.getSuppressed()).noneMatch(SQLException.class::isInstance);
        assertNothingLeaked();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "hedge"})
    void the_query_of_a_slow_attempt_stops_and_the_next_attempt_succeeds(String next) throws Exception {
        FanOut policy = next.equals("hedge")
                ? QUERIES.withHedge(TIMEOUT)
                : QUERIES.withTaskTimeout(TIMEOUT).withRetry(Retry.times(1).onTimeout());
        var attempts = new AtomicInteger();
        Future<?> call = start(() -> policy.run(() -> execute(attempts.getAndIncrement() == 0 ? dialect.endlessQuery() : INSERT_ITEM)));

        expireDuring("sleep");
        finish(call);

        assertThat(items()).containsExactly("1");
        assertNothingLeaked();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "hedge"})
    void an_attempt_cancelled_between_statements_does_not_commit_but_the_next_attempt_does(String next) throws Exception {
        FanOut policy = next.equals("hedge")
                ? QUERIES.withHedge(TIMEOUT)
                : QUERIES.withTaskTimeout(TIMEOUT).withRetry(Retry.times(1).onTimeout());
        var attempts = new AtomicInteger();
        var inserted = new CountDownLatch(1);
        Future<?> call = start(() -> policy.run(() -> {
            int attempt = attempts.incrementAndGet();
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("insert into item (id) values (" + attempt + ")");
                inserted.countDown();
                while (attempt == 1 && !Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
                statement.execute(PASS_GATE_1);
                connection.commit();
            }
        }));
        inserted.await();

        clock.advance(TIMEOUT);
        finish(call);

        assertThat(items()).containsExactly("2");
    }

    @Test
    void a_deadline_stops_the_queries_of_a_nested_run() throws Exception {
        lockGate(1);
        Future<?> call = start(() -> TIMED.run(() -> QUERIES.forEach(List.of(1, 2, 3), _ -> execute(LOCK_GATE_1))));
        await(() -> server.runningQueries().size() == 3);

        timeOutDuring(LOCK_GATE_1, call);

        assertNothingLeaked();
    }

    // Which calls are cancelled

    @Test
    void a_deadline_stops_a_jpa_query() throws Exception {
        lockGate(1);
        try (EntityManagerFactory jpa = new PersistenceConfiguration("gates")
                .managedClass(Gate.class)
                .property("jakarta.persistence.nonJtaDataSource", source)
                .createEntityManagerFactory()) {
            timeOutDuring("from gate", start(() -> TIMED.run(() -> jpa.runInTransaction(entities -> {
                entities.createNativeQuery(INSERT_ITEM).executeUpdate();
                entities.find(Gate.class, 1, LockModeType.PESSIMISTIC_WRITE);
            }))));
        }

        assertThat(items()).isEmpty();
        assertNothingLeaked();
    }

    @Test
    void a_deadline_stops_a_jooq_query() throws Exception {
        var jooq = DSL.using(source, JDBCUtils.dialect(server.url()));

        timeOutDuring("sleep", start(() -> TIMED.run(() -> jooq.transaction(transaction -> {
            transaction.dsl().execute(INSERT_ITEM);
            transaction.dsl().fetch(dialect.endlessQuery());
        }))));

        assertThat(items()).isEmpty();
        assertNothingLeaked();
    }

    @Test
    void a_deadline_stops_a_query_on_a_connection_that_the_caller_opened() throws Exception {
        try (Connection connection = CancellableJdbc.wrap(server.connect());
                PreparedStatement statement = connection.prepareStatement(dialect.endlessQuery())) {
            timeOutDuring("sleep", start(() -> TIMED.run(statement::execute)));

            assertThat(connection.isValid(0)).isTrue();
            assertThat(server.runningQueries()).isEmpty();
        }
    }

    @Test
    void a_deadline_stops_a_statement_that_is_waiting_for_a_lock() throws Exception {
        lockGate(1);

        timeOutDuring(PASS_GATE_1, startStatement(statement -> {
            statement.getConnection().setAutoCommit(false); // MariaDB's auto-commit writes are never stopped
            statement.executeUpdate(PASS_GATE_1);
        }));

        assertNothingLeaked();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "prepared"})
    void a_deadline_stops_a_batch_of_slow_entries(String kind) throws Exception {
        lockGate(1);

        timeOutDuring("update gate", start(() -> TIMED.run(() -> executeBatchAtGate(kind, 50))));

        assertNothingLeaked();
    }

    /** On MariaDB, each cancel request stops only one batch entry, so Braid has to abort the connection. */
    @ParameterizedTest
    @ValueSource(strings = {"plain", "prepared"})
    void a_batch_that_outlasts_the_cleanup_time_leaves_no_query_running(String kind) throws Exception {
        lockGate(1);

        timeOutDuring("update gate", start(() -> TIMED.withCleanUpTime(Duration.ofSeconds(1)).run(() -> executeBatchAtGate(kind, 300))));

        await(() -> server.runningQueries().isEmpty());
        assertThat(sessions()).hasSize(POOL_SIZE);
    }

    @Test
    void a_deadline_stops_a_task_that_is_fetching_rows() throws Exception {
        var read = new AtomicInteger();
        Future<?> call = startStatement(statement -> {
            try (ResultSet rows = streamEndlessRows(statement)) {
                while (rows.next()) {
                    read.incrementAndGet();
                }
            }
        });
        await(() -> read.get() > 0 && !server.query(dialect.sleepingSessions()).isEmpty());

        timeOutDuring("sleep", call);

        assertNothingLeaked();
    }

    /** MariaDB's driver reads all remaining rows before it closes anything or sends another command, so closing the result blocks. */
    @ParameterizedTest
    @ValueSource(strings = {"result", "statement", "connection", "rollback"})
    void a_task_that_is_cancelled_between_rows_can_close_its_streaming_result(String closedBy) throws Exception {
        var reading = new CountDownLatch(1);
        Future<?> call = start(() -> TIMED.run(() -> {
            try (Connection connection = source.getConnection()) {
                Statement statement = connection.createStatement();
                ResultSet rows = streamEndlessRows(statement);
                try (AutoCloseable _ = switch (closedBy) {
                    case "result" -> rows;
                    case "statement" -> statement;
                    case "connection" -> connection;
                    default -> connection::rollback;
                }) {
                    rows.next();
                    reading.countDown();
                    new CountDownLatch(1).await();
                }
            }
        }));
        reading.await();

        clock.advance(TIMEOUT);

        assertTimesOut(call);
        assertNothingLeaked();
    }

    // Which calls finish

    @ParameterizedTest
    @ValueSource(strings = {"shield", "withoutInterrupts", "outside tasks"})
    void a_write_is_not_cancelled_in_code_that_braid_never_interrupts(String where) throws Exception {
        Connection lock = lockGate(1);
        TaskRunnable<SQLException> write = () -> execute(PASS_GATE_1);
        Future<?> call = start(() -> {
            switch (where) {
                case "shield" -> TIMED.run(() -> Context.shielded().run(write));
                case "withoutInterrupts" -> TIMED.withoutInterrupts().run(write);
                default -> Context.current().withTimeout(TIMEOUT).run(write);
            }
        });

        expireDuring(PASS_GATE_1);
        elapse(TIMEOUT);
        lock.close();
        await(call::isDone);

        assertThat(passes(1)).isOne();
        assertNoCancelWasSent();
        assertNothingLeaked();
    }

    @Test
    void a_write_in_a_finally_block_may_finish_during_the_cleanup_time() throws Exception {
        Connection lock = lockGate(1);
        Future<?> call = startCleanupAtGate();

        elapse(CLEANUP_TIME.dividedBy(2));
        lock.close();

        assertTimesOut(call);
        assertThat(passes(1)).isOne();
        assertNothingLeaked();
    }

    @Test
    void a_write_in_a_finally_block_is_stopped_after_the_cleanup_time() throws Exception {
        Connection lock = lockGate(1);
        Future<?> call = startCleanupAtGate();

        clock.advance(CLEANUP_TIME);

        assertTimesOut(call);
        if (database == Database.MARIADB) {
            lock.close(); // only the task has stopped, because its write is auto-committed
        }
        assertOneConnectionWasReplaced();
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "setAutoCommit"})
    void a_slow_commit_finishes_despite_the_deadline(String method) throws Exception {
        Connection lock = hold(dialect.blockCommits());
        Future<?> call = startStatement(statement -> {
            Connection connection = statement.getConnection();
            connection.setAutoCommit(false);
            statement.execute(INSERT_ITEM);
            if (method.equals("commit")) {
                connection.commit();
            } else {
                connection.setAutoCommit(true);
            }
        });
        await(() -> server.runningQueries().stream().anyMatch(sql -> sql.matches("(?i)commit|set autocommit=1")));

        clock.advance(TIMEOUT);
        elapse(CLEANUP_TIME.dividedBy(2));
        lock.close();
        await(call::isDone);

        assertThat(items()).containsExactly("1");
        assertNoCancelWasSent();
        assertNothingLeaked();
    }

    @Test
    void a_slow_rollback_finishes_despite_the_deadline() throws Exception {
        Future<?> call = startStatement(statement -> {
            statement.getConnection().setAutoCommit(false);
            statement.execute(INSERT_ITEM);
            relay.holdExistingConnections();
            statement.getConnection().rollback();
        });
        runTimersUntil(relay::isHoldingData);

        clock.advance(TIMEOUT);
        elapse(CLEANUP_TIME.dividedBy(2));
        relay.release();
        await(call::isDone);

        assertThat(items()).isEmpty();
        assertNoCancelWasSent();
        assertNothingLeaked();
    }

    @Test
    void an_uncancelled_transaction_owner_can_commit_earlier_writes() throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(INSERT_ITEM);
            var beforeQuery = connection.setSavepoint(); // PostgreSQL needs a savepoint to continue after an error

            timeOutDuring("sleep", start(() -> TIMED.run(() -> statement.execute(dialect.endlessQuery()))));
            connection.rollback(beforeQuery);
            connection.commit();
        }

        assertThat(items()).containsExactly("1");
    }

    @Test
    void a_commit_after_a_cancelled_statement_never_loses_writes_silently() throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(INSERT_ITEM);

            timeOutDuring("sleep", start(() -> TIMED.run(() -> statement.execute(dialect.endlessQuery()))));

            if (database == Database.POSTGRESQL) {
                assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
            } else {
                connection.commit();
                assertThat(items()).containsExactly("1");
            }
        }
        assertNothingLeaked();
    }

    // The pool

    @Test
    void the_pool_rolls_back_a_transaction_that_a_cancelled_task_left_open() throws Exception {
        timeOutDuring("sleep", startStatement(statement -> {
            statement.getConnection().setAutoCommit(false);
            statement.execute(INSERT_ITEM);
            statement.execute(dialect.endlessQuery());
        }));

        assertNothingLeaked();
        assertThat(items()).isEmpty();
    }

    @Test
    void the_connection_is_replaced_if_its_task_is_cancelled_between_statements() throws Exception {
        var inserted = new CountDownLatch(1);
        Future<?> call = startStatement(statement -> {
            statement.getConnection().setAutoCommit(false);
            statement.execute(INSERT_ITEM);
            inserted.countDown();
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            statement.execute(dialect.endlessQuery());
        });
        inserted.await();

        clock.advance(TIMEOUT);

        assertTimesOut(call);
        assertOneConnectionWasReplaced();
    }

    @ParameterizedTest
    @ValueSource(strings = {"eager", "lazy"})
    void waiting_for_a_connection_stops_at_the_deadline(String borrowing) throws Exception {
        if (borrowing.equals("lazy")) {
            source = CancellableJdbc.wrap(new LazyConnectionDataSourceProxy(pool));
            source.getConnection().close(); // the proxy borrows one connection eagerly, to learn the defaults
        }
        for (int i = 0; i < POOL_SIZE; i++) {
            resources.add(pool.getConnection());
        }
        Future<?> call = start(() -> TIMED.run(this::queryForever));
        await(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);

        clock.advance(TIMEOUT);

        assertTimesOut(call);
        assertThat(Duration.ofNanos(clock.nanoTime())).isLessThan(TIMEOUT.plus(CLEANUP_TIME));
    }

    @Test
    void a_connection_survives_if_the_deadline_passes_while_the_pool_is_validating_the_connection() throws Exception {
        System.setProperty(VALIDATE_AFTER_MILLIS, "-1");
        resources.add(() -> System.clearProperty(VALIDATE_AFTER_MILLIS));
        openPool();
        relay.holdExistingConnections();
        Future<?> call = start(() -> TIMED.run(this::queryForever));
        await(relay::isHoldingData);

        clock.advance(TIMEOUT);
        await(() -> clock.runningActions() == 0);
        elapse(Duration.ofMillis(100));
        relay.release();
        await(call::isDone);

        assertTimesOut(call);
        assertNothingLeaked();
    }

    @Test
    void a_thousand_timeouts_leave_no_query_running_and_replace_no_connection() throws Exception {
        FanOut policy = TIMED.withPermits(Permits.of(POOL_SIZE));
        lockGate(1); // block on a lock, because MariaDB can take seconds to kill concurrent sleep() calls

        for (int request = 0; request < 1_000; request += POOL_SIZE) {
            String query = "select " + request + " from gate where id = 1 for update";
            var calls = Stream.generate(() -> start(() -> policy.run(() -> execute(query)))).limit(POOL_SIZE).toList();
            await(() -> server.runningQueries().stream().filter(query::equals).count() == POOL_SIZE);
            clock.advance(TIMEOUT);
            calls.forEach(this::assertTimesOut);
        }

        assertNothingLeaked();
    }

    // Cancel requests that are early, late or lost

    @Test
    void the_permit_is_held_until_the_statement_has_stopped() throws Exception {
        Permits permits = Permits.of(1);
        relay.holdNewConnections();
        Future<?> call = start(() -> TIMED.withPermits(permits).run(this::queryForever));

        expireDuring("sleep");
        runTimersUntil(relay::isHoldingData);

        assertThat(server.runningQueries()).hasSize(1);
        assertThat(permits.inUse()).isOne();
        relay.release();
        assertTimesOut(call);
        assertThat(permits.inUse()).isZero();
        assertNothingLeaked();
    }

    @Test
    void a_cancel_request_that_overtakes_its_statement_is_repeated() throws Exception {
        Future<?> call = startStatement(statement -> {
            statement.execute("select 1"); // on MariaDB, a session's first statement is preceded by a query for its identity
            relay.holdExistingConnections();
            statement.execute(dialect.endlessQuery());
        });
        runTimersUntil(relay::isHoldingData);
        clock.advance(TIMEOUT);
        runTimersUntil(() -> relay.accepted() > POOL_SIZE && relay.open() == POOL_SIZE);

        relay.release();

        assertTimesOut(call);
        assertNothingLeaked();
    }

    @Test
    void a_late_cancel_request_never_hits_the_next_statement() throws Exception {
        Connection firstLock = lockGate(1);
        Connection secondLock = lockGate(2);
        relay.holdNewConnections();
        Future<?> call = startStatement(statement -> {
            try {
                statement.execute(LOCK_GATE_1);
            } finally {
                Context.shielded().run(() -> statement.execute(PASS_GATE_2));
            }
        });
        expireDuring(LOCK_GATE_1);
        runTimersUntil(relay::isHoldingData);

        firstLock.close();
        await(() -> !server.runningQueries().contains(LOCK_GATE_1));
        elapse(Duration.ofMillis(100));
        relay.release();
        await(() -> relay.open() <= POOL_SIZE);
        secondLock.close();
        await(call::isDone);

        assertThat(passes(2)).isOne();
        assertNothingLeaked();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hangs", "fails"})
    void the_connection_is_aborted_if_the_cancel_request_hangs_or_fails(String fault) throws Exception {
        if (fault.equals("hangs")) {
            relay.holdNewConnections();
        } else {
            relay.refuseNewConnections();
        }
        Future<?> call = start(() -> TIMED.run(this::queryForever));
        expireDuring("sleep");
        runTimersUntil(() -> relay.accepted() > POOL_SIZE);

        await(() -> {
            clock.advance(CLEANUP_TIME.dividedBy(10));
            return call.isDone();
        });

        assertTimesOut(call);
        relay.release();
        assertThat(sessions()).filteredOn(initialSessions::contains).hasSize(POOL_SIZE - 1);
    }

    @Test
    void a_connection_is_not_reused_after_a_hung_cancel_request_even_if_the_statement_finishes() throws Exception {
        Connection lock = lockGate(1);
        relay.holdNewConnections();
        Future<?> call = start(() -> TIMED.run(() -> execute(LOCK_GATE_1)));
        expireDuring(LOCK_GATE_1);
        runTimersUntil(relay::isHoldingData);
        lock.close();
        await(() -> server.runningQueries().isEmpty());

        // Stay just under 10 s. By default, PostgreSQL's driver stops waiting after 10 s and reports that the cancel request succeeded.
        clock.advance(Duration.ofMillis(9_500));
        // Wait until the abort has either returned or blocked on a new connection.
        await(() -> clock.runningActions() == 1 || relay.accepted() > POOL_SIZE + 1);
        relay.release();
        await(call::isDone);

        assertThat(sessions()).filteredOn(initialSessions::contains).hasSize(POOL_SIZE - 1);
    }

    private void openPool() throws SQLException {
        var config = new HikariConfig();
        config.setJdbcUrl(server.urlThrough(relay.port()) + dialect.urlOptions());
        config.setMaximumPoolSize(POOL_SIZE);
        config.setConnectionTimeout(0);
        config.setValidationTimeout(TIMEOUT.toMillis());
        pool = new HikariDataSource(config);
        resources.add(pool);
        source = CancellableJdbc.wrap(pool);
        initialSessions = sessions();
        resources.add(this::killLeftoverQueries);
    }

    private void killLeftoverQueries() throws Exception {
        relay.release();
        if (!server.runningQueries().isEmpty()) {
            for (String session : initialSessions) {
                try {
                    server.execute(dialect.killSession().formatted(session));
                } catch (SQLException _) {
                    // The session has already ended.
                }
            }
            await(() -> server.runningQueries().isEmpty());
        }
    }

    /** Borrows every connection in the pool and returns their server-side session IDs. */
    private Set<String> sessions() throws SQLException {
        List<Connection> connections = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < POOL_SIZE; i++) {
            connections.add(pool.getConnection());
        }
        for (Connection connection : connections) {
            try (connection; Statement statement = connection.createStatement()) {
                ResultSet row = statement.executeQuery(dialect.sessionId());
                row.next();
                ids.add(row.getString(1));
                connection.isValid(0); // force a round trip, since until then MariaDB may list the finished query as running
            }
        }
        return ids;
    }

    private Connection lockGate(int id) throws SQLException {
        return hold(List.of("begin", "select * from gate where id = " + id + " for update"));
    }

    /** Executes statements that acquire locks. Closing the returned connection releases the locks. */
    private Connection hold(List<String> statements) throws SQLException {
        Connection connection = server.connect();
        resources.add(connection);
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
        return connection;
    }

    private int passes(int gate) throws SQLException {
        return Integer.parseInt(server.query("select passes from gate where id = " + gate).getFirst());
    }

    private List<String> items() throws SQLException {
        return server.query("select id from item");
    }

    private void queryForever() throws SQLException {
        execute(dialect.endlessQuery());
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = source.getConnection(); PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    private void executeBatchAtGate(String kind, int entries) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement plain = connection.createStatement();
                PreparedStatement prepared = connection.prepareStatement("update gate set passes = ? where id = 1")) {
            connection.setAutoCommit(database != Database.MARIADB);
            for (int i = 0; i < entries; i++) {
                plain.addBatch(PASS_GATE_1);
                prepared.setInt(1, i);
                prepared.addBatch();
            }
            (kind.equals("plain") ? plain : prepared).executeBatch();
        }
    }

    private ResultSet streamEndlessRows(Statement statement) throws SQLException {
        statement.getConnection().setAutoCommit(false); // PostgreSQL uses a cursor only in a transaction
        statement.setFetchSize(10);
        return statement.executeQuery(dialect.endlessRows());
    }

    private Future<?> start(TaskRunnable<Exception> caller) {
        var call = new FutureTask<>(() -> {
            clock.run(caller);
            return true;
        });
        Thread.startVirtualThread(call);
        return call;
    }

    private Future<?> startStatement(StatementTask task) {
        return start(() -> TIMED.run(() -> {
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                task.run(statement);
            }
        }));
    }

    /** Starts a call, lets it time out, and returns once the task's {@code finally} block is waiting at gate 1. */
    private Future<?> startCleanupAtGate() throws Exception {
        Future<?> call = start(() -> TIMED.run(() -> {
            try {
                queryForever();
            } finally {
                execute(PASS_GATE_1);
            }
        }));
        expireDuring("sleep");
        runTimersUntil(() -> server.runningQueries().contains(PASS_GATE_1));
        return call;
    }

    private void timeOutDuring(String sql, Future<?> call) throws Exception {
        expireDuring(sql);
        assertTimesOut(call);
    }

    private void expireDuring(String sql) throws Exception {
        awaitRunning(sql);
        clock.advance(TIMEOUT);
    }

    private void awaitRunning(String sql) throws Exception {
        await(() -> server.runningQueries().stream().anyMatch(query -> query.toLowerCase(Locale.ROOT).contains(sql)));
    }

    private void assertTimesOut(Future<?> call) {
        assertThatThrownBy(() -> finish(call)).hasCauseInstanceOf(DeadlineExceededException.class);
    }

    private void assertNoCancelWasSent() {
        assertThat(relay.accepted()).as("connections, including those for cancel requests").isEqualTo(POOL_SIZE);
    }

    private void assertNothingLeaked() throws SQLException {
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).as("borrowed connections").isZero();
        Set<String> sessions = sessions();
        assertThat(server.runningQueries()).as("running queries").isEmpty();
        assertThat(sessions).as("the pool's sessions").isEqualTo(initialSessions);
    }

    private void assertOneConnectionWasReplaced() throws Exception {
        assertThat(sessions()).filteredOn(initialSessions::contains).hasSize(POOL_SIZE - 1);
        await(() -> server.runningQueries().isEmpty());
    }

    private void finish(Future<?> call) throws Exception {
        runTimersUntil(call::isDone);
        call.get();
    }

    /** Advances the clock in small steps. A round trip to the server after each step gives any incorrect behavior time to show up. */
    private void elapse(Duration time) throws SQLException {
        for (int step = 0; step < 20; step++) {
            clock.advance(time.dividedBy(20));
            server.runningQueries();
        }
    }

    private void runTimersUntil(Callable<Boolean> condition) throws Exception {
        await(() -> {
            clock.step();
            return condition.call();
        });
    }
}

package dev.braid.databases;

import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests MySQL Connector/J against the MariaDB server. Queries block at a gate: a row that the test has locked. */
class MySqlConnectorTest {

    private static final String SINGLE_HOST = "jdbc:mysql://HOST";
    private static final String FAILOVER = "jdbc:mysql://HOST,HOST";
    private static final String LOAD_BALANCING = "jdbc:mysql:loadbalance://HOST";
    private static final String REPLICATION = "jdbc:mysql:replication://HOST,HOST";

    private static final String PASS_GATE = "select id from mysql_gate where id = 1 for update";
    private static final Duration TIMEOUT = Duration.ofMillis(10);
    private static final FanOut QUERIES = FanOut.unlimited().withGrace(Duration.ofDays(1));

    private final SteppedClock clock = new SteppedClock();

    private DatabaseServer server;
    private Connection gatekeeper;

    private record Caller(Thread thread, FutureTask<Throwable> failure) {}

    @BeforeEach
    void lockGate() throws Exception {
        server = Servers.get(Database.MARIADB);
        server.execute("create table mysql_gate (id int primary key) as select 1 as id");
        gatekeeper = server.connect();
        gatekeeper.setAutoCommit(false);
        passGate(gatekeeper);
    }

    @AfterEach
    void dropGate() throws Exception {
        if (gatekeeper != null) {
            gatekeeper.close();
            await(() -> blockedQueries() == 0);
            server.execute("drop table mysql_gate");
        }
    }

    @Test
    void with_a_single_host_the_query_stops_and_the_connection_survives() throws Exception {
        try (Pool.Open pool = Pool.HIKARI.open(driver(SINGLE_HOST, server.port()))) {
            String session = sessionId(pool.source());

            Throwable thrown = Canceller.cancelWhen(() -> blockedQueries() == 1, () -> Canceller.PATIENT.run(() -> query(pool.source())));

            assertThat(thrown).isInstanceOf(CancelledException.class);
            assertThat(sessionId(pool.source())).isEqualTo(session);
            assertThat(blockedQueries()).isZero();
        }
    }

    @Test
    void with_a_single_host_CancellableJdbc_call_aborts_an_unpooled_connection_if_cancel_requests_get_no_answer() throws Exception {
        try (var relay = new Relay(server.port());
                Connection connection = driver(SINGLE_HOST, relay.port()).getConnection();
                Statement statement = connection.createStatement()) {
            relay.holdNewConnections();

            Throwable thrown = timeOut(() -> CancellableJdbc.call(statement, s -> s.execute(PASS_GATE)));

            assertThat(thrown).isInstanceOf(SQLException.class);
            assertThat(connection.isClosed()).isTrue();
        }
    }

    @Test
    void with_replication_400_timeouts_from_40_threads_return_and_leave_the_pool_usable_and_no_thread_behind() throws Exception {
        try (var pool = new HikariDataSource()) {
            pool.setDataSource(driver(REPLICATION, server.port()));
            pool.setMaximumPoolSize(5);
            pool.setConnectionTimeout(0);
            for (int round = 0; round < 10; round++) {
                List<Caller> callers = Stream.generate(() -> start(() -> QUERIES.run(() -> query(pool)))).limit(40).toList();
                await(() -> blockedQueries() == 5 && pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 35);

                for (Caller caller : callers) {
                    assertThat(finish(caller)).isInstanceOf(DeadlineExceededException.class);
                }

                await(() -> clock.runningActions() == 0);
                gatekeeper.rollback();
                await(() -> blockedQueries() == 0);
                passGate(gatekeeper);
            }

            assertThat(sessionId(pool)).isNotEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void with_replication_a_platform_thread_returns_if_its_socket_fails_after_the_cleanup_time(Pool kind) throws Exception {
        try (Pool.Open pool = kind.open(driver(REPLICATION, server.port()))) {
            String session = sessionId(pool.source());
            Caller caller = outlastCleanupTimeOnPlatformThread(pool.source());

            server.execute("kill " + session);

            assertThat(caller.failure().get()).isInstanceOf(DeadlineExceededException.class);
            assertThat(sessionId(pool.source())).isNotEqualTo(session);
        }
    }

    @ParameterizedTest
    @EnumSource
    void with_replication_the_connection_is_evicted_if_its_query_finishes_after_the_cleanup_time(Pool kind) throws Exception {
        try (Pool.Open pool = kind.open(driver(REPLICATION, server.port()))) {
            String session = sessionId(pool.source());
            Caller caller = outlastCleanupTimeOnPlatformThread(pool.source());

            gatekeeper.rollback();
            caller.thread().join();

            assertThat(sessionId(pool.source())).isNotEqualTo(session);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FAILOVER, LOAD_BALANCING, REPLICATION})
    void with_several_hosts_a_transaction_cannot_commit_after_the_driver_has_reconnected(String url) throws Exception {
        try (Connection connection = CancellableJdbc.wrap(driver(url, server.port())).getConnection()) {
            connection.setAutoCommit(false);
            connection.createStatement().execute("insert into mysql_gate values (2)");

            assertThat(timeOut(() -> QUERIES.run(() -> passGate(connection)))).isInstanceOf(DeadlineExceededException.class);

            assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
            assertThat(server.query("select id from mysql_gate")).containsExactly("1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FAILOVER, LOAD_BALANCING, REPLICATION})
    void with_several_hosts_the_warning_says_that_the_connection_was_not_aborted(String url) throws Exception {
        FanOut queries = QUERIES.withCleanUpTime(Duration.ofSeconds(2)); // tells this warning from those of other tests
        var warning = new CompletableFuture<String>();
        Logger logger = Logger.getLogger("dev.braid");
        logger.setFilter(entry -> !(entry.getMessage().contains("within 2") && warning.complete(entry.getMessage())));
        try (Connection connection = CancellableJdbc.wrap(driver(url, server.port())).getConnection()) {
            assertThat(timeOut(() -> queries.run(() -> passGate(connection)))).isInstanceOf(DeadlineExceededException.class);

            assertThat(warning.get()).contains("could not abort its connection").doesNotContain("aborted");
        } finally {
            logger.setFilter(null);
        }
    }

    private DataSource driver(String url, int port) {
        String hosts = url.replace("HOST", "127.0.0.1:" + port);
        return new DriverManagerDataSource(server.url().replaceFirst("jdbc:mariadb://[^/]+", hosts) + "&logger=NullLogger");
    }

    private Caller outlastCleanupTimeOnPlatformThread(DataSource pool) throws Exception {
        Caller caller = start(() -> Context.callInterruptibly(() -> query(pool)));
        await(() -> blockedQueries() == 1);
        advanceUntil(caller.thread()::isInterrupted);
        return caller;
    }

    private Throwable timeOut(TaskRunnable<Exception> call) throws Exception {
        Caller caller = start(call);
        await(() -> blockedQueries() == 1);
        return finish(caller);
    }

    private Caller start(TaskRunnable<Exception> call) {
        var failure = new FutureTask<>(() -> catchThrowable(() -> clock.run(() -> Context.current().withTimeout(TIMEOUT).run(call))));
        return new Caller(Thread.ofPlatform().daemon().start(failure), failure);
    }

    private Throwable finish(Caller caller) throws Exception {
        advanceUntil(caller.failure()::isDone);
        return caller.failure().get();
    }

    /** Advances the clock even while cancel requests are running, because they wait for the statement. */
    private void advanceUntil(Callable<Boolean> condition) throws Exception {
        await(() -> {
            clock.advance(Duration.ofMillis(20));
            return condition.call();
        });
    }

    private int blockedQueries() throws SQLException {
        return Collections.frequency(server.runningQueries(), PASS_GATE);
    }

    private static boolean query(DataSource pool) throws SQLException {
        try (Connection connection = CancellableJdbc.wrap(pool).getConnection()) {
            return passGate(connection);
        }
    }

    private static boolean passGate(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(PASS_GATE);
        }
    }

    private static String sessionId(DataSource pool) {
        return Objects.requireNonNull(new JdbcTemplate(pool).queryForObject("select connection_id()", String.class));
    }
}

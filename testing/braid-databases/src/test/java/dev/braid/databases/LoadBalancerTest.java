package dev.braid.databases;

import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.jdbc.CancellableJdbc;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Tests two MariaDB servers behind a TCP load balancer. The servers have the same host name and server ID, and the user has no privileges.
 * A stranger on the second server has the same connection ID as the cancelled session on the first.
 */
@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
class LoadBalancerTest {

    private static final String ENDLESS_QUERY = "select sleep(86400)";
    private static final String STRANGERS_QUERY = "select get_lock('stranger', 86400)";
    private static final FanOut TASKS = FanOut.unlimited();

    private static final List<DatabaseServer> SERVERS = new ArrayList<>();

    private final String driver;
    private final DatabaseServer first = SERVERS.get(0);
    private final DatabaseServer second = SERVERS.get(1);
    private final List<AutoCloseable> resources = new ArrayList<>();
    private Relay balancer;

    LoadBalancerTest(String driver) {
        this.driver = driver;
    }

    @BeforeAll
    static void startServers() throws Exception {
        assumeTrue(Database.MARIADB.isInstalled(), Database.MARIADB::missingMessage);
        while (SERVERS.size() < 2) {
            SERVERS.add(DatabaseServer.start(Database.MARIADB));
            SERVERS.getLast().execute("create user shop@'127.0.0.1'");
        }
    }

    @AfterAll
    static void stopServers() {
        SERVERS.forEach(DatabaseServer::close);
        SERVERS.clear();
    }

    @BeforeEach
    void startBalancer() throws Exception {
        balancer = new Relay(first.port());
        resources.add(balancer);
        long taken = takeId(second);
        await(() -> takeId(first) > taken);
    }

    @AfterEach
    void closeResources() throws Exception {
        for (String session : first.query(Dialect.of(Database.MARIADB).sleepingSessions())) {
            first.execute("begin not atomic declare continue handler for 1094 begin end; kill " + session + "; end"); // it may have ended
        }
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
        await(() -> first.runningQueries().isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void if_no_request_reaches_the_right_server_the_stranger_is_spared_and_the_pool_replaces_its_connection(Pool kind) throws Exception {
        DataSource source = open(kind);
        Future<Long> stranger = startStranger(sessionId(source));
        balancer.routeNewConnections(second.port());

        Throwable thrown = cancel(() -> TASKS.run(() -> queryForever(source)));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertFinishes(stranger);
        try (Connection next = source.getConnection()) {
            assertThat(query(next, "select @@port")).isEqualTo(second.port());
        }
    }

    @ParameterizedTest
    @EnumSource
    void once_a_request_reaches_the_right_server_the_query_stops_and_the_pool_keeps_its_connection(Pool kind) throws Exception {
        DataSource source = open(kind);
        long session = sessionId(source);
        Future<Long> stranger = startStranger(session);
        balancer.routeNewConnections(second.port(), second.port(), first.port());

        Throwable thrown = cancel(() -> Canceller.PATIENT.run(() -> queryForever(source)));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertFinishes(stranger);
        assertThat(sessionId(source)).isEqualTo(session);
        await(() -> first.runningQueries().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"wrap", "call"})
    void the_socket_of_an_unpooled_connection_is_closed_and_the_stranger_is_spared(String entryPoint) throws Exception {
        Connection connection = connect(balancer.port());
        Future<Long> stranger = startStranger(query(connection, "select connection_id()"));
        balancer.routeNewConnections(second.port());

        Throwable thrown = cancel(() -> queryForever(connection, entryPoint));

        assertThat(thrown).isNotNull();
        assertThat(connection.isClosed()).isTrue();
        assertFinishes(stranger);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wrap", "call"})
    void an_unpooled_connection_survives_once_a_request_reaches_the_right_server(String entryPoint) throws Exception {
        Connection connection = connect(balancer.port());
        Future<Long> stranger = startStranger(query(connection, "select connection_id()"));
        balancer.routeNewConnections(second.port(), first.port());

        Throwable thrown = cancel(() -> queryForever(connection, entryPoint));

        assertThat(thrown).isNotNull();
        assertThat(query(connection, "select @@port")).isEqualTo(first.port());
        assertFinishes(stranger);
    }

    @Test
    void nothing_is_sent_if_a_pool_hides_the_driver() throws Exception {
        Connection connection = connect(balancer.port());
        Class<?>[] types = {Connection.class};
        var opaque = (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), types, (_, method, arguments) -> {
            try {
                return method.getName().equals("isWrapperFor") ? false : method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });

        Throwable thrown = cancel(() -> queryForever(opaque, "wrap"));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(connection.isClosed()).isTrue();
        assertThat(balancer.accepted()).isOne();
    }

    @Test
    void an_eviction_during_a_running_query_spares_the_stranger() throws Exception {
        DataSource source = open(Pool.TOMCAT);
        long session = sessionId(source);
        Future<Long> stranger = startStranger(session);
        Connection connection = source.getConnection();
        cancel(() -> Canceller.PATIENT.run(() -> query(connection, "select get_lock('job', 0), sleep(86400)")));
        await(() -> first.runningQueries().isEmpty());
        Connection bare = CancellableJdbc.unwrap(connection);
        Thread.startVirtualThread(new FutureTask<>(() -> query(bare, ENDLESS_QUERY)));
        await(() -> first.runningQueries().contains(ENDLESS_QUERY));
        balancer.routeNewConnections(second.port());

        var closing = new FutureTask<>(() -> {
            connection.close();
            return true;
        });
        Thread closer = Thread.startVirtualThread(closing);
        await(() -> closing.isDone() || closer.getState() == Thread.State.WAITING); // the drivers wait for the query
        first.execute("kill query " + session);
        closing.get();

        assertFinishes(stranger);
    }

    @ParameterizedTest
    @EnumSource
    void a_session_is_asked_for_its_identity_only_once_and_only_in_a_task(Pool kind) throws Exception {
        DataSource source = open(kind);
        long before = countSelects(source);
        assertThat(countSelects(source)).isEqualTo(before + 1);

        for (int borrower = 0; borrower < 5; borrower++) {
            TASKS.run(() -> sessionId(source));
        }

        assertThat(countSelects(source)).isEqualTo(before + 1 + 1 + 5 + 1);
    }

    private DataSource open(Pool kind) throws SQLException {
        Pool.Open pool = kind.open(new DriverManagerDataSource(url(balancer.port())));
        resources.add(pool);
        return CancellableJdbc.wrap(pool.source());
    }

    private Future<Long> startStranger(long id) throws Exception {
        await(() -> takeId(second) == id - 1);
        Connection connection = connect(second.port());
        assertThat(query(connection, "select connection_id()")).isEqualTo(id);
        second.execute("do get_lock('stranger', 86400)");
        resources.add(() -> second.execute("do release_all_locks()"));
        var stranger = new FutureTask<>(() -> query(connection, STRANGERS_QUERY));
        Thread.startVirtualThread(stranger);
        await(() -> second.runningQueries().contains(STRANGERS_QUERY));
        return stranger;
    }

    private void assertFinishes(Future<Long> stranger) throws Exception {
        second.execute("do release_lock('stranger')");
        assertThat(stranger.get()).as("the result of the stranger's query").isOne();
    }

    private @Nullable Throwable cancel(TaskRunnable<Exception> call) throws Exception {
        return Canceller.cancelWhen(() -> !first.query(Dialect.of(Database.MARIADB).sleepingSessions()).isEmpty(), call);
    }

    private String url(int port) {
        return "jdbc:" + driver + "://127.0.0.1:" + port + "/?user=shop&connectTimeout=3600000&logger=NullLogger";
    }

    private Connection connect(int port) throws SQLException {
        Connection connection = DriverManager.getConnection(url(port));
        resources.add(connection);
        return connection;
    }

    private long takeId(DatabaseServer server) throws SQLException {
        try (Connection connection = server.connect()) {
            return query(connection, "select connection_id()");
        }
    }

    private static long sessionId(DataSource source) throws SQLException {
        return query(source, "select connection_id()");
    }

    private static long countSelects(DataSource source) throws SQLException {
        return query(source, "select variable_value from information_schema.session_status where variable_name = 'COM_SELECT'");
    }

    private static void queryForever(DataSource source) throws SQLException {
        query(source, ENDLESS_QUERY);
    }

    private static void queryForever(Connection connection, String entryPoint) throws Exception {
        if (entryPoint.equals("wrap")) {
            TASKS.run(() -> query(CancellableJdbc.wrap(connection), ENDLESS_QUERY));
        } else {
            CancellableJdbc.call(connection.createStatement(), statement -> statement.execute(ENDLESS_QUERY));
        }
    }

    private static long query(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return query(connection, sql);
        }
    }

    private static long query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }
}

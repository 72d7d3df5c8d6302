package dev.braid.databases;

import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * Tests that a single-connection pool replaces an aborted connection. Braid aborts a connection when cancel requests fail to stop the
 * running statement.
 */
class AbortedConnectionsTest {

    private static final String IGNORES_CANCEL_REQUESTS = """
            do $$ begin
                for attempt in 1..1000000 loop
                    begin perform pg_sleep(86400); exception when query_canceled then null; end;
                end loop;
            end $$""";

    private static final Dialect DIALECT = Dialect.of(Database.POSTGRESQL);

    @ParameterizedTest
    @EnumSource
    void the_pool_replaces_an_aborted_connection(Pool kind) throws Exception {
        assertReplaced(kind, CancellableJdbc::wrap);
    }

    @ParameterizedTest
    @EnumSource
    void the_pool_replaces_an_aborted_connection_behind_a_lazy_proxy(Pool kind) throws Exception {
        assertReplaced(kind, pool -> CancellableJdbc.wrap(new LazyConnectionDataSourceProxy(pool)));
    }

    @ParameterizedTest
    @EnumSource
    void the_pool_replaces_an_evicted_connection_whose_socket_was_already_closed(Pool kind, @TempDir Path unused) throws Exception {
        try (var ledger = new Ledger(Ledger.Product.POSTGRESQL, unused); Pool.Open pool = kind.open(ledger.driver())) {
            ledger.run(() -> {
                try (Connection connection = CancellableJdbc.wrap(pool.source()).getConnection();
                        Statement statement = connection.createStatement()) {
                    ledger.cancel();
                    assertThatThrownBy(() -> statement.execute("select * from missing")).isInstanceOf(SQLException.class);
                    ledger.closeLastConnection();
                }
            });

            assertThat(ledger.defectOfNextConnection(pool.source())).isNull();
        }
    }

    private static void assertReplaced(Pool kind, UnaryOperator<DataSource> wrap) throws Exception {
        DatabaseServer server = Servers.get(Database.POSTGRESQL);
        try (Pool.Open pool = kind.open(new DriverManagerDataSource(server.url() + DIALECT.urlOptions()))) {
            var sql = new JdbcTemplate(pool.source());
            String aborted = sql.queryForObject(DIALECT.sessionId(), String.class);
            try {
                Throwable thrown = Canceller.cancelWhen(
                        () -> !server.query(DIALECT.sleepingSessions()).isEmpty(),
                        () -> FanOut.unlimited().run(() -> execute(wrap.apply(pool.source()))));

                assertThat(thrown).isInstanceOf(CancelledException.class);
                assertThat(sql.queryForObject(DIALECT.sessionId(), String.class)).isNotEqualTo(aborted);
            } finally {
                server.execute(DIALECT.killSession().formatted(aborted));
                await(() -> server.runningQueries().isEmpty());
            }
        }
    }

    private static void execute(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(IGNORES_CANCEL_REQUESTS);
        }
    }
}

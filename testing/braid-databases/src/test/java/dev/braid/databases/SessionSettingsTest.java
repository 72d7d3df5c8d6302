package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.databases.Ledger.Product;
import dev.braid.jdbc.CancellableJdbc;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests that the next borrower does not inherit what a cancelled task has done to its session. */
class SessionSettingsTest {

    private static final String SET_TENANT = "set @tenant = 'globex'";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            MARIADB    | set @tenant = 'globex'                          | 1
            MARIADB    | select @tenant := 'globex'                      | 1
            MARIADB    | select 'globex' into @tenant                    | 1
            MARIADB    | set local time_zone = '+05:00'                  | 1
            MARIADB    | lock tables ledger read                         | 1
            MARIADB    | begin not atomic set @tenant = 'globex'; end    | 1
            MARIADB    | select last_insert_id()                         | 0
            MARIADB    | insert into ledger values (0, 0)                | 0
            POSTGRESQL | set role braid                                  | 1
            POSTGRESQL | select set_config('app.tenant', 'globex', false) | 1
            POSTGRESQL | select setseed(0.5)                             | 1
            POSTGRESQL | select 1 as one into temp scratch               | 1
            POSTGRESQL | listen orders                                   | 1
            POSTGRESQL | select set_config('app.tenant', 'globex', true) | 0
            POSTGRESQL | set local lock_timeout = 0                      | 0
            POSTGRESQL | select pg_advisory_xact_lock(7)                 | 0
            SQLITE     | pragma foreign_keys = 1                         | 1
            SQLITE     | select count(*) from ledger                     | 0
            """)
    void a_cancelled_task_loses_its_connection_only_if_it_may_have_changed_the_session(Product product, String sql, int lost)
            throws Exception {
        try (var ledger = new Ledger(product, directory); Pool.Open pool = Pool.HIKARI.open(ledger.driver())) {
            ledger.run(() -> {
                try (Connection connection = CancellableJdbc.wrap(pool.source()).getConnection()) {
                    connection.createStatement().execute(sql);
                    ledger.stopClock();
                    ledger.cancel();
                }
            });
            pool.source().getConnection().close();

            assertThat(ledger.connectionsOpened()).isEqualTo(1 + lost);
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_next_borrower_does_not_inherit_a_variable_if_a_cancelled_query_skips_its_reset(Pool kind) throws Exception {
        try (var ledger = new Ledger(Product.MARIADB, directory); Pool.Open pool = kind.open(ledger.driver())) {
            ledger.run(() -> {
                try (Connection connection = CancellableJdbc.wrap(pool.source()).getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute(SET_TENANT);
                    assertThatThrownBy(() -> statement.execute("select " + ledger.gate())).isInstanceOf(SQLException.class);
                }
            });

            assertThat(new JdbcTemplate(pool.source()).queryForObject("select @tenant", String.class)).isNull();
        }
    }

    @Test
    void a_task_that_is_not_cancelled_passes_its_settings_on() throws Exception {
        try (var ledger = new Ledger(Product.MARIADB, directory); Pool.Open pool = Pool.HIKARI.open(ledger.driver())) {
            Canceller.PATIENT.run(() -> new JdbcTemplate(CancellableJdbc.wrap(pool.source())).execute(SET_TENANT));

            assertThat(new JdbcTemplate(pool.source()).queryForObject("select @tenant", String.class)).isEqualTo("globex");
        }
    }

    @Test
    void a_data_source_that_cannot_replace_its_connection_keeps_it_if_the_cancellation_affected_no_call() throws Exception {
        try (var ledger = new Ledger(Product.MARIADB, directory); Connection only = ledger.driver().getConnection()) {
            DataSource source = CancellableJdbc.wrap(new SingleConnectionDataSource(only, true));

            ledger.run(() -> {
                try (Connection connection = source.getConnection()) {
                    connection.createStatement().execute(SET_TENANT);
                    ledger.stopClock();
                    ledger.cancel();
                }
            });

            assertThat(only.isValid(0)).isTrue();
        }
    }
}

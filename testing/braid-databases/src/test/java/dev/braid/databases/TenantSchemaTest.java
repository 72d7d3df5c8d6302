package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.Scope;
import dev.braid.databases.Ledger.Product;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests multi-tenant programs, which select a schema on each connection. After a cancellation, the next borrower must not inherit that
 * schema.
 */
class TenantSchemaTest {

    /** Any schema other than the default one would do. */
    private static final String TENANT = "information_schema";

    private static final String SLOW_SETTING = "set search_path to public; select pg_sleep(86400)";

    enum Selection {
        SET_SCHEMA(Product.POSTGRESQL),
        SEARCH_PATH(Product.POSTGRESQL),
        SET_CONFIG(Product.POSTGRESQL),
        SET_CATALOG(Product.MARIADB),
        USE(Product.MARIADB);

        private final Product product;

        Selection(Product product) {
            this.product = product;
        }

        void select(Statement statement, String schema) throws SQLException {
            switch (this) {
                case SET_SCHEMA -> statement.getConnection().setSchema(schema);
                case SEARCH_PATH -> statement.execute("set search_path to " + schema);
                case SET_CONFIG -> statement.execute("select set_config('search_path', '" + schema + "', false)");
                case SET_CATALOG -> statement.getConnection().setCatalog(schema);
                case USE -> statement.execute("use " + schema);
            }
        }
    }

    private enum Borrowed { BEFORE_THE_BLOCK, IN_THE_BLOCK }

    private interface Task {
        void run(Statement statement) throws Exception;
    }

    @TempDir
    private Path directory;

    private Ledger ledger;
    private Pool.Open pool;
    private DataSource source;
    private String currentSchemaQuery;
    private String original;

    @AfterEach
    void close() throws SQLException {
        try (Ledger _ = ledger; Pool.Open _ = pool) {
            // Closes both resources. They are null if the server is not installed.
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_connection_is_evicted_if_a_cancelled_task_skips_the_schema_reset(Selection selection) throws Exception {
        open(selection.product);

        run(statement -> {
            selection.select(statement, TENANT);
            cancelDuringQuery(statement);
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(original);
    }

    @ParameterizedTest
    @EnumSource
    void a_loop_that_ignores_the_interrupt_does_not_leak_its_last_tenant_to_the_next_borrower(Selection selection) throws Exception {
        open(selection.product);

        run(statement -> {
            selection.select(statement, original);
            ledger.cancel();
            selection.select(statement, TENANT);
            statement.execute("select 1");
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(original);
    }

    @ParameterizedTest
    @EnumSource(names = {"SET_SCHEMA", "SET_CATALOG"})
    void a_tenant_that_is_selected_after_the_cancellation_is_not_mistaken_for_a_reset(Selection selection) throws Exception {
        open(selection.product);

        run(statement -> {
            ledger.cancel();
            selection.select(statement, TENANT);
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(original);
    }

    @ParameterizedTest
    @EnumSource(names = {"SET_SCHEMA", "SET_CATALOG"})
    void the_connection_is_reused_if_the_cancelled_task_resets_the_schema(Selection selection) throws Exception {
        open(selection.product);

        run(statement -> {
            selection.select(statement, TENANT);
            cancelDuringQuery(statement);
            selection.select(statement, original);
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(original);
        assertThat(ledger.connectionsOpened()).isOne();
    }

    @Test
    void the_connection_is_evicted_if_closing_it_rolls_back_the_schema_reset() throws Exception {
        open(Product.POSTGRESQL);

        run(statement -> {
            Connection connection = statement.getConnection();
            connection.setSchema(TENANT);
            connection.setAutoCommit(false);
            cancelDuringQuery(statement);
            connection.rollback();
            connection.setSchema(original);
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(original);
    }

    @Test
    void cancellation_outside_a_driver_call_leaves_the_schema_selected_as_an_unwrapped_pool_would() throws Exception {
        open(Product.POSTGRESQL);

        run(statement -> {
            statement.getConnection().setSchema(TENANT);
            ledger.cancel();
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(TENANT);
    }

    @Test
    void closing_a_connection_proxy_after_setSchema_does_not_fail_the_enclosing_cleanup_transaction() throws Exception {
        open(Product.POSTGRESQL);
        DataSource handles = CancellableJdbc.wrap(new TransactionAwareDataSourceProxy(source));

        Throwable thrown = ledger.run(() -> {
            ledger.cancel();
            new TransactionTemplate(new JdbcTransactionManager(source)).executeWithoutResult(_ -> assertThatCode(() -> {
                try (Connection handle = handles.getConnection(); Statement statement = handle.createStatement()) {
                    handle.setSchema(original);
                    statement.execute(ledger.insert(1));
                }
            }).doesNotThrowAnyException());
        });

        assertThat(thrown).isNull();
        assertThat(ledger.rows()).containsExactly(1);
    }

    @Test
    void closing_a_lazy_proxy_does_not_borrow_a_connection_just_to_evict_it() throws Exception {
        open(Product.POSTGRESQL);
        var lazy = new LazyConnectionDataSourceProxy(pool.source());
        lazy.checkDefaultConnectionProperties();

        ledger.run(() -> {
            try (Connection connection = CancellableJdbc.wrap(lazy).getConnection()) {
                ledger.cancel();
                connection.setSchema(TENANT);
            }
        });

        assertThat(schemaOfNextBorrower()).isEqualTo(original);
        assertThat(ledger.connectionsOpened()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {SLOW_SETTING, "select set_config('a.b', pg_sleep(86400)::text, false)"})
    void a_connection_returns_to_its_pool_if_a_scope_block_is_cancelled_while_selecting_the_tenant(String sql) throws Exception {
        assertThat(isClosedAfterCancelledBlock(Borrowed.IN_THE_BLOCK, sql)).isTrue();
    }

    @Test
    void a_connection_borrowed_in_a_scope_block_for_later_use_stays_open_after_a_cancelled_query() throws Exception {
        assertThat(isClosedAfterCancelledBlock(Borrowed.IN_THE_BLOCK, "select pg_sleep(86400)")).isFalse();
    }

    @Test
    void a_connection_borrowed_before_a_scope_block_stays_open_after_a_cancelled_set_statement() throws Exception {
        assertThat(isClosedAfterCancelledBlock(Borrowed.BEFORE_THE_BLOCK, SLOW_SETTING)).isFalse();
    }

    @Test
    void a_connection_stays_open_for_as_long_as_its_scope_block_runs() throws Exception {
        open(Product.POSTGRESQL);
        var clock = new SteppedClock();
        var closed = new CompletableFuture<Boolean>();

        Canceller.cancelWhen(clock, TenantSchemaTest::isSleeping, () -> PATIENT.interruptingBlock().scope((Scope<Exception> _) -> {
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                assertThatThrownBy(() -> statement.execute(SLOW_SETTING)).isInstanceOf(SQLException.class);
                Context.shielded().run(() -> elapse(clock));
                return closed.complete(connection.isClosed());
            }
        }));

        assertThat(closed).isCompletedWithValue(false);
    }

    /**
     * Cancels a scope's block while the block is executing {@code sql}, and returns whether Braid then closes the connection that the block
     * left open.
     */
    private boolean isClosedAfterCancelledBlock(Borrowed borrowed, String sql) throws Exception {
        open(Product.POSTGRESQL);
        var clock = new SteppedClock();
        var kept = new CompletableFuture<Connection>();

        Canceller.cancelWhen(clock, TenantSchemaTest::isSleeping, () -> {
            if (borrowed == Borrowed.BEFORE_THE_BLOCK) {
                kept.complete(source.getConnection());
            }
            PATIENT.interruptingBlock().scope((Scope<SQLException> _) -> {
                if (borrowed == Borrowed.IN_THE_BLOCK) {
                    kept.complete(source.getConnection());
                }
                return kept.join().createStatement().execute(sql);
            });
        });
        elapse(clock);

        try (Connection connection = kept.get()) {
            return connection.isClosed();
        }
    }

    private static boolean isSleeping() throws Exception {
        return !Servers.get(Database.POSTGRESQL).query(Dialect.of(Database.POSTGRESQL).sleepingSessions()).isEmpty();
    }

    private static void elapse(SteppedClock clock) throws Exception {
        clock.advance(Duration.ofMinutes(1));
        await(() -> clock.runningActions() == 0);
    }

    private void open(Product product) throws Exception {
        ledger = new Ledger(product, directory);
        pool = Pool.TOMCAT.open(ledger.driver()); // Tomcat's pool resets no session state
        source = CancellableJdbc.wrap(pool.source());
        currentSchemaQuery = product == Product.POSTGRESQL ? "select current_schema()" : "select database()";
        original = schemaOfNextBorrower();
    }

    private String schemaOfNextBorrower() {
        return new JdbcTemplate(pool.source()).queryForObject(currentSchemaQuery, String.class);
    }

    private void run(Task task) throws Exception {
        Throwable thrown = ledger.run(() -> {
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                task.run(statement);
            }
        });
        assertThat(thrown).doesNotThrowAnyException();
    }

    /**
     * Runs a query during which the task is cancelled. The table name is qualified because the table is in the original schema. The SQL
     * comment lets the ledger recognize the query.
     */
    private void cancelDuringQuery(Statement statement) {
        String sql = "select zero from " + original + ".ledger_gate for update /* " + ledger.gate() + " */";
        assertThatThrownBy(() -> statement.execute(sql)).isInstanceOf(SQLException.class);
        ledger.stopClock(); // a call that appeared to block would cause an eviction
    }
}

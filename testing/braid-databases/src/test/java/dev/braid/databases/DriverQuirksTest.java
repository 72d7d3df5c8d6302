package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.support.ManualHost;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.sqlite.Function;

/** Tests behavior that is specific to a single JDBC driver. */
public class DriverQuirksTest { // public, because H2 calls runHook

    private static final ScopedValue<TaskRunnable<SQLException>> HOOK = ScopedValue.newInstance();

    private final CancellableContext context = Context.current().withCancel();

    /** An SQL function, which H2 calls on the statement's thread. */
    public static int runHook() throws SQLException, InterruptedException {
        HOOK.orElse(() -> {}).run();
        return 1;
    }

    @ParameterizedTest(name = "the pool caches statements: {0}")
    @ValueSource(booleans = {false, true})
    void a_cancel_request_missed_by_h2_does_not_fail_the_next_statement(boolean caching) throws Exception {
        String sql = "select sum(hook()) from system_range(1, ?)"; // H2 checks for cancellation every 128 rows
        var pool = new BasicDataSource();
        pool.setUrl("jdbc:h2:mem:");
        pool.setPoolPreparedStatements(caching);
        try (pool; Connection connection = CancellableJdbc.wrap(pool).getConnection()) {
            connection.createStatement().execute("create alias hook for '" + getClass().getName() + ".runHook'");
            runCancelled(() -> {
                try (PreparedStatement first = connection.prepareStatement(sql)) {
                    first.setInt(1, 1);
                    ScopedValue.where(HOOK, () -> {
                        context.cancel();
                        first.cancel(); // simulates Braid's cancel request arriving before this function returns
                    }).call(first::execute);
                }
            });

            try (PreparedStatement next = connection.prepareStatement(sql)) {
                next.setInt(1, 1000);
                assertThat(numbers(next.executeQuery())).containsExactly(1000);
            }
        }
    }

    /**
     * While waiting for a lock, SQLite ignores cancel requests. The test simulates that wait with an SQL function. SQLite also always
     * ignores {@code Connection.abort}.
     */
    @Test
    void the_next_transaction_is_still_atomic_if_sqlite_stops_a_write_only_after_the_abort() throws Exception {
        var clock = new ManualHost();
        CancellableContext request = clock.call(() -> Context.current().withCancel());
        try (Connection driver = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = CancellableJdbc.wrap(driver).createStatement()) {
            Function.create(driver, "outlast_the_cleanup_time", new Function() {
                @Override
                protected void xFunc() throws SQLException {
                    request.cancel();
                    clock.advance(Duration.ofSeconds(2));
                    result(1);
                }
            });
            statement.execute("create table note (id int)");
            statement.getConnection().setAutoCommit(false);
            String write = "insert into note with n(i) as (values (0) union all select outlast_the_cleanup_time() from n) select i from n";

            assertThatThrownBy(() -> request.run(() -> FanOut.unlimited().run(() -> statement.execute(write))))
                    .isInstanceOf(CancelledException.class);
            statement.execute("insert into note values (2)");
            statement.getConnection().rollback();

            assertThat(numbers(statement.executeQuery("select id from note"))).isEmpty();
        }
    }

    @Test
    void the_rows_of_a_committed_write_stay_readable_although_postgresql_ignored_the_fetch_size() throws Exception {
        List<Integer> claimed = new ArrayList<>();
        try (Connection connection = CancellableJdbc.wrap(DriverManager.getConnection(Servers.get(Database.POSTGRESQL).url()));
                Statement statement = connection.createStatement()) {
            statement.execute("create temporary table job as select generate_series(1, 100) as id");
            statement.setFetchSize(10);

            runCancelled(() -> {
                ResultSet rows = statement.executeQuery("with claim as (delete from job returning id) select id from claim");
                context.cancel();
                claimed.addAll(numbers(rows));
            });
        }

        assertThat(claimed).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:", "jdbc:h2:mem:evicted", "jdbc:sqlite::memory:", "jdbc:sqlite:file:evicted?mode=memory"})
    void an_in_memory_database_is_rolled_back_instead_of_being_lost_with_its_connection(String url) throws Exception {
        try (Pool.Open pool = Pool.HIKARI.open(new DriverManagerDataSource(url))) {
            var sql = new JdbcTemplate(pool.source());
            sql.execute("create table note as select 1 as id");

            runCancelled(() -> {
                try (Connection connection = CancellableJdbc.wrap(pool.source()).getConnection();
                        Statement statement = connection.createStatement()) {
                    connection.setAutoCommit(false);
                    statement.execute("insert into note values (2)");
                    context.cancel();
                    statement.execute("insert into note values (3)");
                    connection.commit();
                }
            });

            assertThat(sql.queryForList("select id from note", Integer.class)).containsExactly(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"begin not atomic start transaction; do 1; end", "set autocommit = 0"})
    void a_mariadb_transaction_is_rolled_back_even_if_the_pool_does_not_know_about_it(String begin, @TempDir Path unused) throws Exception {
        try (var ledger = new Ledger(Ledger.Product.MARIADB, unused); Pool.Open pool = Pool.HIKARI.open(ledger.driver())) {
            ledger.run(() -> {
                try (Connection connection = CancellableJdbc.wrap(pool.source()).getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute(begin);
                    statement.execute(ledger.insert(1));
                    statement.execute(ledger.insert(ledger.gate()));
                }
            });

            assertThat(ledger.defectOfNextConnection(pool.source())).isNull();
            assertThat(ledger.rows()).isEmpty();
        }
    }

    @Test
    void a_failed_unlock_on_postgresql_evicts_the_connection_even_if_its_owner_was_not_cancelled(@TempDir Path unused) throws Exception {
        try (var ledger = new Ledger(Ledger.Product.POSTGRESQL, unused); Pool.Open pool = Pool.HIKARI.open(ledger.driver())) {
            try (Connection connection = CancellableJdbc.wrap(pool.source()).getConnection();
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute(ledger.lock());
                ledger.run(() -> statement.execute("select " + ledger.gate()));
                assertThatThrownBy(() -> statement.execute(ledger.unlock())).isInstanceOf(SQLException.class);
            }

            assertThat(ledger.defectOfNextConnection(pool.source())).isNull();
        }
    }

    private void runCancelled(TaskRunnable<SQLException> task) {
        FanOut patient = FanOut.unlimited().withCleanUpTime(Duration.ofHours(1));
        assertThatThrownBy(() -> context.run(() -> patient.run(task))).isInstanceOf(CancelledException.class);
    }

    private static List<Integer> numbers(ResultSet rows) throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        while (rows.next()) {
            numbers.add(rows.getInt(1));
        }
        return numbers;
    }
}

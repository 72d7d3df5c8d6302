package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.databases.Ledger.AtGate;
import dev.braid.databases.Ledger.Product;
import dev.braid.internal.host.Host;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.support.ManualHost;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests which writes a cancelled task can still commit, and which connections return to the pool. After each test, the next borrower must
 * get a clean connection.
 */
@ParameterizedClass
@EnumSource(Product.class)
class CancelledTransactionsTest {

    private static final String REJECTED = "HY008";
    private static final String ROLLED_BACK = "40000";

    private interface Task {
        void run(Connection connection, Statement statement) throws Exception;
    }

    enum Commit {
        METHOD, AUTO_COMMIT, SQL;

        void on(Statement statement) throws SQLException {
            switch (this) {
                case METHOD -> statement.getConnection().commit();
                case AUTO_COMMIT -> statement.getConnection().setAutoCommit(true);
                case SQL -> statement.execute("/* done */ COMMIT");
            }
        }
    }

    private final Product product;
    private Ledger ledger;
    private Pool.Open pool;
    private DataSource source;
    private int initialConnections;

    CancelledTransactionsTest(Product product) {
        this.product = product;
    }

    @BeforeEach
    void openLedger(@TempDir Path directory) throws Exception {
        ledger = new Ledger(product, directory);
        open(Pool.TOMCAT); // Tomcat's pool does the least to repair a returned connection
    }

    @AfterEach
    void checkNextBorrower() throws SQLException {
        if (ledger != null) { // null if the server is not installed
            try (Ledger _ = ledger; Pool.Open _ = pool) {
                List<Integer> stored = ledger.rows();
                assertThat(ledger.defectOfNextConnection(pool.source())).isNull();
                assertThat(ledger.rows()).isEqualTo(stored);
            }
        }
    }

    // A cancelled task cannot continue an open transaction

    @ParameterizedTest
    @ValueSource(strings = {"setAutoCommit", "BEGIN", "a statement after a commit"})
    void the_next_statement_of_an_open_transaction_is_rejected_after_cancellation(String openedBy) throws Exception {
        run((connection, statement) -> {
            switch (openedBy) {
                case "setAutoCommit" -> connection.setAutoCommit(false);
                case "BEGIN" -> statement.execute("BEGIN");
                default -> {
                    connection.setAutoCommit(false);
                    connection.commit();
                    statement.execute(ledger.insert(1));
                }
            }
            ledger.cancel();
            assertFailsWith(REJECTED, () -> statement.execute(ledger.insert(2)));
        });

        assertThat(ledger.rows()).isEmpty();
    }

    @Test
    void a_loop_that_rolls_back_and_continues_stores_none_of_its_remaining_rows() throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            for (int row = 2; row < 10; row++) {
                try {
                    statement.execute(ledger.insert(row));
                } catch (SQLException _) {
                    connection.rollback();
                }
            }
            connection.commit();
        });

        assertThat(ledger.rows()).isEmpty();
    }

    @Test
    void the_entries_of_a_rejected_batch_are_not_stored_with_the_next_batch() throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            statement.addBatch(ledger.insert(2));
            assertFailsWith(REJECTED, statement::executeBatch);
            connection.rollback();
            statement.addBatch(ledger.insert(99));
            statement.executeBatch();
            connection.commit();
        });

        assertThat(ledger.rows()).containsExactly(99);
    }

    // An incomplete transaction cannot commit

    @ParameterizedTest
    @EnumSource
    void committing_after_a_rejected_statement_fails_and_rolls_back_the_transaction(Commit commit) throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            assertFailsWith(REJECTED, () -> statement.execute(ledger.insert(2)));
            assertFailsWith(ROLLED_BACK, () -> commit.on(statement));
            assertThat(connection.getAutoCommit()).isEqualTo(commit == Commit.AUTO_COMMIT);
            connection.setAutoCommit(true);
        });

        assertThat(ledger.rows()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void neither_a_savepoint_nor_a_shield_lets_a_cancelled_task_commit_an_incomplete_transaction(Commit commit) throws Exception {
        runInTransaction((connection, statement) -> {
            Savepoint savepoint = connection.setSavepoint();
            cancelDuring(statement, "select " + ledger.gate());
            Context.shielded().run(() -> {
                connection.rollback(savepoint);
                statement.execute(ledger.insert(3));
                assertFailsWith(ROLLED_BACK, () -> commit.on(statement));
            });
        });

        assertThat(ledger.rows()).isEmpty();
    }

    @Test
    void an_incomplete_transaction_rejects_calls_that_may_commit_implicitly() throws Exception {
        runInTransaction((connection, statement) -> {
            cancelDuring(statement, "select " + ledger.gate());
            assertThat(Thread.interrupted()).isTrue();
            assertFailsWith(REJECTED, () -> statement.execute("drop table if exists scratch"));
            assertFailsWith(REJECTED, () -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE));
        });

        assertThat(ledger.rows()).isEmpty();
    }

    @Test
    void restoring_auto_commit_does_not_commit_a_new_transaction_that_was_interrupted_midway() throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            connection.commit();
            statement.execute(ledger.insert(2));
            assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
            assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true));
        });

        assertThat(ledger.rows()).containsExactly(1);
    }

    /** Simulates a task that notices its interrupt only when a cancellation check throws, just after the last insert. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void restoring_auto_commit_does_not_commit_a_transaction_that_started_after_the_interrupt(int earlierCommits) throws Exception {
        run((connection, statement) -> {
            ledger.cancel();
            connection.setAutoCommit(false);
            for (int row = 0; row < earlierCommits; row++) {
                statement.execute(ledger.insert(row));
                connection.commit();
            }
            statement.execute(ledger.insert(7));
            assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true));
        });

        assertThat(ledger.rows()).hasSize(earlierCommits).doesNotContain(7);
    }

    @ParameterizedTest
    @EnumSource(names = {"METHOD", "SQL"})
    void an_uncancelled_owner_can_commit_unless_the_database_has_rolled_back_the_transaction(Commit commit) throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(ledger.insert(1));

            assertThat(ledger.run(() -> statement.execute(ledger.insert(ledger.gate())))).isInstanceOf(SQLException.class);

            if (product == Product.MARIADB) {
                commit.on(statement);
            } else {
                Throwable _ = catchThrowable(() -> statement.execute(ledger.insert(2))); // succeeds on SQLite
                assertFailsWith(ROLLED_BACK, () -> commit.on(statement));
            }
        }

        assertThat(ledger.rows()).isEqualTo(product == Product.MARIADB ? List.of(1) : List.of());
    }

    /** For example, the owner may be a server's request thread. That thread is not running a task, but its context can be cancelled. */
    @ParameterizedTest
    @ValueSource(strings = {"a plain thread", "the block of a scope", "a task without interrupts"})
    void an_owner_that_braid_never_interrupts_cannot_commit_once_its_context_is_cancelled(String owner) throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(ledger.insert(1));
            ledger.run(() -> {
                ledger.cancel();
                statement.execute(ledger.insert(2));
            });
            CancellableContext request = Context.detached().withCancel();
            var thrown = new AtomicReference<@Nullable Throwable>();
            TaskCallable<Boolean, RuntimeException> commit = () -> {
                request.cancel();
                thrown.set(catchThrowable(connection::commit));
                return true;
            };

            Throwable _ = catchThrowable(() -> request.call(() -> switch (owner) {
                case "a plain thread" -> commit.call();
                case "the block of a scope" -> FanOut.unlimited().scope((Scope<RuntimeException> _) -> commit.call());
                default -> FanOut.unlimited().withoutInterrupts().call(commit);
            }));

            assertThat(thrown.get()).isInstanceOf(SQLTransactionRollbackException.class);
        }

        assertThat(ledger.rows()).isEmpty();
    }

    @Test
    void a_scope_block_can_still_commit_after_cancelling_its_own_scope() throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(ledger.insert(1));
            ledger.run(() -> {
                ledger.cancel();
                statement.execute(ledger.insert(2));
            });

            FanOut.unlimited().scope((Scope<SQLException> scope) -> {
                scope.cancel(new IllegalStateException("no longer needed"));
                connection.commit();
                return true;
            });
        }

        assertThat(ledger.rows()).containsExactly(1);
    }

    @Test
    void restoring_auto_commit_outside_the_cancelled_task_does_not_commit_its_partial_work() throws Exception {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            ledger.run(() -> {
                statement.execute(ledger.insert(1));
                ledger.cancel();
                statement.execute(ledger.insert(2));
            });

            assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true));
        }

        assertThat(ledger.rows()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_transaction_manager_that_bypasses_the_wrapper_cannot_commit_after_a_cancelled_write(Pool kind) throws Exception {
        use(kind);
        var sql = new JdbcTemplate(CancellableJdbc.wrap(new TransactionAwareDataSourceProxy(pool.source())));

        Throwable thrown = ledger.run(() -> new TransactionTemplate(new JdbcTransactionManager(pool.source())).executeWithoutResult(_ -> {
            sql.update(ledger.insert(1));
            assertThatThrownBy(() -> sql.update(ledger.insert(ledger.gate()))).isInstanceOf(DataAccessException.class);
            Thread.interrupted(); // clear the interrupt, which by itself might make the unwrapped commit fail
        }));

        assertThat(thrown).isInstanceOf(RuntimeException.class);
        assertThat(ledger.rows()).isEmpty();
    }

    /** While a cursor is open, SQLite fails every statement after a cancel request, even a rollback. */
    @Test
    void the_next_transaction_is_still_atomic_after_a_write_is_cancelled_with_a_cursor_open() throws Exception {
        runInTransaction((connection, statement) -> {
            try (Statement query = connection.createStatement(); ResultSet rows = query.executeQuery("select 1 union select 2")) {
                assertThat(rows.next()).isTrue();
                cancelDuring(statement, ledger.insert(ledger.gate()));
                connection.rollback();
                if (product == Product.SQLITE) {
                    assertFailsWith(REJECTED, rows::next); // returning false would silently truncate the result
                }
            }
            statement.execute(ledger.insert(2));
            connection.rollback();
        });

        assertThat(ledger.rows()).isEmpty();
    }

    // What a cancelled task can still store

    @ParameterizedTest
    @EnumSource(names = {"METHOD", "AUTO_COMMIT"})
    void a_task_cancelled_after_its_last_statement_can_still_commit(Commit commit) throws Exception {
        runInTransaction((_, statement) -> {
            ledger.cancel();
            commit.on(statement);
        });

        assertThat(ledger.rows()).containsExactly(1);
        assertThat(connectionsLost()).isZero();
    }

    @Test
    void a_transaction_commits_if_its_last_statement_finishes_before_the_cancel_request() throws Exception {
        Throwable thrown = ledger.run(AtGate.FINISHES, () -> {
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute(ledger.insert(ledger.gate()));
                connection.commit();
                connection.setAutoCommit(true);
            }
        });

        assertThat(thrown).isNull();
        assertThat(ledger.rows()).containsExactly(0);
    }

    @Test
    void a_shielded_statement_can_complete_an_open_transaction() throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            Context.shielded().run(() -> statement.execute(ledger.insert(2)));
            connection.setAutoCommit(true);
        });

        assertThat(ledger.rows()).containsExactly(1, 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"METHOD", "AUTO_COMMIT"})
    void a_cancelled_task_can_commit_a_new_transaction_after_rolling_back(Commit commit) throws Exception {
        runInTransaction((connection, statement) -> {
            cancelDuring(statement, ledger.insert(ledger.gate()));
            connection.rollback();
            statement.execute(ledger.insert(97));
            Context.shielded().run(() -> statement.execute(ledger.insert(98)));
            statement.execute(ledger.insert(99));
            commit.on(statement);
        });

        assertThat(ledger.rows()).containsExactly(97, 98, 99);
        assertThat(connectionsLost()).isZero();
    }

    /**
     * Writes in Spring's {@code afterCommit} callbacks are committed by restoring auto-commit. Spring would swallow an exception from
     * {@code setAutoCommit}.
     */
    @Test
    void restoring_auto_commit_stores_a_write_that_follows_the_commit() throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            connection.commit();
            statement.execute(ledger.insert(99));
            connection.setAutoCommit(true);
        });

        assertThat(ledger.rows()).containsExactly(1, 99);
    }

    @Test
    void a_new_transaction_may_recover_from_its_own_errors() throws Exception {
        run((connection, statement) -> {
            cancelDuring(statement, "select " + ledger.gate());
            connection.setAutoCommit(false);
            statement.execute(ledger.insert(99));
            Savepoint savepoint = connection.setSavepoint();
            assertThatThrownBy(() -> statement.execute("select * from missing")).isInstanceOf(SQLException.class);
            connection.rollback(savepoint);
            connection.commit();
        });

        assertThat(ledger.rows()).containsExactly(99);
    }

    // Eviction

    @ParameterizedTest
    @EnumSource
    void cancelling_a_script_evicts_the_connection_but_the_next_write_on_that_connection_is_stored(Pool kind) throws Exception {
        use(kind);

        run((_, statement) -> {
            String script = product == Product.MARIADB // where a script that writes is never stopped
                    ? "set @zero = " + ledger.gate()
                    : ledger.script(List.of(ledger.insert(1), ledger.insert(ledger.gate())));
            assertThatThrownBy(() -> statement.executeUpdate(script)).isInstanceOf(SQLException.class);
            statement.execute(ledger.insert(99));
        });

        assertThat(ledger.rows()).containsExactly(99);
        assertThat(connectionsLost()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void a_rejected_unlock_evicts_its_connection_even_behind_a_lazy_proxy(Pool kind) throws Exception {
        use(kind);
        source = CancellableJdbc.wrap(new LazyConnectionDataSourceProxy(kind == Pool.HIKARI ? source : pool.source()));

        runInTransaction((_, statement) -> {
            statement.execute(ledger.lock());
            ledger.cancel();
            assertFailsWith(REJECTED, () -> statement.execute(ledger.unlock()));
        });

        assertThat(connectionsLost()).isOne();
    }

    /** In a transaction of short queries, most timeouts occur between queries. Evicting the connection each time would drain the pool. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            select count(*) from ledger where id in (1, 2) | 0
            select release_job(id) from ledger             | 1
            delete from ledger                             | 1
            """)
    void rejecting_a_statement_evicts_the_connection_unless_the_statement_only_reads_tables(String sql, int lost) throws Exception {
        runInTransaction((connection, statement) -> {
            ledger.cancel();
            assertFailsWith(REJECTED, () -> statement.execute(sql));
            assertFailsWith(REJECTED, () -> statement.execute(sql));
            assertFailsWith(ROLLED_BACK, connection::commit);
        });

        assertThat(ledger.rows()).isEmpty();
        assertThat(connectionsLost()).isEqualTo(lost);
    }

    @ParameterizedTest
    @EnumSource
    void a_statement_that_fails_after_the_interrupt_evicts_its_connection(Pool kind) throws Exception {
        use(kind);

        run((_, statement) -> {
            ledger.cancel();
            assertThatThrownBy(() -> statement.execute("select * from missing")).isInstanceOf(SQLException.class);
        });

        assertThat(connectionsLost()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void cancelling_an_ordinary_statement_evicts_no_connection_inside_or_outside_a_transaction(Pool kind) throws Exception {
        use(kind);

        for (String sql : List.of("/* load Order; */ select ';', " + ledger.gate() + ";", "-- it's new\n" + ledger.insert(ledger.gate()),
                "select " + ledger.gate() + " as widget_lock")) {
            if (product != Product.MARIADB || !sql.contains("insert")) { // MariaDB's auto-commit writes are never stopped
                run((_, statement) -> cancelDuring(statement, sql));
            }
            runInTransaction((_, statement) -> cancelDuring(statement, sql));
            run((_, statement) -> {
                statement.execute("BEGIN");
                statement.execute(ledger.insert(1));
                cancelDuring(statement, sql);
            });
        }

        assertThat(ledger.rows()).isEmpty();
        // c3p0 would evict a SQLite connection: c3p0 validates the connection right after an error, while SQLite is still failing every
        // call.
        if (kind != Pool.C3P0 || product != Product.SQLITE) {
            assertThat(connectionsLost()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_rejected_setAutoCommit_evicts_the_connection_only_if_a_lock_may_still_be_held(int locks) throws Exception {
        runInTransaction((connection, statement) -> {
            statement.execute(locks == 0 ? "select 1" : ledger.lock());
            cancelDuring(statement, "select " + ledger.gate());
            assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true));
        });

        assertThat(connectionsLost()).isEqualTo(locks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"skipped", "in finally"})
    void a_cancelled_query_evicts_its_connection_if_the_task_has_created_a_temporary_table(String drop) throws Exception {
        run((_, statement) -> {
            statement.execute("create temporary table scratch (id int)");
            cancelDuring(statement, "select " + ledger.gate());
            if (drop.equals("in finally")) {
                statement.execute("drop table scratch");
            }
        });

        assertThat(connectionsLost()).isOne();
    }

    @Test
    void a_cancelled_query_evicts_its_connection_if_a_lock_is_left_behind() throws Exception {
        run((_, statement) -> {
            statement.execute(ledger.lock());
            statement.execute(ledger.lock());
            cancelDuring(statement, "select " + ledger.gate());
            statement.execute(ledger.unlock());
        });

        assertThat(connectionsLost()).isOne();
    }

    // Connections that are not closed

    @ParameterizedTest
    @EnumSource
    void a_connection_left_open_after_a_rejected_unlock_returns_to_its_pool(Pool kind) throws Exception {
        use(kind);
        Connection connection = leftOpenBy((borrowed, statement) -> {
            borrowed.setAutoCommit(false);
            statement.execute(ledger.insert(1));
            statement.execute(ledger.lock());
            ledger.cancel();
            assertFailsWith(REJECTED, () -> statement.execute(ledger.unlock()));
        });

        assertIsReclaimed(connection);
        assertThat(ledger.rows()).isEmpty();
    }

    @Test
    void an_idle_worker_does_not_keep_the_connection_that_its_timed_out_task_left_open() throws Exception {
        var clock = new ManualHost();
        var borrowed = new CompletableFuture<Connection>();
        FanOut policy = FanOut.limit(1).withWindow(1).withTaskTimeout(Duration.ofSeconds(1)).keepingLateResults();
        Iterator<String> tasks = List.of("read", "leak", "unstarted").iterator(); // its reader outlives the timeout
        try (Stream<Thread> results = clock.call(() -> policy.stream(tasks, task -> {
            if (task.equals("leak")) {
                Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                connection.setAutoCommit(false);
                statement.execute(ledger.insert(1));
                clock.advance(Duration.ofSeconds(1));
                borrowed.complete(connection);
                assertFailsWith(REJECTED, () -> statement.execute(ledger.insert(2)));
            }
            return Thread.currentThread();
        }))) {
            Iterator<Thread> reader = results.iterator();
            Thread worker = reader.next();
            try (Connection connection = borrowed.join()) {
                Polling.await(() -> !worker.isAlive() || LockSupport.getBlocker(worker) instanceof Host.IdleWait);

                clock.advance(Duration.ofSeconds(2));

                assertThat(connection.isClosed()).isTrue();
                assertThat(reader).toIterable().hasSize(2).startsWith(worker);
            }
        }
    }

    @Test
    void a_connection_returns_to_the_pool_if_a_cancelled_task_rolls_back_but_never_calls_close() throws Exception {
        Connection connection = leftOpenBy((borrowed, statement) -> {
            borrowed.setAutoCommit(false);
            cancelDuring(statement, "select " + ledger.gate());
            borrowed.rollback();
        });

        assertIsReclaimed(connection);
        assertThat(connectionsLost()).isZero();
    }

    @Test
    void a_connection_stays_open_for_as_long_as_its_task_runs() throws Exception {
        runInTransaction((connection, statement) -> {
            cancelDuring(statement, "select " + ledger.gate());
            assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true));
            Context.shielded().run(() -> ledger.elapse(Duration.ofSeconds(5)));
            statement.execute(ledger.insert(99));
        });

        assertThat(ledger.rows()).containsExactly(99);
    }

    @Test
    void a_connection_stays_open_if_other_code_uses_it_after_the_task_has_finished() throws Exception {
        try (Connection connection = leftOpenBy((_, statement) -> cancelDuring(statement, "select " + ledger.gate()));
                Statement statement = connection.createStatement()) {
            ledger.elapse(Duration.ofSeconds(5));
            statement.execute(ledger.insert(99));
        }

        assertThat(ledger.rows()).containsExactly(99);
    }

    @ParameterizedTest
    @ValueSource(strings = {"owner", "task"})
    void a_connection_that_was_lent_to_a_task_stays_open(String wrappedBy) throws Exception {
        try (Connection bare = pool.source().getConnection(); Statement owners = bare.createStatement()) {
            Connection lent = wrappedBy.equals("owner") ? CancellableJdbc.wrap(bare) : bare;
            assertThat(ledger.run(() -> {
                Connection connection = CancellableJdbc.wrap(lent);
                connection.setAutoCommit(false);
                cancelDuring(connection.createStatement(), "select " + ledger.gate());
                assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true));
            })).isNull();

            ledger.elapse(Duration.ofSeconds(5));
            owners.execute(ledger.insert(99));
        }

        assertThat(ledger.rows()).containsExactly(99);
    }

    @ParameterizedTest
    @EnumSource
    void a_connection_left_open_after_a_rejected_setAutoCommit_returns_to_its_pool(Pool kind) throws Exception {
        use(kind);
        var clock = new ManualHost();
        Connection connection = refuseAutoCommit(clock);

        clock.advance(Duration.ofSeconds(1));

        assertThat(connection.isClosed()).isTrue();
        assertThat(connectionsLost()).isZero();
    }

    @Test
    void a_connection_stays_open_if_it_is_used_after_a_rejected_setAutoCommit() throws Exception {
        var clock = new ManualHost();
        try (Connection connection = refuseAutoCommit(clock); Statement statement = connection.createStatement()) {
            clock.advance(Duration.ofHours(1));
            statement.execute(ledger.insert(99));
        }

        assertThat(ledger.rows()).containsExactly(99);
    }

    @Test
    void closing_a_connection_rolls_back_the_transaction_if_the_pool_disables_auto_commit() throws Exception {
        try (Connection connection = pool.source().getConnection()) {
            connection.setAutoCommit(false); // Tomcat's pool does not reset this for the next borrower
        }
        source = CancellableJdbc.wrap(new LazyConnectionDataSourceProxy(pool.source()));

        run((_, statement) -> {
            statement.execute(ledger.insert(1));
            cancelDuring(statement, "select " + ledger.gate());
        });
        try (Connection next = pool.source().getConnection()) {
            next.setAutoCommit(true);
        }

        assertThat(ledger.rows()).isEmpty();
        assertThat(connectionsLost()).isZero();
    }

    private Connection refuseAutoCommit(ManualHost clock) throws Exception {
        Connection connection = source.getConnection();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            ledger.run(() -> statement.execute("select " + ledger.gate()));
        }
        clock.run(() -> assertFailsWith(ROLLED_BACK, () -> connection.setAutoCommit(true)));
        return connection;
    }

    /** Runs a task that borrows a connection and does not close it. */
    private Connection leftOpenBy(Task task) throws Exception {
        var borrowed = new CompletableFuture<Connection>();
        Throwable thrown = ledger.run(() -> {
            Connection connection = source.getConnection();
            borrowed.complete(connection);
            task.run(connection, connection.createStatement());
        });
        assertThat(thrown).doesNotThrowAnyException();
        return borrowed.join();
    }

    private void assertIsReclaimed(Connection connection) throws Exception {
        try (connection) { // close the connection even if the assertion fails, so that its locks do not block other tests
            ledger.elapse(Duration.ofSeconds(2));
            assertThat(connection.isClosed()).isTrue();
        }
    }

    private void use(Pool kind) throws SQLException {
        pool.close();
        open(kind);
    }

    private void open(Pool kind) throws SQLException {
        pool = kind.open(ledger.driver());
        source = CancellableJdbc.wrap(pool.source());
        source.getConnection().close();
        initialConnections = ledger.connectionsOpened();
    }

    /** Runs a task in a transaction that has inserted row 1. */
    private void runInTransaction(Task task) throws Exception {
        run((connection, statement) -> {
            connection.setAutoCommit(false);
            statement.execute(ledger.insert(1));
            task.run(connection, statement);
        });
    }

    private void run(Task task) throws Exception {
        Throwable thrown = ledger.run(() -> {
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                task.run(connection, statement);
            }
        });
        assertThat(thrown).doesNotThrowAnyException();
    }

    private int connectionsLost() throws SQLException {
        pool.source().getConnection().close();
        return ledger.connectionsOpened() - initialConnections;
    }

    private static void cancelDuring(Statement statement, String sql) {
        assertThatThrownBy(() -> statement.execute(sql)).isInstanceOf(SQLException.class);
    }

    private static void assertFailsWith(String state, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
    }
}

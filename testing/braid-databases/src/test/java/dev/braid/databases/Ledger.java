package dev.braid.databases;

import static dev.braid.databases.Canceller.PATIENT;
import static dev.braid.databases.Polling.await;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.sqlite.Function;

/**
 * A table of numbered rows in a real database, with support for cancelling a task at an exact point while the task is writing to the table.
 * To be cancelled between statements, the task calls {@link #cancel()}. To be cancelled during a statement, the task includes the blocking
 * {@link #gate()} expression in the SQL.
 */
final class Ledger implements AutoCloseable {

    enum Product { POSTGRESQL, MARIADB, SQLITE }

    /** What happens to a statement blocked in the {@link #gate()} expression after its task is cancelled. */
    enum AtGate { STAYS_BLOCKED, FINISHES }

    private final Product product;
    private final @Nullable DatabaseServer server;
    private final DataSource driver;
    private final Connection adminConnection;
    private final JdbcTemplate admin;

    /** All physical connections opened so far. The pools' own threads add to this list. */
    private final List<Connection> connections = new CopyOnWriteArrayList<>();

    /** Separates the rows and locks of successive scenarios, because an abandoned session may outlive its scenario. */
    private int scenario;

    private SteppedClock clock = new SteppedClock();
    private CancellableContext context = Context.detached().withCancel();
    private AtGate atGate = AtGate.STAYS_BLOCKED;

    /** Whether {@link #run} must leave the clock alone; set by the running task, and cleared before the next task starts. */
    private volatile boolean clockStopped;

    Ledger(Product product, Path directory) throws Exception {
        this.product = product;
        String url;
        if (product == Product.SQLITE) {
            server = null;
            url = "jdbc:sqlite:" + directory.resolve("ledger.db") + "?synchronous=off&busy_timeout=600000";
        } else {
            Database database = Database.valueOf(product.name());
            server = Servers.get(database);
            url = server.url() + Dialect.of(database).urlOptions();
        }
        driver = new DriverManagerDataSource(url) {
            @Override
            protected Connection getConnectionFromDriverManager(String address, Properties properties) throws SQLException {
                return register(super.getConnectionFromDriverManager(address, properties));
            }
        };
        adminConnection = DriverManager.getConnection(url);
        admin = new JdbcTemplate(new SingleConnectionDataSource(adminConnection, true));
        admin.execute("create table ledger (scenario int, id int)");
        admin.execute("create table ledger_gate (zero int)");
        admin.execute("insert into ledger_gate values (0)");
        if (product == Product.MARIADB) {
            admin.execute("create or replace function pass_gate() returns int return (select zero from ledger_gate for update)");
        }
    }

    DataSource driver() {
        return driver;
    }

    int connectionsOpened() {
        return connections.size();
    }

    /** Closes the most recently opened physical connection without notifying the pool, just as an interrupt would. */
    void closeLastConnection() throws SQLException {
        connections.getLast().close();
    }

    void startScenario() {
        scenario++;
    }

    /** Returns the committed rows of the current scenario. */
    List<Integer> rows() {
        return admin.query("select id from ledger where scenario = " + scenario + " order by id", (row, _) -> row.getInt(1));
    }

    String insert(Object id) {
        return "insert into ledger values (" + scenario + ", " + id + ")";
    }

    /** Returns an SQL expression that evaluates to 0. The task is cancelled while the database is evaluating this expression. */
    String gate() {
        return choose(
                "(select zero from ledger_gate for update)",
                "pass_gate()", // uses a function, because Braid treats an INSERT with a subquery specially on MariaDB
                "(with recursive n(i) as (select 0 union all select i + 1 from n where gate_is_closed(i)) select min(i) from n)");
    }

    /** Returns a single JDBC statement that runs {@code statements} in a transaction of its own, like a stored procedure. */
    String script(List<String> statements) {
        String body = String.join("; ", statements) + "; commit";
        return product == Product.MARIADB ? "begin not atomic start transaction; " + body + "; end" : "begin; " + body;
    }

    /** Returns SQL that takes a session-level lock. SQLite has no such locks, so a session setting is used instead. */
    String lock() {
        return choose("select pg_advisory_lock(#)", "select get_lock('#', 86400)", "pragma recursive_triggers = 1");
    }

    String unlock() {
        return choose("select pg_advisory_unlock(#)", "select release_lock('#')", "pragma recursive_triggers = 0");
    }

    /**
     * Borrows the pool's connection and describes what is wrong with it. Returns null if the connection is clean. Leaves no rows behind.
     */
    @Nullable String defectOfNextConnection(DataSource pool) {
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
            try (var locks = statement.executeQuery(choose(
                    "select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()",
                    "select is_used_lock('#') = connection_id()",
                    "pragma recursive_triggers"))) {
                if (locks.next() && locks.getInt(1) != 0) {
                    return "it still holds the lock";
                }
            }
            statement.execute(insert(-1));
            if (!rows().contains(-1)) {
                return "it loses acknowledged writes";
            }
            connection.setAutoCommit(false);
            statement.execute(insert(-2));
            connection.rollback();
            connection.setAutoCommit(true);
            int stored = statement.executeUpdate("delete from ledger where id < 0 and scenario = " + scenario);
            return stored == 1 ? null : "it keeps rows that were rolled back";
        } catch (SQLException e) {
            return "it fails: " + e.getMessage();
        }
    }

    /** Cancels the running task. */
    void cancel() {
        context.cancel();
    }

    /**
     * Stops the clock for the rest of the running task, which must not block again. Otherwise the clock keeps advancing during the task's
     * cleanup, and on a busy machine Braid may treat a quick call as blocked.
     */
    void stopClock() {
        clockStopped = true;
    }

    @Nullable Throwable run(TaskRunnable<Exception> task) throws Exception {
        return run(AtGate.STAYS_BLOCKED, task);
    }

    /** Runs a task that is cancelled partway through. Returns the exception that the task threw, or null if the task returned normally. */
    @Nullable Throwable run(AtGate fate, TaskRunnable<Exception> task) throws Exception {
        var outcome = new CompletableFuture<@Nullable Throwable>();
        clock = new SteppedClock();
        clockStopped = false;
        atGate = fate;
        context = clock.call(() -> Context.current().withCancel());
        var call = new FutureTask<>(() -> runAsTask(task, outcome));
        closeGate();
        try {
            Thread.startVirtualThread(call);
            await(() -> call.isDone() || context.isCancelled() || isStatementAtGate());
            if (call.isDone() && !context.isCancelled()) {
                throw new AssertionError("the task finished before it was cancelled", outcome.getNow(null));
            }
            context.cancel();
            if (fate == AtGate.STAYS_BLOCKED) { // Braid sends cancel requests only as the clock advances
                await(() -> {
                    if (!clockStopped) {
                        clock.step();
                    }
                    return outcome.isDone() || call.isDone();
                });
            }
        } finally {
            adminConnection.setAutoCommit(true);
        }
        call.get();
        await(() -> !isStatementAtGate());
        return outcome.getNow(null);
    }

    /** Advances the clock that the last task used, and waits for any actions started by expired timers. */
    void elapse(Duration time) throws Exception {
        clock.advance(time);
        await(() -> clock.runningActions() == 0);
    }

    @Override
    public void close() throws SQLException {
        try (adminConnection) {
            admin.execute("drop table ledger");
            admin.execute("drop table ledger_gate");
        }
    }

    private Connection register(Connection connection) throws SQLException {
        connections.add(connection);
        if (product == Product.SQLITE) {
            Function.create(connection, "gate_is_closed", new Function() {
                @Override
                protected void xFunc() throws SQLException {
                    cancel();
                    // Without the wrapper, the task is interrupted but no cancel request is sent. Open the gate in that case, because
                    // nothing else would ever stop the statement.
                    result(atGate == AtGate.STAYS_BLOCKED && !Thread.currentThread().isInterrupted() ? 1 : 0);
                }
            });
        }
        return connection;
    }

    private String choose(String postgresql, String mariadb, String sqlite) {
        String sql = switch (product) {
            case POSTGRESQL -> postgresql;
            case MARIADB -> mariadb;
            case SQLITE -> sqlite;
        };
        return sql.replace("#", String.valueOf(scenario));
    }

    private boolean runAsTask(TaskRunnable<Exception> task, CompletableFuture<@Nullable Throwable> outcome) throws InterruptedException {
        try {
            context.run(() -> PATIENT.run(() -> {
                try {
                    task.run();
                    outcome.complete(null);
                } catch (Throwable t) {
                    outcome.complete(t);
                }
            }));
        } catch (CancelledException _) {
            // Expected. The tests check the task's own outcome instead.
        }
        return true;
    }

    private void closeGate() throws SQLException {
        if (server != null) {
            adminConnection.setAutoCommit(false);
            admin.execute("update ledger_gate set zero = 0");
        }
    }

    private boolean isStatementAtGate() throws SQLException {
        return server != null && server.runningQueries().stream().anyMatch(sql -> sql.contains(gate()));
    }
}

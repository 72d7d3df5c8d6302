package dev.braid.databases;

import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import dev.braid.jdbc.CancellableJdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a MariaDB quirk: after a cancel request, the server may evaluate subqueries as NULL and report success. With an ordinary subquery,
 * this happens only if the request arrives within a window of microseconds. These tests use a subquery that waits for a named lock, which
 * triggers the quirk every time.
 */
class CancelledSubqueriesTest {

    private static final Duration CLEANUP_TIME = Duration.ofHours(1);
    private static final String SUBQUERY = "(select get_lock('subquery', 86400))";
    private static final String INSERT = "insert into answer values (" + SUBQUERY + ")";

    private final SteppedClock clock = new SteppedClock();
    private DatabaseServer server;
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void takeLock() throws Exception {
        server = Servers.get(Database.MARIADB);
        server.execute("create table answer (id int)");
        server.execute("do get_lock('subquery', 86400)");
        connection = CancellableJdbc.wrap(server.connect());
        statement = connection.createStatement();
    }

    @AfterEach
    void dropTable() throws SQLException {
        if (connection != null) { // null if the server is not installed
            releaseLock();
            connection.close();
            server.execute("drop table answer");
        }
    }

    @Test
    void a_cancelled_query_fails_instead_of_returning_null() throws Exception {
        assertThat(awaitFailure(cancelDuring("select " + SUBQUERY))).isInstanceOf(SQLException.class);
    }

    @Test
    void a_cancelled_write_fails_and_cannot_be_committed_even_by_an_uncancelled_transaction_owner() throws Exception {
        connection.setAutoCommit(false);

        assertThat(awaitFailure(cancelDuring(INSERT))).isInstanceOf(SQLException.class);

        assertThatThrownBy(connection::commit).isInstanceOf(SQLTransactionRollbackException.class);
        assertThat(server.query("select id from answer")).isEmpty();
    }

    @Test
    void an_owner_can_commit_earlier_writes_after_rolling_back_to_a_savepoint() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("insert into answer values (7)");
        Savepoint savepoint = connection.setSavepoint();

        awaitFailure(cancelDuring(INSERT));
        connection.rollback(savepoint);
        connection.commit();

        assertThat(server.query("select id from answer")).containsExactly("7");
    }

    /**
     * Cancels a task while the server is executing {@code sql} for that task. The future completes with the statement's exception, or with
     * null if the statement succeeds.
     */
    private CompletableFuture<@Nullable Throwable> cancelDuring(String sql) throws Exception {
        var outcome = new CompletableFuture<@Nullable Throwable>();
        FanOut policy = FanOut.unlimited().withCleanUpTime(CLEANUP_TIME).withGrace(CLEANUP_TIME);
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        Thread.startVirtualThread(() -> {
            Throwable _ = catchThrowable(() -> context.run(() -> policy.run(() -> {
                outcome.complete(catchThrowable(() -> statement.execute(sql)));
            })));
        });
        await(() -> !server.query("select id from information_schema.processlist where state = 'User lock'").isEmpty());
        context.cancel();
        return outcome;
    }

    private @Nullable Throwable awaitFailure(CompletableFuture<@Nullable Throwable> outcome) throws Exception {
        await(() -> {
            clock.step();
            return outcome.isDone();
        });
        return outcome.get();
    }

    private void releaseLock() throws SQLException {
        server.execute("do release_lock('subquery')");
    }
}

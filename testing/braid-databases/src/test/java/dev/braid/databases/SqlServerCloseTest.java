package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.sqlserver.jdbc.ISQLServerConnection;
import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.support.ManualHost;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a task that is cancelled during {@code Statement.close()}, and then commits. The driver is a fake. Like Microsoft's, it does not
 * report that a cancel request has stopped the statement that it is closing.
 */
class SqlServerCloseTest {

    private final ManualHost clock = new ManualHost();
    private final List<String> events = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"exec post_invoices", "{call post_invoices}", "delete from a delete from b", "select 1; delete from b"})
    void a_write_that_is_cancelled_during_close_throws_and_cannot_be_committed(String sql) throws Exception {
        cancelDuringClose(ISQLServerConnection.class, sql, this::sendCancelRequest);

        assertThat(events).containsExactly("cancel", "threw HY008", "rollback", "threw 40000");
    }

    @Test
    void an_apparent_query_closes_normally_but_cannot_be_committed() throws Exception {
        cancelDuringClose(ISQLServerConnection.class, "select 1 delete from b", this::sendCancelRequest);

        assertThat(events).containsExactly("cancel", "rollback", "threw 40000");
    }

    @Test
    void a_procedure_that_finishes_before_the_cancel_request_is_sent_is_committed() throws Exception {
        cancelDuringClose(ISQLServerConnection.class, "exec post_invoices", () -> {});

        assertThat(events).containsExactly("commit");
    }

    @Test
    void with_other_drivers_a_procedure_that_closes_normally_is_committed() throws Exception {
        cancelDuringClose(Connection.class, "exec post_invoices", this::sendCancelRequest);

        assertThat(events).containsExactly("cancel", "commit");
    }

    private void sendCancelRequest() {
        clock.advance(Duration.ZERO);
    }

    private void cancelDuringClose(Class<? extends Connection> type, String sql, Runnable afterCancelling) throws Exception {
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        Connection connection = CancellableJdbc.wrap(driver(type, () -> {
            context.cancel();
            afterCancelling.run();
        }));
        assertThatThrownBy(() -> context.run(() -> Canceller.PATIENT.run(() -> {
            Statement statement = connection.createStatement();
            statement.execute(sql);
            recordFailure(statement::close);
            recordFailure(connection::commit);
        }))).isInstanceOf(CancelledException.class);
    }

    private void recordFailure(TaskRunnable<SQLException> call) throws InterruptedException {
        try {
            call.run();
        } catch (SQLException e) {
            events.add("threw " + e.getSQLState());
        }
    }

    private Connection driver(Class<? extends Connection> type, Runnable duringClose) {
        Statement statement = fake(Statement.class, (_, method, _) -> {
            switch (method.getName()) {
                case "close" -> duringClose.run();
                case "cancel" -> events.add("cancel");
                default -> {}
            }
            return false;
        });
        return fake(Connection.class, (_, method, arguments) -> switch (method.getName()) {
            case "createStatement" -> statement;
            case "getAutoCommit" -> false;
            case "isWrapperFor" -> type.equals(arguments[0]);
            case "commit", "rollback" -> events.add(method.getName());
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(SqlServerCloseTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}

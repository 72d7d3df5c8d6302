package dev.braid.jdbc;

import static dev.braid.support.Simulation.inFewSchedules;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import java.sql.Connection;
import java.sql.ConnectionBuilder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Outside tasks, wrapped objects behave like the originals. */
class JdbcTransparencyTest {

    @Test
    void navigating_between_wrapped_objects_returns_the_same_wrappers() {
        inFewSchedules(simulation -> {
            Connection connection = new FakeDatabase(simulation).wrapped().getConnection();
            Statement statement = connection.createStatement();
            ResultSet rows = statement.executeQuery("select");

            assertThat(statement.getConnection()).isSameAs(connection);
            assertThat(connection.getMetaData().getConnection()).isSameAs(connection);
            assertThat(rows.getStatement()).isSameAs(statement);
            assertThat(statement.getResultSet()).isSameAs(rows);
        });
    }

    @Test
    void a_wrapped_connection_has_the_interfaces_and_identity_of_the_original() {
        inFewSchedules(simulation -> {
            Connection original = new FakeDatabase(simulation).connection;
            Connection wrapped = CancellableJdbc.wrap(original);

            assertThat(wrapped)
                    .isInstanceOf(FakeDatabase.VendorConnection.class)
                    .isEqualTo(CancellableJdbc.wrap(original))
                    .hasSameHashCodeAs(original)
                    .hasToString(original.toString());
            assertThat(wrapped.unwrap(FakeDatabase.VendorConnection.class)).isSameAs(original);
            assertThat(CancellableJdbc.unwrap(wrapped)).isSameAs(original);
        });
    }

    @Test
    void wrapping_twice_changes_nothing() {
        inFewSchedules(simulation -> {
            DataSource source = new FakeDatabase(simulation).wrapped();
            Connection connection = source.getConnection();

            assertThat(CancellableJdbc.wrap(source)).isSameAs(source);
            assertThat(CancellableJdbc.wrap(connection)).isSameAs(connection);
        });
    }

    @Test
    void a_connection_builder_returns_wrapped_connections() throws SQLException {
        Connection original = FakeDatabase.fake(Connection.class, (_, _) -> null);
        ConnectionBuilder builder = FakeDatabase.fake(ConnectionBuilder.class, (_, _) -> original);

        Connection built = CancellableJdbc.wrap(FakeDatabase.fake(DataSource.class, (_, _) -> builder)).createConnectionBuilder().build();

        assertThat(CancellableJdbc.unwrap(built)).isSameAs(original).isNotSameAs(built);
    }

    @Test
    void exceptions_and_null_arguments_pass_through() {
        var refused = new SQLException("no password");
        DataSource source = CancellableJdbc.wrap(FakeDatabase.fake(DataSource.class, (_, _) -> {
            throw refused;
        }));

        assertThatThrownBy(() -> source.getConnection("ada", null)).isSameAs(refused);
    }

    @Test
    void a_deadline_does_not_cancel_a_statement_that_runs_outside_a_task() {
        inFewSchedules(simulation -> {
            var database = new FakeDatabase(simulation);

            Context.current().withTimeout(ofSeconds(1)).call(() -> database.execute("write 5000"));

            assertThat(simulation.notes()).containsExactly("write done at 5");
        });
    }
}

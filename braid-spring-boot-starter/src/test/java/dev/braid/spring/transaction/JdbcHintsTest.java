package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.jdbc.datasource.ConnectionHolder;

/** Tests the reflection hints for native images against the real classes. */
class JdbcHintsTest {

    private final RuntimeHints hints = new RuntimeHints();

    @BeforeEach
    void register() {
        new JdbcHints().registerHints(hints, getClass().getClassLoader());
    }

    @Test
    void the_hints_cover_the_warnings_of_postgresql() throws ClassNotFoundException {
        assertThat(hints)
                .matches(reflection().onType(Class.forName("org.postgresql.PGStatement")))
                .matches(reflection().onMethodInvocation("org.postgresql.util.PSQLWarning", "getServerErrorMessage"))
                .matches(reflection().onMethodInvocation("org.postgresql.util.ServerErrorMessage", "getRoutine"));
    }

    @Test
    void the_hints_cover_the_field_that_identifies_a_transactional_connection() {
        assertThat(hints).matches(reflection().onFieldAccess(ConnectionHolder.class, CallerTransactions.TRANSACTION_FIELD));
    }
}

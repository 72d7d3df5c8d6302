package dev.braid.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.context.CancellationReports;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which exceptions are attributed to the cancellation, rather than treated as failures, once Braid has sent a cancel request. */
class CancellationMarkTest {

    @ParameterizedTest
    @ValueSource(strings = {"57014", "70100", "HY008"})
    void P2_a_cancellation_SQLState_is_a_failure_unless_braid_sent_a_cancel_request(String state) {
        var thrown = new IllegalStateException(new SQLException("Anweisung abgebrochen", state));
        assertThat(CancellationReports.failuresIn(thrown, null)).containsExactly(thrown);

        DriverQuirks.markIfCancelled(thrown);

        assertThat(CancellationReports.failuresIn(thrown, null)).isEmpty();
    }

    @Test
    void P2_an_unrelated_SQLState_is_a_failure_even_if_braid_sent_a_cancel_request() {
        var thrown = new SQLException("duplicate key", "23505");

        DriverQuirks.markIfCancelled(thrown);

        assertThat(CancellationReports.failuresIn(thrown, null)).containsExactly(thrown);
    }
}

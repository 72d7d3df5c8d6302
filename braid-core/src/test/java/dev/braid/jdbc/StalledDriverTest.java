package dev.braid.jdbc;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import dev.braid.support.StalledServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** The wrapper defers interrupts, so it delivers them itself, possibly to a driver that reads through a channel over a stream. */
class StalledDriverTest {

    @Test
    void P4_a_deferred_interrupt_stops_a_driver_that_waits_for_a_silent_server() throws Exception {
        try (var server = new StalledServer()) {
            DataSource database = CancellableJdbc.wrap(FakeDatabase.fake(DataSource.class, (_, _) -> {
                try {
                    return server.download();
                } catch (IOException e) {
                    throw new SQLException(e);
                }
            }));
            var host = new ManualHost();
            var call = new FutureTask<>(() -> host.call(() -> FanOut.limit(1).withTimeout(ofSeconds(1)).call(database::getConnection)));
            Thread.startVirtualThread(call);
            server.awaitStalled(1);

            host.advance(ofSeconds(4));

            assertThatThrownBy(call::get).cause().isInstanceOf(DeadlineExceededException.class);
        }
    }
}

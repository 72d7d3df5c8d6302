package dev.braid.examples.lease;

import static dev.braid.examples.lease.Heartbeat.withHeartbeat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskTimeoutException;
import dev.braid.examples.StoppedClock;
import dev.braid.fixtures.jvm.ChildJvm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Starves the heartbeat on real threads, in a JVM with a single carrier. */
class StarvedHeartbeatTest {

    private static final Duration INTERVAL = ofSeconds(10);

    @Test
    void work_that_occupies_the_only_carrier_is_cancelled_before_its_lease_expires() throws Exception {
        Process program = ChildJvm.shortLived().options("-Djdk.virtualThreadScheduler.parallelism=1").command(Program.class).start();
        try {
            assertThat(program.inputReader().lines()).containsExactly("cancelled", "timed out");
        } finally {
            program.destroyForcibly();
        }
    }

    static final class Program {

        public static void main(String[] args) throws Exception {
            var clock = new StoppedClock();
            try {
                clock.call(() -> withHeartbeat(INTERVAL, () -> {}, () -> FanOut.unlimited().map(List.of("page"), page -> {
                    clock.advance(INTERVAL.multipliedBy(3));
                    while (!Context.current().isCancelled()) {
                        Thread.onSpinWait();
                    }
                    IO.println("cancelled");
                    return page;
                })));
            } catch (TaskTimeoutException e) {
                IO.println("timed out");
            }
        }
    }
}

package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Outcome;
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/**
 * A member had the cancel, and answered, before the caller's thread of that task was interrupted: its InterruptedException was a failure.
 * Seen in a chaos run with processes.
 */
class CancelOvertakesInterruptTest {

    @Test
    void P6_a_task_that_the_deadline_has_ended_at_its_member_is_cancelled() throws Exception {
        VirtualTime.explore(300, () -> {
            RemoteFanOut calls = CALLS.withTimeout(ofMillis(10)).withPartialOnDeadline().on(TestCluster.of("a"));

            List<Outcome<Integer>> outcomes = calls.outcomes(numbers(1), _ -> {
                new CountDownLatch(1).await();
                return 0;
            });

            assertThat(outcomes).hasOnlyElementsOfType(Outcome.Cancelled.class);
        });
    }
}

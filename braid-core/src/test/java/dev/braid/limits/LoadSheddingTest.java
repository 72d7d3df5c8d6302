package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests load shedding by a permit pool with a bounded queue. */
class LoadSheddingTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void attempts_beyond_the_bound_fail_at_once_and_are_not_retried(int bound) {
        inManySchedules(_ -> {
            Permits pool = Permits.of(2).withMaxWaiting(bound).withName("database");

            var outcomes = FanOut.unlimited().withPermits(pool).withRetry(Retry.times(3)).outcomes(nCopies(10, 1), LoadSheddingTest::work);

            assertThat(outcomes).filteredOn(Outcome.Failure.class::isInstance).hasSize(8 - bound).allSatisfy(outcome -> {
                assertThat(outcome.attempts()).isEqualTo(1);
                assertThat(((Outcome.Failure<?>) outcome).exception())
                        .isInstanceOf(QueueFullException.class)
                        .hasMessageStartingWith("the queue for database permits (2 in use, " + bound + " waiting) is full");
            });
            assertThat(pool.rejected()).isEqualTo(8 - bound);
            assertThat(pool.tryRun(() -> assertThat(pool.inUse()).isEqualTo(1))).isTrue();
        });
    }

    @Test
    void a_retry_rule_can_opt_in_to_retrying_rejected_attempts() {
        Retry retry = Retry.times(1).on(QueueFullException.class).backoff(ofSeconds(2));

        inManySchedules(simulation -> {
            FanOut.unlimited().withPermits(Permits.of(1).withMaxWaiting(0)).withRetry(retry).forEach(List.of(1, 1), Simulation::sleep);

            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @Test
    void callers_that_use_the_same_pool_without_a_queue_bound_wait_instead_of_being_rejected() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            simulation.runConcurrently(() -> pool.run(() -> sleep(5)));
            sleep(1);

            assertThatThrownBy(() -> pool.withMaxWaiting(0).run(() -> {})).isInstanceOf(QueueFullException.class);
            assertThat(pool.call(simulation::seconds)).isEqualTo(5);
        });
    }

    @Test
    void P2_a_rejected_hedge_does_not_mask_the_outcome_of_the_first_attempt() {
        inManySchedules(_ -> {
            FanOut hedged = FanOut.unlimited().withPermits(Permits.of(1).withMaxWaiting(0)).withHedge(ofSeconds(1));

            assertThat(hedged.call(() -> work(2))).isEqualTo(2);
            assertThatThrownBy(() -> hedged.run(() -> {
                sleep(2);
                throw new IOException("reset");
            })).isInstanceOf(IOException.class);
        });
    }

    @Test
    void a_negative_bound_is_rejected() {
        assertThatThrownBy(() -> Permits.of(1).withMaxWaiting(-1)).hasMessageContainingAll("withMaxWaiting(-1)", "use 0");
    }

    private static int work(int seconds) throws InterruptedException {
        sleep(seconds);
        return seconds;
    }
}

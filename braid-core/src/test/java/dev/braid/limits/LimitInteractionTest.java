package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retries and hedging do not undermine permits and rate limits. */
class LimitInteractionTest {

    @Test
    void an_attempt_is_not_hedged_while_it_waits_for_a_limit() {
        FanOut hedged = FanOut.unlimited().withHedge(ofMillis(50));

        for (FanOut policy : List.of(hedged.withPermits(Permits.of(4)), hedged.withRate(Rate.slidingWindow(50, ofSeconds(1))))) {
            var hedges = new AtomicInteger();
            FanOut observed = policy.withObserver(new Observer() {
                @Override
                public void taskHedged(Task task, Duration after) {
                    hedges.incrementAndGet();
                }
            });

            withSchedule(0, _ -> observed.forEach(nCopies(200, ofMillis(10)), Context::sleep));

            assertThat(hedges).hasValue(0);
        }
    }

    @Test
    void the_hedge_delay_counts_from_the_start_of_the_function() {
        inManySchedules(simulation -> {
            Rate rate = Rate.slidingWindow(2, ofSeconds(10));
            FanOut.unlimited().withRate(rate).forEach(List.of(1, 2), _ -> {});

            FanOut.unlimited().withRate(rate).withHedge(ofSeconds(3)).run(() -> {
                simulation.note("attempt");
                sleep(5);
            });

            assertThat(simulation.notes()).containsExactly("attempt at 10", "attempt at 13");
        });
    }

    @Test
    void the_hedge_percentile_excludes_time_spent_waiting_for_permits() {
        Hedge hedge = Hedge.afterP95(ofSeconds(5));

        withSchedule(0, _ -> FanOut.unlimited().withPermits(Permits.of(1)).withHedge(hedge).forEach(nCopies(32, 1), Simulation::sleep));

        assertThat(hedge.delay()).isEqualTo(ofSeconds(1));
    }

    @ParameterizedTest(name = "{0} retries, hedged: {1}")
    @CsvSource({"0, false", "5, false", "5, true"})
    void an_adaptive_pool_does_not_grow_on_results_that_match_the_retry_predicate(int retries, boolean hedged) {
        Permits pool = Permits.adaptive(4, 200);
        var attempts = new AtomicInteger();
        var verdicts = new AtomicInteger();
        var capacity = new Semaphore(10);
        Retry retry = Retry.times(retries).onResult(status -> verdicts.incrementAndGet() > 0 && Objects.equals(status, 429));
        FanOut policy = FanOut.limit(200).withPermits(pool).withRetry(retry.returningLastResult());

        withSchedule(0, _ -> (hedged ? policy.withHedge(ofSeconds(1)) : policy).map(nCopies(2_000, "request"), _ -> {
            attempts.incrementAndGet();
            boolean accepted = capacity.tryAcquire();
            Context.sleep(ofMillis(50));
            capacity.release(accepted ? 1 : 0);
            return accepted ? 200 : 429;
        }));

        assertThat(pool.total()).isBetween(8, 20);
        assertThat(verdicts).as("the predicate must run once per result").hasValue(attempts.get());
    }
}

package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests policies with several rate limits or several permit pools. */
class SeveralLimitsTest {

    private static final FanOut ALL = FanOut.unlimited();

    @Test
    void a_per_second_limit_still_applies_after_a_wait_for_the_daily_quota() {
        inManySchedules(simulation -> {
            FanOut policy = ALL.withRate(Rate.slidingWindow(2, ofSeconds(1)), Rate.slidingWindow(4, ofDays(1)));

            assertThat(policy.map(nCopies(8, "request"), _ -> simulation.seconds()))
                    .containsExactlyInAnyOrder(0L, 0L, 1L, 1L, 86_400L, 86_400L, 86_401L, 86_401L);
        });
    }

    @Test
    void waiting_for_a_daily_quota_does_not_block_other_users_of_a_shared_rate_limit() {
        inManySchedules(simulation -> {
            Rate shared = Rate.of(1, ofSeconds(1));
            FanOut tenant = ALL.withRate(shared, Rate.slidingWindow(2, ofDays(1)));
            simulation.runConcurrently(() -> tenant.forEach(nCopies(12, "request"), _ -> {}));
            sleep(3);

            assertThat(ALL.withRate(shared).map(List.of(1, 2), _ -> simulation.seconds())).containsExactlyInAnyOrder(3L, 4L);
            Simulation.awaitOthers();
        });
    }

    @Test
    void P4_an_attempt_does_not_starve_between_two_busy_rates() {
        inManySchedules(simulation -> {
            Rate first = Rate.of(1, ofMillis(1)).weighing(_ -> 1_000);
            Rate second = Rate.of(1, ofMillis(1)).weighing(_ -> 1_000);
            for (Rate rate : List.of(first, second)) {
                simulation.runConcurrently(() -> FanOut.limit(2).withRate(rate).forEach(nCopies(60, "request"), _ -> {}));
                Context.sleep(ofMillis(500));
            }

            assertThat(ALL.withRate(first, second).call(simulation::seconds)).isLessThan(20);
            Simulation.awaitOthers();
        });
    }

    @Test
    void attempts_of_one_policy_start_in_arrival_order() {
        inManySchedules(simulation -> {
            var random = new Random(1);
            Rate tokens = Rate.slidingWindow(100, ofSeconds(5)).weighing(_ -> 1 + random.nextInt(40));
            FanOut policy = ALL.withRate(Rate.of(1, ofSeconds(1)), tokens);

            List<Long> starts = ALL.map(IntStream.range(0, 40).boxed(), index -> {
                Context.sleep(ofMillis(index * 333L));
                return policy.call(simulation::nanos);
            });

            assertThat(starts).isSorted();
        });
    }

    static IntStream seeds() {
        return IntStream.range(0, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void P4_calls_with_random_combinations_of_limits_finish_without_exceeding_any_limit(int seed) {
        var random = new Random(seed);
        List<CheckedLimits> limits = Stream.generate(() -> new CheckedLimits(random)).limit(3).toList();

        withSchedule(seed, simulation -> ALL.forEach(nCopies(40, "caller"), _ -> {
            Context.sleep(ofMillis(random.nextInt(5_000)));
            List<CheckedLimits> shuffled = new ArrayList<>(limits);
            Collections.shuffle(shuffled, random);
            CheckedLimits a = shuffled.get(0);
            CheckedLimits b = shuffled.get(1);
            boolean pooled = random.nextBoolean();
            FanOut policy = (pooled ? ALL.withPermits(a.pool, b.pool) : ALL).withRate(a.rate, b.rate).tolerating(0).withPartialOnDeadline();
            FanOut maybeTimed = random.nextInt(3) == 0 ? policy.withTimeout(ofMillis(1 + random.nextInt(5_000))) : policy;
            maybeTimed.outcomes(List.of(random.nextInt(6)), cost -> {
                a.onStart(simulation.nanos(), cost);
                b.onStart(simulation.nanos(), cost);
                a.use(pooled ? cost : 0, () -> b.use(pooled ? cost : 0, () -> Context.sleep(ofMillis(random.nextInt(500)))));
                a.rate.pause(ofMillis(random.nextInt(10) == 0 ? 700 : 0));
                return cost;
            });
        }));

        assertThat(limits).allSatisfy(limit -> assertThat(limit.pool.inUse() + limit.pool.waiting()).isZero());
    }

    @Test
    void calling_withRate_or_withPermits_again_with_the_same_limit_changes_nothing() {
        Rate rate = Rate.of(1, ofSeconds(1));
        Permits pool = Permits.of(1).withName("a");
        FanOut several = ALL.withRate(Rate.of(2, ofSeconds(1)), rate).withPermits(pool, Permits.of(1).withName("b"));

        assertThat(several).hasToString("FanOut[unlimited, permits \"a\", permits \"b\", rate 1 per 1 s, rate 2 per 1 s]");
        assertThat(several.withRate(rate).withPermits(pool)).isEqualTo(several);
    }

    @Test
    void passing_the_same_limit_twice_is_rejected() {
        Rate rate = Rate.of(1, ofSeconds(1));
        Permits pool = Permits.of(2);

        assertThatThrownBy(() -> ALL.withRate(rate, rate.weighing(_ -> 2))).hasMessageContainingAll("withRate", "pass it once");
        assertThatThrownBy(() -> ALL.withPermits(pool, pool.weighing(2))).hasMessageContainingAll("withPermits", "pass it once");
    }

    /** A randomly sized pool and rate limit, with independent checks that neither is exceeded. */
    private static final class CheckedLimits {

        private record Start(long at, int cost) {}

        final Permits pool;
        final Rate rate;

        private final int size;
        private final long period;
        private final boolean isWindow;
        private final List<Start> starts = new ArrayList<>();
        private int inUse;

        CheckedLimits(Random random) {
            size = 5 + random.nextInt(8);
            period = ofMillis(10 + random.nextInt(3_000)).toNanos();
            isWindow = random.nextBoolean();
            pool = Permits.of(size).weighing(Integer::longValue);
            rate = (isWindow ? Rate.slidingWindow(size, ofNanos(period)) : Rate.of(size, ofNanos(period)).burst(size))
                    .weighing(Integer::longValue);
        }

        void onStart(long now, int cost) {
            starts.add(new Start(now, cost));
            long sum = 0;
            for (Start start : starts.reversed()) {
                sum += start.cost;
                long refilled = isWindow ? (now - start.at) / period * size : (now - start.at + 1) * size / period;
                assertThat(sum).isLessThanOrEqualTo(size + refilled);
            }
        }

        void use(int cost, TaskRunnable<RuntimeException> work) throws InterruptedException {
            inUse += cost;
            try {
                assertThat(inUse).isLessThanOrEqualTo(size);
                work.run();
            } finally {
                inUse -= cost;
            }
        }
    }
}

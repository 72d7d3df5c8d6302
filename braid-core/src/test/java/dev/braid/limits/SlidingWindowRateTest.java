package dev.braid.limits;

import static dev.braid.support.TestInternals.limiter;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A sliding window never admits more attempts than its quota in any period, and never delays an attempt longer than necessary. */
class SlidingWindowRateTest {

    /**
     * An attempt in a randomized test. Attempts arrive and start at even times and time out at odd times, so a start never races with a
     * timeout.
     */
    private record Attempt(long arrives, long givesUp) {}

    private static IntStream seeds() {
        return IntStream.range(0, 300);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void P8_attempts_from_several_policies_start_as_soon_as_the_quota_allows(int seed) {
        Random random = new Random(seed);
        int permits = 1 + random.nextInt(6);
        long period = 2 * (1 + random.nextLong(random.nextBoolean() ? 5 : 1_000_000_000_000L));
        List<Attempt> attempts = randomAttempts(random, permits, period);
        List<Long> begun = new ArrayList<>(); // not synchronized: only one thread of the simulation runs at a time
        Rate rate = Rate.slidingWindow(permits, ofNanos(period));

        Simulation.withSchedule(seed, simulation -> FanOut.unlimited().forEach(attempts, attempt -> {
            Context.sleep(ofNanos(attempt.arrives));
            FanOut.limit(1)
                    .withRate(rate)
                    .withTimeout(ofNanos(attempt.givesUp - attempt.arrives))
                    .withPartialOnDeadline()
                    .outcomes(List.of(attempt), _ -> begun.add(simulation.nanos()));
        }));

        assertThat(begun).isEqualTo(expectedStarts(attempts, permits, period));
        for (int i = permits; i < begun.size(); i++) {
            assertThat(begun.get(i) - begun.get(i - permits)).isGreaterThanOrEqualTo(period);
        }
    }

    private static List<Attempt> randomAttempts(Random random, int permits, long period) {
        List<Attempt> attempts = new ArrayList<>();
        long now = 0;
        for (int i = 0; i < 40; i++) {
            now += 2 * (1 + random.nextLong(1 + period / permits));
            attempts.add(new Attempt(now, now + 1 + 2 * random.nextLong(random.nextInt(4) == 0 ? period : 100 * period)));
        }
        return attempts;
    }

    private static List<Long> expectedStarts(List<Attempt> attempts, int permits, long period) {
        List<Long> starts = new ArrayList<>();
        for (Attempt attempt : attempts) {
            int before = starts.size();
            long start = Math.max(attempt.arrives, before == 0 ? 0 : starts.getLast());
            start = Math.max(start, before < permits ? 0 : starts.get(before - permits) + period);
            if (start < attempt.givesUp) {
                starts.add(start);
            }
        }
        return starts;
    }

    @Test
    void a_quota_of_17_per_30_seconds_admits_17_attempts_at_once_and_17_more_after_30_seconds() {
        Rate quota = Rate.slidingWindow(17, ofSeconds(30));

        Simulation.withSchedule(0, simulation -> {
            List<Long> begun = FanOut.unlimited().withRate(quota).map(Collections.nCopies(40, "request"), _ -> simulation.seconds());

            assertThat(begun).filteredOn(start -> start == 0).hasSize(17);
            assertThat(begun).filteredOn(start -> start == 30).hasSize(17);
            assertThat(begun).filteredOn(start -> start == 60).hasSize(6);
        });
    }

    @Test
    void the_period_is_measured_from_the_actual_start_of_a_delayed_attempt() throws InterruptedException {
        var host = new ManualHost();
        Rate rate = Rate.slidingWindow(1, ofMillis(100));
        List<Long> begunAt = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = new ArrayList<>();
        host.run(() -> {
            rate.run(() -> {});
            for (int i = 1; i <= 2; i++) {
                threads.add(start(rate, begunAt));
                awaitWaiting(rate, i);
            }
        });

        synchronized (limiter(rate)) { // the first thread gets its token, but this lock keeps it from starting
            host.advance(ofMillis(100));
            host.advance(ofMillis(70));
        }
        threads.getFirst().join();
        host.advance(ofMillis(99));
        assertThat(limiter(rate).waiting()).isEqualTo(1);
        host.advance(ofMillis(1));
        threads.getLast().join();

        assertThat(begunAt).containsExactly(ofMillis(170).toNanos(), ofMillis(270).toNanos());
    }

    private static Thread start(Rate rate, List<Long> begunAt) {
        ContextNode context = CurrentContext.node();
        return Thread.ofVirtual().start(() -> {
            try {
                context.run(() -> {
                    rate.run(() -> {});
                    begunAt.add(context.host().nanoTime());
                });
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    private static void awaitWaiting(Rate rate, int number) {
        while (limiter(rate).waiting() != number) {
            Polling.pause();
        }
    }

    @Test
    void P4_extreme_numbers_and_periods_neither_overflow_nor_need_much_memory() throws InterruptedException {
        Duration huge = ofSeconds(Long.MAX_VALUE);
        var host = new ManualHost();
        for (Rate rate : List.of(
                Rate.slidingWindow(Integer.MAX_VALUE, ofNanos(1)),
                Rate.slidingWindow(Integer.MAX_VALUE, huge),
                Rate.slidingWindow(3, huge))) {
            host.run(() -> {
                for (int i = 0; i < 3; i++) {
                    rate.run(() -> {});
                }
            });
        }
        assertThat(host.pendingTimers()).isZero();
    }
}

package dev.braid.internal.limit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import dev.braid.test.internal.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Resizes rate limits at random, and compares them with simple models. */
class RandomResizesTest {

    private static final long PERIOD = 1_000_000_000;

    static LongStream seeds() {
        long first = Seeds.derive("resizes");
        return LongStream.range(first, first + Integer.getInteger("braid.property.tries", 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_bucket_holds_exactly_the_tokens_that_have_flowed_into_it(long seed) {
        var random = new Random(seed);
        int initialPermits = random.nextInt(1, 100);
        int initialBurst = random.nextInt(1, 100);
        var bucket = new TokenBucket(initialPermits, PERIOD, initialBurst);
        long now = random.nextLong();
        bucket.reset(now);
        int permits = initialPermits;
        int burst = initialBurst;
        long level = burst * PERIOD; // in units of 1/PERIOD tokens; negative for a debt

        for (int step = 0; step < 1_000; step++) {
            long tokens = random.nextInt(1, 2 * burst + 1);
            switch (random.nextInt(4)) {
                case 0 -> {
                    permits = random.nextInt(1, 100);
                    burst = Math.clamp((long) initialBurst * permits / initialPermits, 1, initialBurst);
                    bucket.resize(now, permits);
                }
                case 1 -> {
                    bucket.charge(now, tokens);
                    level -= tokens * PERIOD;
                }
                case 2 -> {
                    bucket.refund(now, tokens);
                    level += tokens * PERIOD;
                }
                default -> {
                    long nanos = random.nextLong(tokens * PERIOD / permits);
                    now += nanos;
                    level += nanos * permits;
                }
            }
            level = Math.min(level, burst * PERIOD);

            // The bucket rounds to nanoseconds, and a lower rate magnifies that.
            int wanted = random.nextInt(1, burst + 1);
            assertThat(bucket.nanosUntil(now, wanted)).isCloseTo(Math.max(0, wanted * PERIOD - level) / permits, within(100L));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_window_waits_exactly_as_long_as_a_list_of_single_tokens(long seed) {
        var random = new Random(seed);
        var model = new WindowModel(new ArrayDeque<>(), random.nextInt(1, 20), 0);
        var log = new SlidingWindowLog(model.permits, PERIOD);
        long now = 0;

        for (int step = 0; step < 500; step++) {
            switch (random.nextInt(3)) {
                case 0 -> {
                    model.permits = random.nextInt(1, 20);
                    log.resize(now, model.permits);
                }
                case 1 -> {
                    int tokens = random.nextInt(1, random.nextInt(5) == 0 ? 60 : 5);
                    model.debt += tokens;
                    log.charge(now, tokens);
                }
                default -> now += random.nextLong(random.nextInt(5) == 0 ? 15 * PERIOD : PERIOD / 2);
            }
            model.advanceTo(now);

            int wanted = random.nextInt(1, model.permits + 1);
            assertThat(log.nanosUntil(now, wanted)).isEqualTo(model.nanosUntil(now, wanted));
        }
    }

    /** A sliding window that stores the time of each token. */
    private static final class WindowModel {

        private final Deque<Long> tokens;
        private int permits;
        private int debt;

        WindowModel(Deque<Long> tokens, int permits, int debt) {
            this.tokens = tokens;
            this.permits = permits;
            this.debt = debt;
        }

        void advanceTo(long now) {
            while (!tokens.isEmpty() && tokens.getFirst() + PERIOD <= now) {
                repay(tokens.removeFirst() + PERIOD);
            }
            repay(now);
        }

        private void repay(long at) {
            for (; debt > 0 && tokens.size() < permits; debt--) {
                tokens.addLast(at);
            }
        }

        long nanosUntil(long now, int wanted) {
            var future = new WindowModel(new ArrayDeque<>(tokens), permits, debt);
            long at = now;
            while (future.tokens.size() + wanted > permits) {
                at = future.tokens.getFirst() + PERIOD;
                future.advanceTo(at);
            }
            return at - now;
        }
    }

    private record Start(long at, long cost, int limit) {}

    /**
     * With a scale of 100,000, attempts share the log's entries. An attempt that costs more than the whole window may exceed the limit, so
     * the costs stay below the lowest limit.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    void no_attempt_overfills_the_window_despite_pauses_and_refunds(long seed) {
        var random = new Random(seed);
        int scale = seed % 2 == 0 ? 5 : 100_000;
        Rate rate = Rate.slidingWindow(scale, ofNanos(PERIOD));
        List<Start> starts = new ArrayList<>();

        Simulation.withSchedule(seed, simulation -> FanOut.limit(8).forEach(nCopies(200, "request"), _ -> {
            int estimate = random.nextInt(1, random.nextBoolean() ? 5 : scale);
            int actual = random.nextInt(estimate + 1);
            rate.weighing(_ -> estimate).run(() -> {
                starts.add(new Start(simulation.nanos(), actual, rate.limit()));
                Context.sleep(ofMillis(random.nextInt(500)));
                switch (random.nextInt(20)) {
                    case 0 -> rate.pause(ofMillis(random.nextInt(1_000)));
                    case 1, 2, 3, 4, 5 -> rate.resize(random.nextInt(scale, 8 * scale));
                    default -> {}
                }
                rate.settle(actual);
            });
        }));

        for (int i = 0; i < starts.size(); i++) {
            Start last = starts.get(i);
            long inWindow = starts.subList(0, i + 1).stream().filter(start -> last.at - start.at < PERIOD).mapToLong(Start::cost).sum();
            assertThat(inWindow).as("the tokens used in the period up to %s", last).isLessThanOrEqualTo(last.limit);
        }
    }
}

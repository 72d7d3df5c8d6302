package dev.braid.property;

import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Parts;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskTimeoutException;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs concurrent pages whose parts form random dependency graphs, with random policies on the pages and the parts. Nothing may deadlock,
 * no pool may be exceeded, a part times out only through its own work, and each result is either delivered or closed once.
 */
class RandomPartsTest {

    private static final int TRIES = Integer.getInteger("braid.property.tries", 2_000) / 5;
    private static final int TIMEOUT_MILLIS = 25;

    @Test
    void P4_P6_and_P8_hold_for_random_graphs_of_parts() {
        long first = Long.getLong("braid.property.seed", Seeds.derive("parts"));
        for (long seed = first; seed < first + TRIES; seed++) {
            var site = new Site(new Random(seed));
            withSchedule(seed, _ -> site.run());
        }
    }

    /** Needs no synchronization, because a simulation runs only one thread at a time. */
    private static final class Site {

        final Random random;
        final List<Permits> pools;
        final List<Permits> pagePools;
        final List<Rate> rates = List.of(Rate.of(1, ofMillis(15)), Rate.slidingWindow(5, ofMillis(40)).weighing(_ -> 2));
        final Map<Permits, Integer> working = new HashMap<>();
        final List<Result> results = new ArrayList<>();

        Site(Random random) {
            this.random = random;
            this.pools = Stream.generate(() -> Permits.of(1 + random.nextInt(2))).limit(3).toList();
            this.pagePools = some(pools, 4);
        }

        void run() throws InterruptedException {
            FanOut.unlimited().forEach(nCopies(3, "page"), _ -> page());
            assertThat(pools).allMatch(pool -> pool.inUse() == 0 && pool.waiting() == 0);
            assertThat(results).allMatch(result -> result.fates == 1, "is delivered or closed once");
        }

        void page() throws InterruptedException {
            FanOut timed = policy(pagePools).closingDiscarded().withTaskTimeout(ofMillis(TIMEOUT_MILLIS));
            FanOut limited = random.nextInt(4) == 0 ? timed.withLimit(2 + random.nextInt(3)) : timed;
            (random.nextInt(4) == 0 ? limited.withTimeout(ofMillis(1 + random.nextInt(100))) : limited).parts(page -> {
                List<Parts.Optional<Result>> parts = new ArrayList<>();
                List<Integer> durations = new ArrayList<>();
                for (int i = 0; i < 6; i++) {
                    List<Permits> own = some(pools, 2);
                    int millis = 10 * random.nextInt(4);
                    durations.add(millis);
                    parts.add(random.nextInt(4) == 0
                            ? page.optional("part " + i, work(some(parts, 3), pagePools, millis))
                            : page.optional("part " + i, policy(own), work(some(parts, 3), union(own), millis)));
                }
                if (random.nextInt(4) == 0) {
                    parts.get(random.nextInt(parts.size())).outcome();
                    page.cancelOptional();
                }
                for (int i = 0; i < parts.size(); i++) {
                    check(parts.get(i).outcome(), durations.get(i));
                }
                return "page";
            });
        }

        void check(Outcome<Result> outcome, int millis) {
            switch (outcome) {
                case Outcome.Success<Result>(var result, _) -> {
                    result.fates++;
                    assertThat(millis).isLessThan(TIMEOUT_MILLIS);
                }
                case Outcome.Failure<Result>(TaskTimeoutException _, _) -> assertThat(millis).isGreaterThan(TIMEOUT_MILLIS);
                case Outcome.Failure<Result>(var failure, _) -> assertThat(failure).isInstanceOf(IOException.class);
                case Outcome.Cancelled<Result> _ -> {}
            }
        }

        FanOut policy(List<Permits> permits) {
            FanOut policy = random.nextBoolean() ? FanOut.unlimited() : FanOut.unlimited().closingDiscarded();
            if (!permits.isEmpty()) {
                policy = policy.withPermits(permits.getFirst(), permits.stream().skip(1).toArray(Permits[]::new));
            }
            for (Rate rate : some(rates, 4)) {
                policy = policy.withRate(rate);
            }
            policy = random.nextInt(3) == 0 ? policy.withRetry(Retry.times(1).backoff(ofMillis(7))) : policy;
            return random.nextInt(3) == 0 ? policy.withHedge(ofMillis(3 + random.nextInt(10))) : policy;
        }

        /** Does half of the work before it waits for the {@code needed} parts, and half afterward. */
        TaskCallable<Result, IOException> work(List<Parts.Optional<Result>> needed, List<Permits> permits, int millis) {
            boolean nests = random.nextInt(4) == 0;
            return () -> {
                use(permits, millis / 2);
                for (Parts.Optional<Result> part : needed) {
                    Outcome<Result> _ = nests ? FanOut.limit(1).call(part::outcome) : part.outcome();
                }
                use(permits, millis / 2);
                if (random.nextInt(5) == 0) {
                    throw new IOException("reset");
                }
                results.add(new Result());
                return results.getLast();
            };
        }

        void use(List<Permits> permits, int millis) throws InterruptedException {
            Context.current().throwIfCancelled();
            permits.forEach(pool -> working.merge(pool, 1, Integer::sum));
            try {
                assertThat(permits).allMatch(pool -> working.getOrDefault(pool, 0) <= pool.total(), "is not exceeded");
                Context.sleep(ofMillis(millis));
            } finally {
                permits.forEach(pool -> working.merge(pool, -1, Integer::sum));
            }
        }

        List<Permits> union(List<Permits> own) {
            return Stream.concat(own.stream(), pagePools.stream()).distinct().toList();
        }

        <T> List<T> some(List<T> all, int oneIn) {
            return all.stream().filter(_ -> random.nextInt(oneIn) == 0).toList();
        }
    }

    private static final class Result implements AutoCloseable {

        int fates;

        @Override
        public void close() {
            fates++;
        }
    }
}

package dev.braid.internal.limit;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A random program whose users share pools and rates. All times are in milliseconds. */
record LimitProgram(List<PoolSpec> pools, List<RateSpec> rates, List<LimitUser> users, List<LimitChange> changes) {

    /** Means "unlimited" for a queue bound, a timeout, a cancellation time or a number of attempts. */
    static final int NONE = Integer.MAX_VALUE;

    record PoolSpec(int size, int maxWaiting) {}

    record RateSpec(int tokens, int period, boolean isSlidingWindow) {}

    /**
     * What one attempt does.
     *
     * @param weights the permits that the attempt needs, by pool index
     * @param costs the tokens that the attempt needs, by rate index
     * @param nested a call that the attempt makes while holding its permits; the nested call needs only newer pools
     */
    record LimitedCall(Map<Integer, Integer> weights, Map<Integer, Integer> costs, int timeout, int millis, @Nullable LimitedCall nested) {}

    /** Workers that each repeat a call. If {@code attempts} is {@link #NONE}, the workers form a batch that outlasts all other users. */
    record LimitUser(int startAt, int workers, int attempts, int cancelAfter, LimitedCall call) {}

    sealed interface LimitChange {
        int at();
    }

    record PoolResize(int at, int pool, int size) implements LimitChange {}

    record RateResize(int at, int rate, int tokens) implements LimitChange {}

    record RateOutage(int at, int rate, int millis) implements LimitChange {}

    static LimitProgram draw(Random random) {
        List<PoolSpec> pools = Stream.generate(() -> drawPool(random)).limit(random.nextInt(1, 5)).toList();
        List<RateSpec> rates = Stream.generate(() -> drawRate(random)).limit(random.nextInt(5)).toList();
        var program = new LimitProgram(pools, rates, new ArrayList<>(), new ArrayList<>());
        for (int i = random.nextInt(2, 8); i > 0; i--) {
            program.users.add(program.drawUser(random));
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            int at = random.nextInt(20_000);
            program.changes.add(rates.isEmpty() || random.nextBoolean()
                    ? new PoolResize(at, random.nextInt(pools.size()), random.nextInt(1, 7))
                    : new RateOutage(at, random.nextInt(rates.size()), random.nextInt(30_000)));
        }
        for (int i = rates.isEmpty() ? 0 : random.nextInt(6); i > 0; i--) {
            program.changes.add(new RateResize(random.nextInt(20_000), random.nextInt(rates.size()), random.nextInt(1, 17)));
        }
        return program;
    }

    private static PoolSpec drawPool(Random random) {
        return new PoolSpec(random.nextInt(1, random.nextBoolean() ? 3 : 7), random.nextInt(5) == 0 ? random.nextInt(6) : NONE);
    }

    private static RateSpec drawRate(Random random) {
        int tokens = random.nextInt(1, 9);
        return new RateSpec(tokens, tokens * random.nextInt(200, 1_500), random.nextBoolean());
    }

    private LimitUser drawUser(Random random) {
        int attempts = random.nextInt(4) == 0 ? NONE : random.nextInt(1, 3);
        int cancelAfter = random.nextInt(8) == 0 ? random.nextInt(10_000) : NONE;
        int workers = random.nextInt(1, attempts == NONE ? 10 : 5);
        return new LimitUser(random.nextInt(5_000), workers, attempts, cancelAfter, drawCall(random, 0));
    }

    private LimitedCall drawCall(Random random, int oldestPool) {
        var weights = new TreeMap<Integer, Integer>();
        for (int pool = oldestPool; pool < pools.size(); pool++) {
            if (random.nextBoolean()) {
                weights.put(pool, drawCost(random, pools.get(pool).size));
            }
        }
        var costs = new TreeMap<Integer, Integer>();
        for (int rate = 0; rate < rates.size(); rate++) {
            if (random.nextInt(5) < 2) {
                costs.put(rate, drawCost(random, rates.get(rate).tokens));
            }
        }
        int timeout = random.nextInt(5) == 0 ? random.nextInt(1, 8_000) : NONE;
        int newerPool = weights.isEmpty() ? pools.size() : weights.lastKey() + 1;
        LimitedCall nested = newerPool < pools.size() && random.nextBoolean() ? drawCall(random, newerPool) : null;
        return new LimitedCall(weights, costs, timeout, random.nextInt(300, 3_000), nested);
    }

    /** Returns a random cost, which is usually 1, and otherwise ranges from 0 to just above the capacity. */
    private static int drawCost(Random random, int capacity) {
        return random.nextInt(3) > 0 ? 1 : random.nextInt(capacity + 2);
    }

    @Override
    public String toString() {
        return Stream.of(pools, rates, users, changes)
                .flatMap(List::stream)
                .map(part -> part.toString().replace(Integer.toString(NONE), "none"))
                .collect(joining("\n"));
    }
}

package dev.braid.test.drain;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Random options for the attempts of a ledger's tasks, with the shared limits and the transient failures that go with them. */
final class Attempts {

    enum Limits { NONE, PERMITS, RATE, PERMITS_AND_RATE, TWO_POOLS }

    private static final class TransientException extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    private final boolean retries;
    private final boolean hedges;
    private final Limits limits;
    private final RandomGenerator random;
    private final Permits pool = Permits.of(2);
    private final Permits otherPool = Permits.of(1);
    private final Rate rate = Rate.of(1, ofMillis(7));
    private final Map<Integer, Integer> failures = new ConcurrentHashMap<>();

    Attempts(RandomGenerator random) {
        this.random = random;
        this.retries = random.nextInt(3) == 0;
        this.hedges = random.nextInt(3) == 0;
        this.limits = random.nextInt(3) == 0 ? Limits.NONE : Limits.values()[random.nextInt(Limits.values().length)];
    }

    /** Returns whether a task can interrupt one of its own attempts. */
    boolean hedges() {
        return hedges;
    }

    FanOut addTo(FanOut policy) {
        FanOut limited = switch (limits) {
            case NONE -> policy;
            case PERMITS -> policy.withPermits(pool);
            case RATE -> policy.withRate(rate);
            case PERMITS_AND_RATE -> policy.withPermits(pool).withRate(rate);
            case TWO_POOLS -> policy.withPermits(pool).withPermits(otherPool);
        };
        FanOut retried = retries ? limited.withRetry(Retry.times(2).backoff(ofMillis(9)).on(TransientException.class)) : limited;
        return hedges ? retried.withHedge(ofMillis(8)) : retried;
    }

    /** Fails some attempts, but no more than the retries make up for. */
    void failSometimes(int id) {
        if (retries && random.nextInt(3) == 0 && failures.merge(id, 1, Integer::sum) <= 2) {
            throw new TransientException();
        }
    }

    void checkPermits() {
        assertThat(List.of(pool.inUse(), otherPool.inUse())).as("permits in use").containsOnly(0);
    }

    @Override
    public String toString() {
        return "Attempts[retries=" + retries + ", hedges=" + hedges + ", limits=" + limits + "]";
    }
}

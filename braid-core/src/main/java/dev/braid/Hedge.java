package dev.braid;

import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.attempt.HedgeDelay;
import dev.braid.internal.attempt.Latencies;
import dev.braid.internal.context.Durations;
import java.time.Duration;

/**
 * A rule for starting a second attempt in parallel with a slow one, for {@link FanOut#withHedge}: the first result wins, and the other
 * attempt is cancelled. This reduces the tail latency of tasks that may safely run twice. Thread-safe. See Dean and Barroso,
 * <a href="https://doi.org/10.1145/2408776.2408794">The Tail at Scale</a>, 2013.
 *
 * <p>If the first attempt fails before the second starts, the task fails. Once both run, the task fails only when both have failed, with
 * the earlier failure, in which the later one is suppressed. Each attempt has its own permits, rate limit token, timeout and thread; the
 * second attempt does not count toward the run's concurrency limit. The delay, and the durations that {@link #afterP95} measures, count
 * from the start of the first attempt's function. So an attempt that is only waiting for permits or a token is never hedged.
 */
public final class Hedge {

    private final HedgeDelay delay;

    static {
        AttemptAccess.HEDGE.provide(hedge -> hedge.delay);
    }

    private Hedge(HedgeDelay delay) {
        this.delay = delay;
    }

    /**
     * Returns a hedge that starts a second attempt when the first has taken {@code delay}.
     *
     * @throws IllegalArgumentException if the delay is not positive
     */
    public static Hedge after(Duration delay) {
        Durations.requirePositive(delay, "delay", "Hedge.after");
        return new Hedge(new HedgeDelay(Latencies.NONE, Durations.nanos(delay)));
    }

    /**
     * Returns a hedge that starts a second attempt when the first has taken longer than the 95th percentile of recent attempts, measured
     * over the last 256 successes of all calls that share this object. So about one attempt in twenty is hedged. Create one for each remote
     * service, as a constant.
     *
     * @param initial the delay until there have been 32 successes
     * @throws IllegalArgumentException if the delay is not positive
     */
    public static Hedge afterP95(Duration initial) {
        Durations.requirePositive(initial, "delay", "Hedge.afterP95");
        return new Hedge(new HedgeDelay(new Latencies.Recent(), Durations.nanos(initial)));
    }

    /** Returns the delay after which an attempt that started now would be hedged. */
    public Duration delay() {
        return Duration.ofNanos(delay.nanos());
    }

    @Override
    public String toString() {
        return delay.toString();
    }
}

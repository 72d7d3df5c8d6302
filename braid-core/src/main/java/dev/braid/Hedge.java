package dev.braid;

import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.attempt.HedgeDelay;
import dev.braid.internal.text.Durations;
import java.time.Duration;

/**
 * A rule for hedged requests, used with {@link FanOut#withHedge}. When an attempt is slow, a second one starts in parallel. The first
 * result wins, and the other attempt is cancelled. This reduces tail latency, but requires idempotent tasks. See Dean and Barroso,
 * <a href="https://doi.org/10.1145/2408776.2408794">The Tail at Scale</a>, 2013. This class is thread-safe.
 *
 * <p>Each retry can be hedged. The first result wins even if {@link Retry#onResult} then rejects it, so a hedged task should throw an
 * exception for an error status.
 *
 * <p>When an attempt wins, its context may be cancelled along with the loser's, so the result
 * {@linkplain TaskForms#firstSuccess must not depend on that context}.
 *
 * <p>If the first attempt fails within the delay, the task fails. After the delay, the task fails only if both attempts fail. The task then
 * throws the earlier failure, with the later one attached as a suppressed exception. A second attempt that is still waiting for permits or
 * a token therefore acts as a retry: other tasks keep starting in the meantime, and the deadline may pass before the failure is thrown.
 *
 * <p>Each attempt has its own permits, rate limit token, timeout and thread. The second attempt does not count toward the run's concurrency
 * limit. The delay is measured from the start of the first attempt's function, as are the latencies that {@link #afterP95} records. An
 * attempt is therefore never hedged while it is waiting for permits or a token.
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
     * Returns a hedge that starts a second attempt if the first is still running after {@code delay}.
     *
     * @throws IllegalArgumentException if the delay is not positive
     */
    public static Hedge after(Duration delay) {
        Durations.requirePositive(delay, "delay", "Hedge.after");
        return new Hedge(HedgeDelay.fixed(Durations.nanos(delay)));
    }

    /**
     * Returns a hedge that starts a second attempt when the first exceeds the 95th percentile of recent latencies, so that about one
     * attempt in twenty is hedged. The percentile covers the last 256 successes across all calls that share this object. Create one
     * instance per remote service, typically as a constant.
     *
     * @param initial the delay to use until 32 attempts have succeeded
     * @throws IllegalArgumentException if the delay is not positive
     */
    public static Hedge afterP95(Duration initial) {
        Durations.requirePositive(initial, "delay", "Hedge.afterP95");
        return new Hedge(HedgeDelay.p95(Durations.nanos(initial)));
    }

    /** Returns the current delay after which an attempt is hedged. */
    public Duration delay() {
        return Duration.ofNanos(delay.nanos());
    }

    @Override
    public String toString() {
        return delay.toString();
    }
}

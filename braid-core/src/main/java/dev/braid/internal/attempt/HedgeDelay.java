package dev.braid.internal.attempt;

import dev.braid.internal.context.Durations;
import dev.braid.internal.host.Host;

/**
 * The delay after which the second attempt begins. Thread-safe.
 *
 * @param latencies the latencies of successful attempts
 * @param initial the delay in nanoseconds until enough latencies are known
 */
public record HedgeDelay(Latencies latencies, long initial) {

    public long nanos() {
        long observed = latencies.p95();
        return observed == Latencies.UNKNOWN ? initial : observed;
    }

    /** Records a success, now, of a task whose first attempt began at {@code start}. */
    void recordSuccess(Host host, long start) {
        latencies.add(host.nanoTime() - start);
    }

    @Override
    public String toString() {
        return "hedge after " + (latencies == Latencies.NONE ? "" : "the 95th percentile, initially ") + Durations.text(initial);
    }
}

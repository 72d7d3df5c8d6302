package dev.braid.internal.attempt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.Host;
import dev.braid.internal.text.Durations;
import java.util.Arrays;

/**
 * The delay before a hedged task's second attempt starts. The delay is either fixed or the 95th percentile of recent latencies.
 * Thread-safe.
 *
 * <p>A {@code DurationEstimate} could supply the percentile, but that class allocates two objects per sample to account for calls that were
 * cut short. Only successes are sampled here, so those allocations would be wasted on every hedged task.
 */
public final class HedgeDelay {

    private static final int SAMPLES = 256;
    private static final int MIN_SAMPLES = 32;

    /** The number of samples between updates of the percentile. An update sorts the samples, which costs more than adding a sample. */
    private static final int UPDATE_INTERVAL = 16;

    private final long initial;

    /** A ring buffer of recent latencies; empty if the delay is fixed. */
    private final long[] latencies;

    @GuardedBy("this")
    private long added;

    /** The current delay. Writers hold the lock, but readers do not, because a slightly stale value does no harm. */
    private volatile long nanos;

    private HedgeDelay(long initial, int samples) {
        this.initial = initial;
        this.nanos = initial;
        this.latencies = new long[samples];
    }

    public static HedgeDelay fixed(long nanos) {
        return new HedgeDelay(nanos, 0);
    }

    public static HedgeDelay p95(long initial) {
        return new HedgeDelay(initial, SAMPLES);
    }

    public long nanos() {
        return nanos;
    }

    /** Records the latency of a task that has just succeeded. {@code start} is the start time of the task's first attempt. */
    void recordSuccess(Host host, long start) {
        if (latencies.length > 0) {
            add(Math.max(0, host.nanoTime() - start));
        }
    }

    private synchronized void add(long latency) {
        latencies[(int) (added++ % SAMPLES)] = latency;
        if (added >= MIN_SAMPLES && added % UPDATE_INTERVAL == 0) {
            long[] sorted = Arrays.copyOf(latencies, (int) Math.min(SAMPLES, added));
            Arrays.sort(sorted);
            nanos = sorted[Math.ceilDiv(sorted.length * 95, 100) - 1];
        }
    }

    @Override
    public String toString() {
        return "hedge after " + (latencies.length == 0 ? "" : "the 95th percentile, initially ") + Durations.text(initial);
    }
}

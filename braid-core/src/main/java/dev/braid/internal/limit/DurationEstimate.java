package dev.braid.internal.limit;

import dev.braid.internal.context.Durations;
import java.util.Arrays;

/**
 * Percentiles of recent durations, in nanoseconds. Not thread-safe.
 *
 * <p>An attempt that was cut off only shows that it would have taken longer. Both ignoring such attempts and taking them at face value
 * would hide the long durations, which are the ones that matter. So they count as censored samples in a Kaplan-Meier estimate. If a
 * percentile lies beyond all finished attempts, the longest sample stands in for it. {@link AdmissionRule} asks for a multiple of that, so
 * attempts get more time in each round until they finish.
 */
final class DurationEstimate {

    private static final int SIZE = 256;

    /** The percentiles are updated when one in this many samples is new, because that takes a sort. */
    private static final int UPDATE_DIVISOR = 16;

    /** A ring of durations, each shifted left by one bit, which is set if the sample is censored. */
    private final long[] samples = new long[SIZE];

    private long added;
    private long addedAtUpdate;
    private long median;
    private long p95;

    void addFinished(long nanos) {
        add(nanos, 0);
    }

    void addCutOff(long nanos) {
        add(nanos, 1);
    }

    /** Returns 0 if there are no samples. */
    long median() {
        return median;
    }

    /** Returns 0 if there are no samples. */
    long p95() {
        return p95;
    }

    private void add(long nanos, int censored) {
        samples[(int) (added++ % SIZE)] = (Math.clamp(nanos, 0, Durations.MAX_NANOS) << 1) | censored;
        int size = (int) Math.min(added, SIZE);
        if (added - addedAtUpdate > size / UPDATE_DIVISOR) {
            long[] sorted = Arrays.copyOf(samples, size);
            Arrays.sort(sorted);
            median = exceededBy(0.5, sorted);
            p95 = exceededBy(0.05, sorted);
            addedAtUpdate = added;
        }
    }

    /** Returns the duration that at most {@code fraction} of all attempts exceed. */
    private static long exceededBy(double fraction, long[] sorted) {
        double surviving = 1;
        for (int i = 0; i < sorted.length; i++) {
            if ((sorted[i] & 1) == 0) {
                surviving *= 1 - 1.0 / (sorted.length - i);
                if (surviving <= fraction) {
                    return sorted[i] >> 1;
                }
            }
        }
        return sorted[sorted.length - 1] >> 1;
    }
}

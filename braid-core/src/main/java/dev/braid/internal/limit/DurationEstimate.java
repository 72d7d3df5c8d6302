package dev.braid.internal.limit;

import dev.braid.internal.context.Durations;
import java.util.Arrays;

/**
 * Estimates how much time a call of one policy needs, from the durations of its recent attempts. Not thread-safe.
 *
 * <p>An attempt that was cut off only shows that it would have taken longer. Both ignoring such attempts and taking them at face value
 * would hide the long durations, which are the ones that matter. So they count as censored samples in a Kaplan-Meier estimate. If a
 * percentile lies beyond all finished attempts, the longest sample stands in for it. The required time then doubles with each round of
 * attempts, until they finish.
 */
final class DurationEstimate {

    /** How an attempt ended. Only {@code FINISHED}, with a result or a failure of its own, gives a true duration. */
    enum Ending {
        FINISHED,
        CANCELLED,
        MISSED_DEADLINE
    }

    private static final int SIZE = 256;

    /** A policy's attempts are skipped only after this many have started in vain. A single one may be an outlier. */
    private static final int MIN_MISSES = 3;

    /** The percentiles are updated when one in this many samples is new, because that takes a sort. */
    private static final int UPDATE_DIVISOR = 16;

    /** A ring of durations, each shifted left by one bit, which is set if the sample is censored. */
    private final long[] samples = new long[SIZE];

    private long added;
    private long misses;
    private long lastAddedAt;

    private long addedAtUpdate;
    private long median;
    private long p95;

    void add(long now, long nanos, Ending ending) {
        samples[(int) (added++ % SIZE)] = (Math.clamp(nanos, 0, Durations.MAX_NANOS) << 1) | (ending == Ending.FINISHED ? 0 : 1);
        misses += ending == Ending.MISSED_DEADLINE ? 1 : 0;
        lastAddedAt = now;
    }

    /**
     * Returns the time that an attempt must have left to be worth starting: twice the 95th percentile, since the percentile alone fails
     * too many calls that have several tasks. But an attempt may always spend a third of its slack in the queue. Otherwise a policy with a
     * tight deadline or a long tail would be skipped even in a short queue.
     *
     * @param budget the time that the attempt had left when it arrived
     */
    long requiredNanos(long now, long budget) {
        if ((now - lastAddedAt) / 2 > Math.max(budget, p95)) { // a policy that is always skipped could never correct its estimate
            added = 0;
            addedAtUpdate = 0;
            misses = 0;
        }
        if (misses < MIN_MISSES) {
            return 0;
        }
        int size = (int) Math.min(added, SIZE);
        if (added - addedAtUpdate > size / UPDATE_DIVISOR) {
            long[] sorted = Arrays.copyOf(samples, size);
            Arrays.sort(sorted);
            median = exceededBy(0.5, sorted);
            p95 = exceededBy(0.05, sorted);
            addedAtUpdate = added;
        }
        return Math.min(2 * p95, budget - (budget - median) / 3);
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

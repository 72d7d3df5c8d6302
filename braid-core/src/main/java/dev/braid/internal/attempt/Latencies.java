package dev.braid.internal.attempt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;

/** The latencies of recent attempts, in nanoseconds. */
public sealed interface Latencies {

    /** Returned as the percentile when there are too few samples. */
    long UNKNOWN = -1;

    Latencies NONE = new None();

    void add(long nanos);

    /** Returns the 95th percentile, or {@link #UNKNOWN}. */
    long p95();

    /** Records nothing. */
    record None() implements Latencies {

        @Override
        public void add(long nanos) {}

        @Override
        public long p95() {
            return UNKNOWN;
        }
    }

    /** Keeps the last {@value #SIZE} latencies. Thread-safe. */
    final class Recent implements Latencies {

        static final int SIZE = 256;
        static final int MIN_SAMPLES = 32;

        /** The number of samples between updates of the percentile, because sorting costs more than adding a sample. */
        private static final int UPDATE_INTERVAL = 16;

        @GuardedBy("this")
        private final long[] last = new long[SIZE];

        @GuardedBy("this")
        private long added;

        /** Written under the lock, read without it: a slightly stale value does no harm. */
        private volatile long p95 = UNKNOWN;

        @Override
        public synchronized void add(long nanos) {
            last[(int) (added % SIZE)] = Math.max(0, nanos);
            added++;
            if (added >= MIN_SAMPLES && added % UPDATE_INTERVAL == 0) {
                long[] sorted = Arrays.copyOf(last, (int) Math.min(SIZE, added));
                Arrays.sort(sorted);
                p95 = sorted[(sorted.length * 95 + 99) / 100 - 1];
            }
        }

        @Override
        public long p95() {
            return p95;
        }
    }
}

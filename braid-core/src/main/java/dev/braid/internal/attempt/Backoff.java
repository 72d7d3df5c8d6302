package dev.braid.internal.attempt;

import dev.braid.internal.text.Durations;
import java.util.random.RandomGenerator;

/** Computes the pause before a retry. */
public sealed interface Backoff {

    Backoff NONE = new Exponential(0, 1, 0);

    /**
     * Returns the pause in nanoseconds.
     *
     * @param retry the number of this retry, starting at 1
     * @param previous the previous pause, or 0 if there was none
     */
    long nanos(int retry, long previous, RandomGenerator random);

    /** Returns the longest pause in nanoseconds. */
    long longest();

    /** Starts at {@code first} and multiplies by {@code factor} each time, up to {@code longest}. */
    record Exponential(long first, double factor, long longest) implements Backoff {

        @Override
        public long nanos(int retry, long previous, RandomGenerator random) {
            return (long) Math.min((double) longest, first * Math.pow(factor, retry - 1.0));
        }

        @Override
        public String toString() {
            String growth = factor == 1 ? "" : " × " + factor;
            return Durations.text(first) + growth + (factor == 1 || longest == Durations.MAX_NANOS ? "" : " up to " + Durations.text(longest));
        }
    }

    /**
     * Chooses at random between {@code first} and three times the last pause, up to {@code longest}. This is "decorrelated jitter" from
     * Marc Brooker, <a href="https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/">Exponential Backoff And Jitter</a>,
     * AWS Architecture Blog, 2015.
     */
    record Decorrelated(long first, long longest) implements Backoff {

        @Override
        public long nanos(int retry, long previous, RandomGenerator random) {
            double max = Math.min((double) longest, 3.0 * Math.max(first, previous));
            return (long) (first + random.nextDouble() * (max - first));
        }

        @Override
        public String toString() {
            return "randomized from " + Durations.text(first) + " to " + Durations.text(longest);
        }
    }
}

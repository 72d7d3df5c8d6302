package dev.braid.view.internal.log;

import java.util.SortedMap;
import java.util.TreeMap;

/** A logarithmic histogram of durations in microseconds. With eight buckets per power of two, percentiles are accurate to about 9%. */
final class LatencyHistogram {

    private static final int BUCKETS_PER_POWER = 8;

    private final SortedMap<Integer, Long> counts = new TreeMap<>();

    void add(long micros) {
        counts.merge(bucket(micros), 1L, Long::sum);
    }

    static int bucket(long micros) {
        return (int) Math.floor(BUCKETS_PER_POWER * Math.log((double) Math.max(1, micros)) / Math.log(2));
    }

    void addAll(LatencyHistogram other) {
        other.counts.forEach((bucket, count) -> counts.merge(bucket, count, Long::sum));
    }

    /** Returns the counts by bucket. */
    SortedMap<Integer, Long> counts() {
        return counts;
    }
}

package dev.braid.internal.limit;

/**
 * Tells an {@link AdaptiveLimit} that its service has collapsed: most attempts time out, and the rest, if any, are much slower than
 * usual. The latency gradient cannot detect this, because timeouts hide the latencies, and may keep the pool from filling up. Guarded by
 * its pool.
 *
 * <p>Timeouts alone are not enough. If one shard hangs while the others answer at normal speed, the hanging calls occupy most permits, and
 * a smaller pool would only hurt the healthy shards.
 */
final class CollapseDetector {

    private static final int MIN_SAMPLES = 64;

    /** The mean logarithm of the latencies in the last round in which most attempts succeeded. */
    private double usual = Double.POSITIVE_INFINITY;

    // The current round.
    private int attempts;
    private long weights;
    private int successes;
    private double sumOfLogarithms;

    /** Records an attempt, and returns true if it completes a round that shows a collapse. */
    boolean record(long latency, int weight, int held) {
        attempts++;
        weights += weight;
        if (latency >= 0) {
            successes++;
            sumOfLogarithms += Math.log((double) Math.max(1, latency));
        }
        if (attempts < MIN_SAMPLES || weights < held) {
            return false;
        }
        usual = 2 * successes >= attempts ? sumOfLogarithms / successes : usual;
        double noise = 2 / Math.sqrt(successes); // about two standard errors, for latencies that vary widely
        boolean collapsed = successes == 0 || sumOfLogarithms / successes > usual + Math.log(2) + noise;
        attempts = 0;
        weights = 0;
        successes = 0;
        sumOfLogarithms = 0;
        return collapsed;
    }
}

package dev.braid.internal.limit;

/**
 * Finds how many permits a service can use at once, from the latencies of the attempts that hold them. Guarded by its pool.
 *
 * <p>While a service has room, its latency does not depend on the number of attempts; beyond that they queue, and it grows with them. So
 * the latency without a queue, divided by the current one, estimates the share of the attempts that the service works on. TCP Vegas sizes
 * its window by this (Brakmo and Peterson, 1995), and Netflix's <a href="https://github.com/Netflix/concurrency-limits">concurrency-limits
 * </a> and Envoy's <a
 * href="https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/adaptive_concurrency_filter">gradient controller</a>
 * their limits. The rule is Envoy's:
 *
 * <pre>
 *   limit = gradient × limit + √limit        gradient = latency without a queue / latency, from ½ to 1
 * </pre>
 *
 * <p><b>Rounds.</b> The limit changes after each round of about as many attempts as it allows, of at least {@value #MIN_SAMPLES}. Those
 * that ran when the round began do not count, because they met another limit.
 *
 * <p><b>Noise.</b> A latency is the mean of logarithms, so that a few slow attempts do not hide the others. Two latencies differ only by
 * what exceeds their standard errors. A fixed tolerance is not enough: for tasks of similar length it allows a needless queue, and where
 * lengths vary, the lowest of many noisy latencies would be taken for the one without a queue, and the limit would fall forever.
 *
 * <p><b>The latency without a queue</b> changes when the service does. So it is measured again in a round under half of the limit, which
 * drains the queue: after {@value #ROUNDS_TO_PROBE} rounds, and when the limit has halved. The latter tells a service whose attempts take
 * longer, but which still works on as many, from one that works on fewer.
 *
 * <p>A <b>{@linkplain CollapseDetector collapse}</b> halves the permits in use. If the next successes are as fast as ever, it was an
 * outage rather than overload, and the earlier limit is restored.
 */
final class AdaptiveLimit {

    /** In place of a latency: the attempt was cancelled, and says nothing about the service. */
    static final long CANCELLED = -1;

    /** In place of a latency: the attempt failed. */
    static final long FAILED = -2;

    /** In place of a latency: the attempt failed after an unusually long time, as with a task timeout. */
    static final long FAILED_SLOWLY = -3;

    /** In place of a latency: the attempt ran into its deadline. Only the {@link CollapseDetector} counts it. */
    static final long MISSED_DEADLINE = -4;

    private static final int MIN_SAMPLES = 16;
    private static final int ROUNDS_TO_PROBE = 50;
    private static final int ROUNDS_TO_RELAPSE = 3;

    /** Latencies that differ by less are the same. */
    private static final double TOLERANCE = Math.log(1.05);

    /** An attempt is slow if it takes this much longer than without a queue. */
    private static final double SLOW = Math.log(1.5);

    /**
     * By how many standard errors latencies must differ in addition. With one, the limit of a service with exponential latencies sometimes
     * stays at half of what it could be; with two, it is twice as high as needed.
     */
    private static final double STANDARD_ERRORS = 1.3;

    private final int minLimit;
    private final int maxLimit;
    private final CollapseDetector collapse = new CollapseDetector();

    private double limit;

    /** The limit before a collapse, until a round has had successes; otherwise 0. */
    private double limitBeforeCollapse;

    /** Counts only rounds with successes. */
    private long roundsSinceCollapse = ROUNDS_TO_RELAPSE;

    /** Whether no queue was seen yet: until then the limit doubles in each round. */
    private boolean starting = true;

    // The latency without a queue, as a logarithm, with the square of its standard error; unknown before the first round has ended.
    private double unqueued = Double.POSITIVE_INFINITY;
    private double unqueuedVariance;

    /** Whether this round measures the latency without a queue, under half of the limit. */
    private boolean probing;

    private int roundsSinceProbe;
    private double limitAtProbe;

    // The current round.
    private int toSkip;
    private long weights;
    private int successes;
    private int failures;
    private double sum;
    private double sumOfSquares;
    private boolean exhausted;

    AdaptiveLimit(int minLimit, int maxLimit) {
        this.minLimit = minLimit;
        this.maxLimit = maxLimit;
        this.limit = minLimit;
        this.limitAtProbe = minLimit;
    }

    int maxLimit() {
        return maxLimit;
    }

    /** Returns how many permits there are now. */
    int permits() {
        return (int) Math.max(minLimit, probing ? limit / 2 : limit);
    }

    boolean isSlow(long nanos) {
        return Math.log((double) nanos) > unqueued + SLOW;
    }

    /**
     * Records the end of an attempt.
     *
     * @param latency in nanoseconds, or a value in place of that
     * @param held the permits that were held until then, those of this attempt included
     * @param waiting the number of requests that wait
     */
    void record(long latency, int weight, int held, int waiting) {
        if (latency != FAILED && collapse.record(latency, weight, held)) {
            onCollapse(held);
            return;
        }
        if (latency == MISSED_DEADLINE) {
            return;
        }
        if (toSkip > 0) {
            toSkip -= weight;
            return;
        }
        if (latency < 0) {
            failures++;
        } else {
            double logarithm = Math.log((double) Math.max(1, latency));
            successes++;
            sum += logarithm;
            sumOfSquares += logarithm * logarithm;
        }
        if (successes > 0 && sum / successes <= unqueued + TOLERANCE) {
            undoCollapse();
        }
        weights += weight;
        exhausted |= waiting > 0 || held >= permits();
        if (successes + failures >= MIN_SAMPLES && weights >= permits()) {
            endRound();
            toSkip = held - weight;
        }
    }

    private void onCollapse(int held) {
        if (roundsSinceCollapse > 0) { // a quick relapse shows that the earlier limit was too high
            limitBeforeCollapse = roundsSinceCollapse > ROUNDS_TO_RELAPSE ? limit : 0;
        }
        roundsSinceCollapse = 0;
        limit = Math.max(minLimit, Math.min(limit, held / 2.0));
        limitAtProbe = limit;
        starting = true;
        toSkip = 0;
        startRound();
    }

    private void undoCollapse() {
        limit = Math.max(limit, limitBeforeCollapse);
    }

    private void endRound() {
        double latency = successes == 0 ? unqueued : sum / successes;
        double variance = successes == 0 ? unqueuedVariance : Math.max(0, sumOfSquares / successes - latency * latency) / successes;
        double noise = TOLERANCE + STANDARD_ERRORS * Math.sqrt(variance + unqueuedVariance);
        if (successes > 0) {
            if (latency <= unqueued + SLOW) {
                undoCollapse();
            }
            limitBeforeCollapse = 0;
            roundsSinceCollapse++;
        }
        if (probing || latency < unqueued - noise) {
            unqueued = latency;
            unqueuedVariance = variance;
        }
        if (probing) {
            probing = false;
            roundsSinceProbe = 0;
            limitAtProbe = limit;
        } else {
            if (exhausted) { // otherwise the latency says nothing about a higher limit
                adapt(successes == 0 ? 1 : Math.exp(Math.min(0, unqueued + noise - latency)));
            }
            roundsSinceProbe++;
            probing = roundsSinceProbe >= ROUNDS_TO_PROBE || limit < limitAtProbe / 2;
        }
        startRound();
    }

    private void startRound() {
        weights = 0;
        successes = 0;
        failures = 0;
        sum = 0;
        sumOfSquares = 0;
        exhausted = false;
    }

    /** Sets the limit by the share of the attempts that are not in a queue. Failures reduce it, by half if all attempts failed. */
    private void adapt(double share) {
        double gradient = Math.max(0.5, share * (1 - 0.5 * failures / (successes + failures)));
        starting &= gradient == 1;
        limit = Math.clamp(gradient * limit + (starting ? limit : Math.sqrt(limit)), minLimit, maxLimit);
    }
}

package dev.braid.internal.limit;

/**
 * Estimates how much concurrency a service can handle, based on the latencies of the attempts that hold permits. Guarded by its pool.
 *
 * <p>While a service has spare capacity, its latency does not depend on the number of concurrent attempts. Beyond that point, attempts
 * queue and latency grows. The ratio of the <em>baseline</em> latency, without queueing, to the current latency therefore estimates the
 * fraction of attempts that the service is actually processing. TCP Vegas uses this ratio to size its window (Brakmo and Peterson, 1995),
 * and Netflix's <a href="https://github.com/Netflix/concurrency-limits">concurrency-limits</a> and Envoy's <a
 * href="https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/adaptive_concurrency_filter">gradient controller</a>
 * use it to set their limits. The formula is Envoy's:
 *
 * <pre>
 *   limit = gradient × limit + √limit        gradient = baseline latency / latency, from ½ to 1
 * </pre>
 *
 * <p><b>Rounds.</b> The limit is updated after each round. A round has about as many attempts as the limit allows at once, but at least
 * {@value #MIN_SAMPLES}. Attempts that were already running when the round started are ignored, because they ran under the previous limit.
 *
 * <p><b>Noise.</b> Latencies are averaged on a logarithmic scale, so that a few slow attempts do not dominate. The difference between two
 * averages counts only to the extent that it exceeds their standard errors. A fixed tolerance is not enough. If tasks have similar
 * durations, a fixed tolerance would allow needless queueing. If durations vary, the lowest of many noisy averages would be mistaken for
 * the baseline, and the limit would fall forever.
 *
 * <p><b>Probing.</b> A service's baseline can change. A probe therefore remeasures the baseline by running one round at half the limit, so
 * that the queue drains. A probe runs every {@value #ROUNDS_TO_PROBE} rounds, and whenever the limit has halved. In the latter case, the
 * probe distinguishes a service that has merely become slower from a service that can handle less concurrency.
 *
 * <p>A <b>{@linkplain CollapseDetector collapse}</b> lowers the limit to half the number of permits in use. If the next successes are as
 * fast as before, the cause was an outage rather than overload, and the earlier limit is restored.
 */
final class AdaptiveLimit {

    /** A sentinel latency for a cancelled attempt, which provides no information about the service. */
    static final long CANCELLED = -1;

    /** A sentinel latency for a failed attempt. */
    static final long FAILED = -2;

    /** A sentinel latency for an attempt that failed after an unusually long time, as with a task timeout. */
    static final long FAILED_SLOWLY = -3;

    /** A sentinel latency for an attempt that missed its deadline. Only the {@link CollapseDetector} counts it. */
    static final long MISSED_DEADLINE = -4;

    private static final int MIN_SAMPLES = 16;
    private static final int ROUNDS_TO_PROBE = 50;
    private static final int ROUNDS_TO_RELAPSE = 3;

    /** Latencies within this tolerance are considered equal. */
    private static final double TOLERANCE = Math.log(1.05);

    /** An attempt is slow if it exceeds the baseline latency by this factor, stored as a logarithm. */
    private static final double SLOW = Math.log(1.5);

    /**
     * The number of standard errors by which latencies must differ, in addition to {@link #TOLERANCE}. For a service with exponentially
     * distributed latencies, a value of 1 sometimes leaves the limit at half its optimum, and a value of 2 makes the limit twice as high as
     * needed.
     */
    private static final double STANDARD_ERRORS = 1.3;

    private final int minLimit;
    private final int maxLimit;
    private final CollapseDetector collapse = new CollapseDetector();

    private double limit;

    /** The limit before the last collapse. Reset to 0 after the first round that includes a success. */
    private double limitBeforeCollapse;

    /** The number of rounds since the last collapse, counting only rounds that included a success. */
    private long roundsSinceCollapse = ROUNDS_TO_RELAPSE;

    /** Whether the limit is in slow start, during which it doubles each round until queueing or a failure is observed. */
    private boolean starting = true;

    // The logarithm of the baseline latency, and the square of its standard error. Unknown until the first round is complete.
    private double baseline = Double.POSITIVE_INFINITY;
    private double baselineVariance;

    /** Whether this round runs at half the limit in order to measure the baseline latency. */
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

    /** Returns the current pool size. */
    int permits() {
        return (int) Math.max(minLimit, probing ? limit / 2 : limit);
    }

    boolean isSlow(long nanos) {
        return Math.log((double) nanos) > baseline + SLOW;
    }

    /**
     * Records a finished attempt.
     *
     * @param latency the latency in nanoseconds, or a sentinel such as {@link #FAILED}
     * @param held the number of permits held, including this attempt's
     * @param waiting the number of waiting requests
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
        if (successes > 0 && sum / successes <= baseline + TOLERANCE) {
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
        if (roundsSinceCollapse > 0) { // A second collapse soon after the first shows that the earlier limit was too high to be restored.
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
        double latency = successes == 0 ? baseline : sum / successes;
        double variance = successes == 0 ? baselineVariance : Math.max(0, sumOfSquares / successes - latency * latency) / successes;
        double noise = TOLERANCE + STANDARD_ERRORS * Math.sqrt(variance + baselineVariance);
        if (successes > 0) {
            if (latency <= baseline + SLOW) {
                undoCollapse();
            }
            limitBeforeCollapse = 0;
            roundsSinceCollapse++;
        }
        if (probing || latency < baseline - noise) {
            baseline = latency;
            baselineVariance = variance;
        }
        if (probing) {
            probing = false;
            roundsSinceProbe = 0;
            limitAtProbe = limit;
        } else {
            if (exhausted) { // adapt only if the pool was saturated; otherwise the latency does not show the effect of the limit
                adapt(successes == 0 ? 1 : Math.exp(Math.min(0, baseline + noise - latency)));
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

    /**
     * Updates the limit, given the fraction of attempts that are not queued at the service. Failures reduce the gradient; if all attempts
     * failed, the gradient is halved.
     */
    private void adapt(double share) {
        double gradient = Math.max(0.5, share * (1 - 0.5 * failures / (successes + failures)));
        starting &= gradient == 1;
        limit = Math.clamp(gradient * limit + (starting ? limit : Math.sqrt(limit)), minLimit, maxLimit);
    }
}

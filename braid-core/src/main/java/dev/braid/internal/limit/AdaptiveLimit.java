package dev.braid.internal.limit;

/**
 * Estimates how much concurrency a service can handle, based on the attempts that hold permits. Guarded by its pool.
 *
 * <p>The limit grows while latency holds steady, and shrinks when attempts queue at the service or time out. Any other failure removes its
 * permits at once. Successes earn permits back: quickly up to the recent average, and then slowly unless failures have stopped.
 * After a few dozen failures, the pool briefly runs a fifth smaller. Failures that persist at that size are unrelated to load, so successes
 * make up for that share of them.
 *
 * <p>{@link FailureCeiling} handles the failures, and this class the latencies.
 *
 * <p><b>Gradient.</b> While a service has spare capacity, its latency does not depend on the number of concurrent attempts. Beyond that
 * point, attempts queue and latency grows. The ratio of the <em>baseline</em> latency, without queueing, to the current latency therefore
 * estimates the fraction of attempts that the service is actually processing. TCP Vegas uses this ratio to size its window (Brakmo and
 * Peterson, 1995), and Netflix's <a href="https://github.com/Netflix/concurrency-limits">concurrency-limits</a> and Envoy's <a
 * href="https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/adaptive_concurrency_filter">gradient controller</a>
 * use it to set their limits. The formula is Envoy's:
 *
 * <pre>
 *   limit = gradient × limit + √limit        gradient = baseline latency / latency, from ½ to 1
 * </pre>
 *
 * <p><b>Rounds.</b> The limit is updated after each round. A round has about as many attempts as the limit allows at once, but at least
 * {@value #MIN_SAMPLES}. Attempts that were already running when the round started are ignored, because they ran under the previous limit.
 * Until a round shows queueing, the limit is in <em>slow start</em>, and also grows with each success that is as fast as the baseline.
 *
 * <p><b>Noise.</b> Latencies are averaged on a logarithmic scale, so that a few slow attempts do not dominate. The difference between two
 * averages counts only to the extent that it exceeds their standard errors. A fixed tolerance is not enough. If tasks have similar
 * durations, a fixed tolerance would allow needless queueing. If durations vary, the lowest of many noisy averages would be mistaken for
 * the baseline, and the limit would fall forever.
 *
 * <p><b>Probing.</b> A service's baseline can change. A probe therefore remeasures the baseline by running one round at half the limit, so
 * that the queue drains. A probe runs every {@value #ROUNDS_TO_PROBE} rounds, and whenever the limit has halved. In the latter case, the
 * probe distinguishes a service that has merely become slower from a service that can handle less concurrency. Another probe follows
 * {@value #ROUNDS_TO_SETTLE} rounds after slow start, whose baseline rests on few attempts.
 *
 * <p>A <b>{@linkplain CollapseDetector collapse}</b> lowers the limit to half the number of permits in use. If the next successes are as
 * fast as before, the cause was an outage rather than overload, and the earlier limit is restored.
 */
final class AdaptiveLimit {

    /** A sentinel latency for a cancelled attempt, which provides no information about the service. */
    static final long CANCELLED = -1;

    /** A sentinel latency for an attempt that failed without taking unusually long, or whose result a retry rule rejected. */
    static final long FAILED = -2;

    /** A sentinel latency for an attempt that failed after an unusually long time, as with a task timeout. */
    static final long FAILED_SLOWLY = -3;

    /** A sentinel latency for an attempt that missed its deadline. Only the {@link CollapseDetector} counts it. */
    static final long MISSED_DEADLINE = -4;

    private static final int MIN_SAMPLES = 16;

    /** The first round is shorter, because the pool stays at its minimum until the baseline is known. */
    private static final int FIRST_SAMPLES = 8;

    private static final int ROUNDS_TO_PROBE = 50;
    private static final int ROUNDS_TO_SETTLE = 8;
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

    /** The permits that a fast success adds in slow start. With 1, the queue at a service can reach the timeout before it is noticed. */
    private static final double SLOW_START_STEP = 0.625;

    /** A success is fast unless it exceeds the baseline by {@link #TOLERANCE} and this many of the baseline's standard errors. */
    private static final double FAST_ERRORS = 2.25;

    private final int minLimit;
    private final int maxLimit;
    private final CollapseDetector collapse = new CollapseDetector();
    private final FailureCeiling ceiling;

    private double limit;

    /** The limit before the last collapse. Reset to 0 after the first round that includes a success. */
    private double limitBeforeCollapse;

    /** The number of rounds since the last collapse, counting only rounds that included a success. */
    private long roundsSinceCollapse = ROUNDS_TO_RELAPSE;

    /** Whether the limit is in slow start, which lasts until queueing or a timeout is observed. */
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
    private int permitsAtStart;
    private long weights;
    private int successes;
    private int failures;
    private double sum;
    private double sumOfSquares;
    private boolean exhausted;

    AdaptiveLimit(int minLimit, int maxLimit) {
        this.minLimit = minLimit;
        this.maxLimit = maxLimit;
        this.ceiling = new FailureCeiling(minLimit, maxLimit);
        this.limit = minLimit;
        this.limitAtProbe = minLimit;
        this.permitsAtStart = minLimit;
    }

    int maxLimit() {
        return maxLimit;
    }

    /** Returns the current pool size. */
    int permits() {
        return (int) Math.max(minLimit, ceiling.cap(limit) / (probing ? 2 : 1));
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
        if (latency == FAILED) {
            ceiling.onFailure(weight, held, limit);
            return;
        }
        boolean saturated = waiting > 0 || held >= permits();
        if (latency >= 0) {
            ceiling.onSuccess(weight, held, limit);
            if (starting && saturated && !probing && ceiling.isAbove(limit) && isFast(latency)) {
                limit = Math.min(maxLimit, limit + SLOW_START_STEP * weight);
            }
        }
        if (collapse.record(latency, weight, held)) {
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
        exhausted |= saturated;
        if (successes + failures >= (hasBaseline() ? MIN_SAMPLES : FIRST_SAMPLES) && weights >= Math.min(permitsAtStart, permits())) {
            endRound();
            toSkip = held - weight;
        }
    }

    private boolean isFast(long nanos) {
        return hasBaseline() && Math.log((double) nanos) <= baseline + TOLERANCE + FAST_ERRORS * Math.sqrt(baselineVariance);
    }

    private boolean hasBaseline() {
        return baseline < Double.POSITIVE_INFINITY;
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
        double measured = probing || !hasBaseline() ? latency : latency + possibleUnderestimate(variance);
        if (probing || measured < baseline) {
            baseline = measured;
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

    /**
     * Returns by how much the round's average may be too low. Besides chance, there is a bias while the pool grows, because the short ones
     * among the added attempts finish first. A baseline that is too low would hold the limit down until the next probe.
     */
    private double possibleUnderestimate(double variance) {
        double added = Math.max(0, 1 - (double) permitsAtStart / permits());
        return 1.5 * Math.sqrt(variance) + 0.7 * added * Math.sqrt(variance * successes);
    }

    private void startRound() {
        permitsAtStart = permits();
        weights = 0;
        successes = 0;
        failures = 0;
        sum = 0;
        sumOfSquares = 0;
        exhausted = false;
    }

    /**
     * Updates the limit, given the fraction of attempts that are not queued at the service. Slow failures reduce the gradient; if all
     * attempts failed, the gradient is halved.
     */
    private void adapt(double share) {
        double gradient = Math.max(0.5, share * (1 - 0.5 * failures / (successes + failures)));
        if (starting && gradient < 1) {
            starting = false;
            roundsSinceProbe = Math.max(roundsSinceProbe, ROUNDS_TO_PROBE - ROUNDS_TO_SETTLE);
        }
        limit = Math.clamp(gradient * limit + Math.sqrt(limit), minLimit, maxLimit);
    }
}

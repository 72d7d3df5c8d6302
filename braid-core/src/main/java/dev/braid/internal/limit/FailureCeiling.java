package dev.braid.internal.limit;

/**
 * Caps an {@link AdaptiveLimit} at the concurrency above which its service rejects attempts, as with HTTP 429. Guarded by its pool.
 *
 * <p>A rejection returns much sooner than a success, so one surplus permit can cause dozens of rejections per round trip. Each failure
 * therefore removes its permits at once. Each success adds a fraction of a permit, which has three parts:
 * <ul>
 * <li>The <b>gain</b> searches for more capacity. At a hard limit, every permit that it adds causes a rejection, so failures reduce it.
 *     It grows again while attempts succeed.
 * <li>The <b>rebound</b> leads back to just below the recent average. An outage or a used-up quota takes away nearly all permits, although
 *     the service will soon accept about as many as before.
 * <li>The <b>allowance</b> makes up for the failures that are unrelated to load.
 * </ul>
 *
 * <p><b>Probing.</b> Failures are unrelated to load if they also occur at a lower concurrency. Their share is measured while the pool runs
 * at its minimum, and in a probe after every {@value #FAILURES_TO_PROBE} failures, or more if many are unrelated. Overload must not be
 * mistaken for such failures, because the allowance would then sustain it. A probe therefore waits for a run of successes, and the ceiling
 * does not rise during the probe.
 */
final class FailureCeiling {

    /** The factor by which a failure multiplies the gain. */
    private static final double GAIN_DECAY = 0.82;

    /** What a success adds to the gain. At a hard limit, about √(GAIN_STEP / (1 − GAIN_DECAY)) of the attempts are rejected. */
    private static final double GAIN_STEP = 4.2e-5;

    /** The failures per success that a gain of 1 withstands, so that the pool can ramp up before the allowance is known. */
    private static final double MOMENTUM = 0.9;

    // The average covers this many round trips, but at least this many successes.
    private static final int AVERAGED_ROUNDS = 5;
    private static final int AVERAGED_SUCCESSES = 64;

    /** The factor by which the allowance exceeds the measured failures, because the measurement is noisy. */
    private static final double MARGIN = 1.4;

    private static final int FAILURES_TO_PROBE = 26;
    private static final int SUCCESSES_BEFORE_PROBE = 10;
    private static final int PROBE_ATTEMPTS = 48;
    private static final double PROBE_SIZE = 0.8;

    /** The number of samples that {@link #unrelated} covers. */
    private static final int MAX_SAMPLES = 128;

    // If the ceiling has fallen below this share since the last probe, the allowance may be too low, so the earlier samples count less.
    private static final double FALLEN = 0.85;
    private static final int SAMPLES_AFTER_FALL = 24;

    /** If a probe finds more unrelated failures than expected, they have wrongly reduced the gain. It gets back this times the excess. */
    private static final double REFUND = 3;

    private final int minLimit;
    private final int maxLimit;

    private double ceiling;
    private double average;
    private double gain = 1;

    /** The share of attempts that fail regardless of load. It starts as if a few attempts had succeeded. */
    private double unrelated;
    private int samples = 6;

    private int successesInARow;
    private long failuresSinceProbe;

    /** The number of attempts until the current probe is complete, or 0 if there is no probe. */
    private int toProbe;

    // The values at the start of the latest probe.
    private double ceilingAtProbe;
    private double unrelatedAtProbe;

    FailureCeiling(int minLimit, int maxLimit) {
        this.minLimit = minLimit;
        this.maxLimit = maxLimit;
        this.ceiling = maxLimit;
        this.average = minLimit;
    }

    /** Returns the pool size, given the {@code limit} that latency allows. */
    double cap(double limit) {
        return Math.min(limit, ceiling) * (toProbe > 0 ? PROBE_SIZE : 1);
    }

    boolean isAbove(double limit) {
        return ceiling > limit;
    }

    void onFailure(int weight, int held, double limit) {
        sample(1, weight, held, limit);
        successesInARow = 0;
        if (isUnderused(held, limit)) {
            return;
        }
        ceiling = Math.max(minLimit, Math.min(ceiling, limit) - weight);
        gain *= GAIN_DECAY;
        if (toProbe == 0) {
            failuresSinceProbe++;
        }
    }

    void onSuccess(int weight, int held, double limit) {
        sample(0, weight, held, limit);
        successesInARow = Math.min(SUCCESSES_BEFORE_PROBE, successesInARow + 1);
        double allowance = MARGIN * unrelated / Math.max(0.1, 1 - unrelated);
        if (toProbe == 0 && isProbeDue(allowance)) {
            startProbe();
        }
        if (toProbe > 0) {
            ceiling = Math.min(ceilingAtProbe, ceiling + weight * allowance);
            gain = Math.min(1, gain / Math.pow(GAIN_DECAY, allowance));
            return;
        }
        double size = Math.min(ceiling, limit);
        average += (size - average) / Math.max(AVERAGED_SUCCESSES, AVERAGED_ROUNDS * size / weight);
        double rebound = Math.clamp((average - weight - ceiling) / ceiling, 0, 1);
        ceiling += weight * rebound;
        if (!isUnderused(held, limit)) {
            ceiling = Math.min(maxLimit, ceiling + weight * (gain + allowance));
            double momentum = ceiling < maxLimit ? MOMENTUM * gain * gain : 0; // only permits that were added can cause failures
            gain = Math.min(1, gain / Math.pow(GAIN_DECAY, allowance + momentum) + GAIN_STEP);
        }
    }

    /**
     * Returns whether so few permits are in use that an outcome says nothing about the pool size. The threshold is well below a half,
     * because the pool runs at half its size while it measures the latency.
     */
    private boolean isUnderused(int held, double limit) {
        return 4.0 * held < cap(limit);
    }

    /** An allowance that is too high causes a rejection every few successes, which must not prevent the probe that would correct it. */
    private boolean isProbeDue(double allowance) {
        return failuresSinceProbe >= FAILURES_TO_PROBE * (1 + allowance)
                && (successesInARow == SUCCESSES_BEFORE_PROBE || successesInARow * allowance >= 1);
    }

    private void startProbe() {
        if (ceiling < FALLEN * ceilingAtProbe) {
            samples = Math.min(samples, SAMPLES_AFTER_FALL);
        }
        failuresSinceProbe = 0;
        toProbe = PROBE_ATTEMPTS;
        ceilingAtProbe = ceiling;
        unrelatedAtProbe = unrelated;
    }

    /**
     * Counts an attempt toward {@link #unrelated} if the concurrency is low. Only attempts that follow two successes count. That leaves the
     * share of independent failures unchanged, but excludes the runs of failures that an outage or a used-up quota causes.
     */
    private void sample(int failures, int weight, int held, double limit) {
        if (held <= Math.max(minLimit, weight) || (toProbe > 0 && held - weight <= cap(limit))) {
            if (toProbe == 1) {
                gain = Math.min(1, gain + REFUND * Math.max(0, unrelated - unrelatedAtProbe));
            }
            toProbe = Math.max(0, toProbe - 1);
            if (successesInARow >= 2) {
                samples = Math.min(MAX_SAMPLES, samples + 1);
                unrelated += (failures - unrelated) / samples;
            }
        }
    }
}

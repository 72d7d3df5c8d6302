package dev.braid.internal.remote;

/** Estimates from the outcomes of attempts whether the called service can take more load. Used under the lock of {@link RetrySlots}. */
final class ServiceHealth {

    /** No slot is lent while more than this fraction of attempts fail. */
    private static final double MAX_FAILURE_RATE = 0.5;

    /** No slot is lent while the failure rate exceeds the run's average by this factor, because the service will probably recover. */
    private static final double MAX_RISE = 1.5;

    /** Each attempt has a weight of 1/N in the moving failure rate, where N is this value. */
    private static final int SMOOTHING = 16;

    // A failed retry suggests that the service is overloaded, and needs the relief that backoff provides. Lending then stops for this many
    // successes.
    private static final int COOLDOWN_AFTER_RETRY = 8;
    private static final int COOLDOWN_AFTER_LAST_RETRY = 100;

    /**
     * The first probe (a retry by a task that has lent its slot) is allowed after this many consecutive failures. Another is allowed each
     * time the number of failures has grown by this factor.
     */
    private static final int PROBE_FACTOR = 4;

    private long successes;
    private long failures;
    private double failureRate;
    private int cooldown;
    private boolean hasFailedRetry;

    // These fields are reset by each success.
    private long consecutiveFailures;
    private long nextProbeAt = PROBE_FACTOR;
    private int probes;

    ServiceHealth(long earlierSuccesses) {
        this.successes = earlierSuccesses;
    }

    void onSuccess() {
        successes++;
        failureRate -= failureRate / SMOOTHING;
        cooldown = Math.max(0, cooldown - 1);
        consecutiveFailures = 0;
        nextProbeAt = PROBE_FACTOR;
        probes = 0;
    }

    void onFailure(RetryPlacement attempt) {
        failures++;
        consecutiveFailures++;
        failureRate += (1 - failureRate) / SMOOTHING;
        if (attempt.isRetry()) {
            hasFailedRetry = true;
            cooldown = Math.max(cooldown, attempt.retriesLeft() == 0 ? COOLDOWN_AFTER_LAST_RETRY : COOLDOWN_AFTER_RETRY);
        }
    }

    boolean allowsLending() {
        double usualRate = (double) failures / (failures + successes);
        return cooldown == 0 && failureRate <= Math.min(MAX_FAILURE_RATE, MAX_RISE * usualRate + 1.0 / SMOOTHING);
    }

    boolean areRetriesAtRisk() {
        return hasFailedRetry || !allowsLending();
    }

    /** Returns whether a probe is due, and counts it if so. */
    boolean tryProbe() {
        if (consecutiveFailures < nextProbeAt) {
            return false;
        }
        nextProbeAt = PROBE_FACTOR * consecutiveFailures;
        probes++;
        return true;
    }

    int probes() {
        return probes;
    }
}

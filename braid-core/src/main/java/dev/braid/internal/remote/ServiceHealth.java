package dev.braid.internal.remote;

/** Uses attempt outcomes to estimate whether the downstream service can take more load. Guarded by {@link RetrySlots}. */
final class ServiceHealth {

    /** No slot is lent while more than this fraction of attempts fail. */
    private static final double MAX_FAILURE_RATE = 0.5;

    /** No slot is lent while the failure rate exceeds the run's average by this factor, because such a spike is probably temporary. */
    private static final double MAX_RISE = 1.5;

    /** Each attempt has a weight of 1/N in the moving failure rate, where N is this value. */
    private static final int SMOOTHING = 16;

    // A failed retry suggests that the service is overloaded and needs the relief that backoff provides. Lending then pauses until this
    // many more attempts have succeeded.
    private static final int COOLDOWN_AFTER_RETRY = 8;
    private static final int COOLDOWN_AFTER_LAST_RETRY = 100;

    /**
     * The first probe (a retry by a task that has lent its slot) is allowed after this many consecutive failures. Another probe is allowed
     * each time the number of failures has grown by this factor.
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

    /** Returns whether a probe is due. If so, increments the probe count. */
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

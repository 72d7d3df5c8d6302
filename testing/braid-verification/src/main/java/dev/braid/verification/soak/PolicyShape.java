package dev.braid.verification.soak;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * The part of a {@link Shape} that specifies how attempts, failures and the deadline are handled. Times are in milliseconds, with 0 meaning
 * none.
 *
 * @param retries how many times a failed task is retried
 * @param backOff the delay before the first retry; later retries wait longer
 * @param budget whether the run's retries have a budget
 * @param hedge the delay before a second attempt
 * @param weight how many of the shared permits each attempt takes
 * @param rate whether attempts are subject to the shared rate limit
 * @param keys the number of distinct keys
 * @param perKey the concurrency limit per key; 0 for unlimited
 * @param tolerated how many failures are tolerated; -1 for the form's default
 * @param partial whether a run whose deadline passes returns partial outcomes
 */
record PolicyShape(
        int retries,
        int backOff,
        boolean budget,
        int hedge,
        int weight,
        boolean rate,
        int keys,
        int perKey,
        int tolerated,
        boolean partial) {

    private static final int BUDGET = 5;
    private static final double BUDGET_PER_TASK = 0.2;

    /**
     * Generates a random policy.
     *
     * @param waiting whether tasks wait for one another. If so, permits and per-key limits are omitted because they could cause a
     *     deadlock
     * @param outermost whether this is a top-level run; nested runs do not use the shared permits, because Braid rejects a run whose caller
     *     already holds those permits
     */
    static PolicyShape draw(SplittableRandom random, boolean waiting, boolean outermost) {
        boolean anyPermits = random.nextInt(6) == 0;
        boolean anyKeys = random.nextInt(6) == 0;
        int weight = 1 + random.nextInt(4);
        int perKey = 1 + random.nextInt(4);
        return new PolicyShape(
                random.nextInt(5) == 0 ? 1 + random.nextInt(3) : 0,
                random.nextInt(3),
                random.nextInt(3) == 0,
                random.nextInt(8) == 0 ? 1 + random.nextInt(5) : 0,
                anyPermits && outermost && !waiting ? weight : 0,
                random.nextInt(8) == 0,
                1 + random.nextInt(8),
                anyKeys && !waiting ? perKey : 0,
                random.nextInt(4) == 0 ? random.nextInt(6) : -1,
                random.nextInt(4) == 0);
    }

    FanOut applyTo(FanOut plain) {
        FanOut policy = plain;
        if (retries != 0) {
            Retry retry = Retry.times(retries).jitter(0.5);
            retry = backOff == 0 ? retry : retry.backoff(Duration.ofMillis(backOff), 2);
            policy = policy.withRetry(budget ? retry.within(RetryBudget.of(BUDGET_PER_TASK, BUDGET)) : retry);
        }
        if (hedge != 0) {
            policy = policy.withHedge(Duration.ofMillis(hedge));
        }
        if (weight != 0) {
            policy = policy.withPermits(SharedLimits.PERMITS.weighing(weight));
        }
        if (rate) {
            policy = policy.withRate(SharedLimits.RATE);
        }
        if (perKey != 0) {
            policy = policy.withLimitPer(this::key, perKey);
        }
        if (tolerated >= 0) {
            policy = policy.tolerating(tolerated);
        }
        return partial ? policy.withPartialOnDeadline() : policy;
    }

    int key(int task) {
        return task % keys;
    }

    /** Returns how many attempts of a task may run at once. */
    int concurrentAttempts() {
        return hedge == 0 ? 1 : 2;
    }

    /** Returns how many attempts a task may have. */
    int maxAttempts() {
        return (retries + 1) * concurrentAttempts();
    }

    /** Returns the maximum total number of attempts for the given number of tasks. */
    long maxAttemptsOf(int tasks) {
        long all = (long) tasks * maxAttempts();
        return retries == 0 || !budget ? all : Math.min(all, (long) ((tasks + BUDGET + BUDGET_PER_TASK * tasks) * concurrentAttempts()));
    }

    /**
     * Returns whether observers may see a task start before its function is called. This happens if the task first waits for permits or a
     * rate limit. The same is true of a hedged task, because hedged attempts execute in a nested run.
     */
    boolean mayStartEarly() {
        return weight != 0 || rate || hedge != 0;
    }

    /** Returns how many tasks may have failed in a call that returned normally. */
    int toleratedFailures() {
        return Math.max(0, tolerated);
    }
}

package dev.braid;

import dev.braid.internal.attempt.RetryTokens;

/**
 * Limits the total number of retries across calls, to prevent a retry storm against a service that is already failing. Create one budget
 * per service, typically as a constant, and pass it to every {@link Retry} for that service. This class is thread-safe.
 *
 * <p>The budget starts full. Each task deposits a fraction of a retry, and each retry withdraws a whole one. While the balance is below one
 * retry, failures are not retried. The total number of retries therefore never exceeds {@code maxRetries + fraction × tasks}. The idea
 * comes from <a href="https://finagle.github.io/blog/2016/02/08/retry-budgets/">Finagle</a>, and gRPC's retry throttling (proposal A6) is
 * similar.
 *
 * <p>Nested retries multiply. If every call to a service fails, three levels of {@code Retry.times(3)} turn 100 requests into 6,400 calls.
 * If all levels share one {@code RetryBudget.of(0.1, 10)}, the total is 139 calls.
 */
public final class RetryBudget {

    private final RetryTokens tokens;

    private RetryBudget(RetryTokens tokens) {
        this.tokens = tokens;
    }

    /**
     * Creates a full budget that holds up to {@code maxRetries} retries and earns {@code fraction} of a retry per task.
     *
     * @param fraction the retries earned per task, such as 0.1 for one retry per ten tasks; rounded to six decimal places
     * @throws IllegalArgumentException if {@code fraction} is not between 0 and 1, or {@code maxRetries} is less than 1
     */
    public static RetryBudget of(double fraction, int maxRetries) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException(
                    "RetryBudget.of(" + fraction + ", " + maxRetries + "): the fraction must be between 0 and 1");
        }
        if (maxRetries < 1) {
            throw new IllegalArgumentException(
                    "RetryBudget.of(" + fraction + ", " + maxRetries + "): the budget must hold at least 1 retry");
        }
        return new RetryBudget(new RetryTokens(fraction, maxRetries));
    }

    /** Returns the number of retries currently available. */
    public int available() {
        return tokens.available();
    }

    RetryTokens tokens() {
        return tokens;
    }
}

package dev.braid;

import dev.braid.internal.attempt.RetryTokens;

/**
 * Limits the retries of all calls that share it, so that retries do not multiply the load on a service that is already failing. Create one
 * for each service, as a constant, and give it to each {@link Retry} for that service. Thread-safe.
 *
 * <p>The budget starts full. Each task adds a fraction of a retry, and each retry takes one; while less than one remains, failures are
 * final. So among any number of tasks there are at most {@code most + fraction × tasks} retries. Retry budgets are known from <a
 * href="https://finagle.github.io/blog/2016/02/08/retry-budgets/">Finagle</a>; gRPC's retry throttling (proposal A6) is similar.
 */
public final class RetryBudget {

    private final RetryTokens tokens;

    private RetryBudget(RetryTokens tokens) {
        this.tokens = tokens;
    }

    /**
     * Returns a budget that starts with {@code most} retries, holds no more than that, and gains {@code fraction} of a retry with each
     * task.
     *
     * @param fraction 0.1 for one retry in ten tasks; rounded to millionths
     * @throws IllegalArgumentException if {@code fraction} is not within 0 to 1, or {@code most} is less than 1
     */
    public static RetryBudget of(double fraction, int most) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException(
                    "RetryBudget.of(" + fraction + ", " + most + "): the fraction must be between 0 and 1");
        }
        if (most < 1) {
            throw new IllegalArgumentException(
                    "RetryBudget.of(" + fraction + ", " + most + "): the budget must hold at least 1 retry");
        }
        return new RetryBudget(new RetryTokens(fraction, most));
    }

    /** Returns how many retries the budget allows at the moment. */
    public int available() {
        return tokens.available();
    }

    RetryTokens tokens() {
        return tokens;
    }
}

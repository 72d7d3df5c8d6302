package dev.braid.property;

/**
 * The policy options that apply to attempts: retries, hedging, permits and the rate limit. A value of 0 disables an option.
 *
 * @param hedgeMillis the delay before a hedge starts
 * @param weight the number of permits that each attempt acquires from the tree's shared pool
 * @param rateLimited whether attempts are subject to the tree's shared rate limit
 * @param discardsLate whether the results of cancelled attempts are discarded
 */
record AttemptPolicy(RetryPolicy retry, int hedgeMillis, int weight, boolean rateLimited, boolean discardsLate) {

    static final AttemptPolicy ONCE = new AttemptPolicy(new RetryPolicy(0, Backoff.NONE, 0, RetryCondition.ALL, false, false), 0, 0, false);

    AttemptPolicy(RetryPolicy retry, int hedgeMillis, int weight, boolean rateLimited) {
        this(retry, hedgeMillis, weight, rateLimited, false);
    }

    /** The strategy for computing the delay before a retry. */
    enum Backoff {
        NONE,
        FIXED,
        DOUBLED,
        JITTERED,
        DECORRELATED
    }

    /** Which failures are retried. */
    enum RetryCondition {
        ALL,
        ON_CHECKED,
        UNLESS_UNCHECKED,
        ON_ERRORS
    }

    /**
     * The retry settings of a call.
     *
     * @param times how many retries are allowed; 0 for none
     * @param millis the initial backoff
     * @param onNull whether a null result is retried, too
     * @param budgeted whether retries need the tree's retry budget
     */
    record RetryPolicy(int times, Backoff backoff, int millis, RetryCondition condition, boolean onNull, boolean budgeted) {

        @Override
        public String toString() {
            return times == 0
                    ? ""
                    : ", retries " + times
                            + (backoff == Backoff.NONE ? "" : " " + backoff + " " + millis)
                            + (condition == RetryCondition.ALL ? "" : " " + condition)
                            + (onNull ? " on null" : "")
                            + (budgeted ? " within the budget" : "");
        }
    }

    /** Returns whether the policy has any effect: a task may make several attempts, wait before one, or lose its result. */
    boolean isSet() {
        return isRetried() || isHedged() || weight != 0 || rateLimited || discardsLate;
    }

    boolean isRetried() {
        return retry.times() != 0;
    }

    boolean isHedged() {
        return hedgeMillis != 0;
    }

    @Override
    public String toString() {
        return retry
                + (hedgeMillis == 0 ? "" : ", hedged after " + hedgeMillis)
                + (weight == 0 ? "" : ", permits " + weight)
                + (rateLimited ? ", rated" : "")
                + (discardsLate ? ", discarding late results" : "");
    }
}

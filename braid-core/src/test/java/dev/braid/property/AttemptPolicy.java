package dev.braid.property;

/**
 * The policy options that apply to attempts: retries, hedging, permits and the rate limit. A value of 0 disables an option.
 *
 * @param hedgeMillis the delay before a hedge starts
 * @param weight the number of permits that each attempt acquires from the tree's shared pool
 * @param rateLimited whether attempts are subject to the tree's shared rate limit
 * @param late what happens to the results of cancelled attempts
 */
record AttemptPolicy(RetryPolicy retry, int hedgeMillis, int weight, boolean rateLimited, LateResults late) {

    static final AttemptPolicy ONCE = new AttemptPolicy(new RetryPolicy(0, Backoff.NONE, 0, RetryCondition.ALL, false, false), 0, 0, false);

    AttemptPolicy(RetryPolicy retry, int hedgeMillis, int weight, boolean rateLimited) {
        this(retry, hedgeMillis, weight, rateLimited, LateResults.DEFAULT);
    }

    /** The rule for late results, and whether a discard action records them. */
    enum LateResults {
        DEFAULT,
        DEFAULT_WITH_ACTION,
        DISCARDED_WITH_ACTION,
        KEPT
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

        /** Returns whether a task fails if its last result is null. Half of the rules return that result instead. */
        boolean failsOnNull() {
            return times != 0 && onNull && millis % 2 == 0;
        }

        @Override
        public String toString() {
            return times == 0
                    ? ""
                    : ", retries " + times
                            + (backoff == Backoff.NONE ? "" : " " + backoff + " " + millis)
                            + (condition == RetryCondition.ALL ? "" : " " + condition)
                            + (onNull ? " on null" + (failsOnNull() ? "" : ", returning the last") : "")
                            + (budgeted ? " within the budget" : "");
        }
    }

    /** Returns whether the policy has any effect: a task may make several attempts, wait before one, or lose its result. */
    boolean isSet() {
        return isRetried() || isHedged() || weight != 0 || rateLimited || hasDiscardAction();
    }

    boolean hasDiscardAction() {
        return late == LateResults.DEFAULT_WITH_ACTION || late == LateResults.DISCARDED_WITH_ACTION;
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
                + (late == LateResults.DEFAULT ? "" : ", late results " + late);
    }
}

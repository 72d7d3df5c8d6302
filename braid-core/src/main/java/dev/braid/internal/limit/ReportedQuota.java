package dev.braid.internal.limit;

/**
 * What a service has last reported to be left of its quota, minus the tokens that were taken since. Guarded by its {@link RateLimiter}.
 *
 * <p>The service is assumed to count attempts in the order in which they start. A report therefore includes its own attempt and the earlier
 * ones, but not the later ones. Also subtracting the earlier attempts that are still running would be safer against requests that overtake
 * each other, but would stall a client whose calls outlast the quota's window. Keeping the lowest report instead of the one from the latest
 * attempt would let a slow response from the previous window block the new window.
 */
final class ReportedQuota {

    private long attempts;

    /** The tokens that all attempts have taken so far, without refunds. May overflow. */
    private long taken;

    /** The number of the attempt whose report applies; 0 if there has been none. */
    private long reporter;

    /** The value of {@link #taken} at which the reported quota is used up. */
    private long ceiling;

    private boolean applies;
    private long resetAt;

    /** An attempt's place among all attempts. */
    static final class Position {

        private final long number;

        /** The value of {@link ReportedQuota#taken} that this attempt's report accounts for. */
        private long included;

        private Position(long number, long included) {
            this.number = number;
            this.included = included;
        }

        boolean isAfter(Position other) {
            return number > other.number;
        }
    }

    Position onStarted(long cost) {
        taken += cost;
        return new Position(++attempts, taken);
    }

    /** Records that an attempt has cost {@code extra} tokens more than it was charged, or fewer if that is negative. */
    void onSettled(Position attempt, long extra) {
        if (extra > 0) {
            taken += extra;
            attempt.included += extra;
            ceiling += attempt.number == reporter ? extra : 0;
        } else if (attempt.number > reporter) {
            ceiling -= extra;
        }
    }

    /** Applies the report of {@code attempt} and returns true, unless a later attempt has reported already. */
    boolean report(Position attempt, long tokens, long resetAt) {
        if (attempt.number < reporter) {
            return false;
        }
        reporter = attempt.number;
        ceiling = attempt.included + tokens;
        applies = true;
        this.resetAt = resetAt;
        return true;
    }

    /** Returns the time until {@code tokens} may be taken. */
    long nanosUntil(long now, long tokens) {
        return applies && tokens > Math.max(0, ceiling - taken) ? Math.max(0, resetAt - now) : 0;
    }

    /** Drops the report, because the limiter has switched to a different clock. */
    void forget() {
        applies = false;
    }
}

package dev.braid.internal.limit;

/**
 * The state that an overloaded pool or rate limit keeps for one call, that is, for the attempts that share a deadline. Guarded by its
 * {@link OverloadControl}.
 */
final class CallState {

    /**
     * A call with more than this many attempts counts as a batch. A batch's later attempts get no priority, so that the batch cannot
     * monopolize the limit.
     */
    private static final int MAX_ATTEMPTS = 128;

    /** The history for the policy of this call's first observed attempt. */
    final CallHistory history;

    private long attempts;
    private int unfinishedAttempts;

    private boolean started;
    private long startedAt;
    private long firstDeadline;
    private long lastFinishAt;

    /**
     * The time spent queued between successive attempts. This time is excluded from the call's duration, because under heavy overload, the
     * attempts of a started call move to the front of the queue.
     */
    private long nanosQueued;

    private boolean missed;
    private long nanosToLastResult = -1;
    private long nanosToLastFailure;

    CallState(CallHistory history) {
        this.history = history;
    }

    void addAttempt() {
        attempts++;
        unfinishedAttempts++;
    }

    void start(QueueEntry first) {
        started = true;
        startedAt = first.selectedAt;
        lastFinishAt = startedAt;
        firstDeadline = first.deadline();
    }

    void finishAttempt(QueueEntry entry, long now) {
        unfinishedAttempts--;
        if (!started) {
            return;
        }
        if (entry.arrivedAt - lastFinishAt >= 0) {
            nanosQueued += (entry.selected ? entry.selectedAt : now) - entry.arrivedAt;
        }
        lastFinishAt = now;
        if (entry.succeeded) {
            nanosToLastResult = Math.max(nanosToLastResult, nanosUsed(now, entry.deadline()));
        } else {
            nanosToLastFailure = Math.max(nanosToLastFailure, nanosUsed(now, entry.deadline()));
        }
    }

    /** Records a missed deadline, and returns whether this is the call's first miss. */
    boolean markMissed() {
        boolean first = !missed;
        missed = true;
        return first;
    }

    boolean hasStarted() {
        return started;
    }

    boolean hasMissed() {
        return missed;
    }

    boolean isBatch() {
        return attempts > MAX_ATTEMPTS;
    }

    int unfinishedAttempts() {
        return unfinishedAttempts;
    }

    /** Returns true if no attempt is waiting or running. The call may still make more attempts. */
    boolean isIdle() {
        return unfinishedAttempts == 0;
    }

    boolean hasResult() {
        return nanosToLastResult >= 0;
    }

    boolean hasFullResult() {
        return hasResult() && !missed;
    }

    long nanosToLastResult() {
        return nanosToLastResult;
    }

    /** Returns the call's duration if the call fully succeeded. Otherwise returns how long the call ran without fully succeeding. */
    long nanos() {
        return hasFullResult() ? nanosToLastResult : Math.max(nanosToLastResult, nanosToLastFailure);
    }

    long nanosLeftAtStart() {
        return firstDeadline - startedAt;
    }

    /**
     * Returns the time that the call has used, excluding queueing. Admission considers only the first attempt's deadline, so any extra time
     * that a later attempt gets from its own timeout is deducted too.
     */
    private long nanosUsed(long now, long deadline) {
        return Math.max(0, now - startedAt - nanosQueued - Math.max(0, deadline - firstDeadline));
    }
}

package dev.braid.internal.limit;

/** What an overloaded limit knows about the attempts that share a deadline. Used under the lock of its {@link OverloadControl}. */
final class CallState {

    /** A call with more attempts is a batch. Its further attempts get no preference, so that it cannot monopolize the limit. */
    private static final int MAX_ATTEMPTS = 128;

    /** The history of the policy whose attempt was seen first. */
    final CallHistory history;

    private long attempts;
    private int unfinishedAttempts;

    private boolean started;
    private long startedAt;
    private long firstDeadline;
    private long lastFinishAt;

    /** The waits between successive attempts. They are not part of the duration, because promotion removes them when it matters. */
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

    /** Records a missed deadline, and returns whether it is the call's first. */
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

    /** Returns whether no attempt is waiting or running. More may follow. */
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

    /** Returns the time that the call needed if it has its full result, and otherwise the time that was not enough. */
    long nanos() {
        return hasFullResult() ? nanosToLastResult : Math.max(nanosToLastResult, nanosToLastFailure);
    }

    long nanosLeftAtStart() {
        return firstDeadline - startedAt;
    }

    /** Admission looks at the first attempt's deadline, so any extra time that a later attempt gets from its own timeout is deducted. */
    private long nanosUsed(long now, long deadline) {
        return Math.max(0, now - startedAt - nanosQueued - Math.max(0, deadline - firstDeadline));
    }
}

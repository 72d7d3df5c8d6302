package dev.braid.channel;

/** Limits how often newly arrived threads may barge, that is, overtake the threads in the wait queue. */
final class BargingLimit {

    /** The number of threads that may barge before a queued thread must be served. */
    static final int MAX_BARGES = 32;

    /** The number of threads that have barged since {@link #tryBarge} last returned false. */
    private int barges;

    /** Counts an attempt to barge and returns whether it is allowed. If it is not, a queued thread must be served next. */
    boolean tryBarge() {
        if (barges >= MAX_BARGES) {
            barges = 0;
            return false;
        }
        barges++;
        return true;
    }
}

package dev.braid.internal.crew;

/**
 * Measures whether the other threads of a crew complete short tasks faster without the calling thread. Without this backoff, trivial tasks
 * under a limit of 4 take about 1.8 times as long on two cores. The backoff gains nothing under a limit of 64 or more, where batches are
 * large.
 *
 * <p>Threads that claim from the same source and store neighboring results pass cache lines back and forth; one thread alone can be
 * several times as fast as two. Timing a single task does not reveal this. So a thread occasionally runs a trial: it measures the crew's
 * throughput with all threads working, and then pauses and measures again. If the pause costs no throughput, the next pause is longer.
 * Otherwise, the next trial is delayed with exponential backoff.
 *
 * <p>Shared by the threads of the crew and written without a lock: a race gives one wrong count, which the next count corrects.
 */
final class ContentionBackoff {

    /** The minimum pause, which is long compared with both a short task and the cost of parking and waking a thread. */
    private static final long SHORTEST_PAUSE = 100_000;

    /** The maximum pause, which is short compared with the usual inaccuracy of a timer. */
    private static final long LONGEST_PAUSE = 800_000;

    /** How long throughput is measured before a pause. */
    private static final long COUNTING_NANOS = 100_000;

    /** The maximum duration of a short task. For longer tasks, the work itself outweighs the cost of cache line contention. */
    private static final long SHORT_NANOS = 2_000;

    private static final long MILLION = 1_000_000;
    private static final int MAX_SKIPS = 1 << 10;

    private long pause = SHORTEST_PAUSE;

    /** How many clock readings to skip after a failed trial, and how many of those skips remain. */
    private int skips = 1;

    private int skipsLeft = 1;

    private long since;
    private long claimedSince;

    /** Tasks per millisecond before the pause. */
    private long rate;

    /** Whether a thread is pausing while the throughput of the other threads is measured. */
    private boolean pausing;

    /** Returns how long to pause, or 0 for no pause. Called between tasks, after the thread has read the clock. */
    long pauseNanos(long now, Source source) {
        if (pausing) {
            return 0;
        }
        if (skipsLeft > 0) {
            skipsLeft--;
            if (skipsLeft == 0) {
                start(now, source);
            }
            return 0;
        }
        if (now - since < COUNTING_NANOS) {
            return 0;
        }
        rate = rate(now, source);
        if (rate < MILLION / SHORT_NANOS) {
            postponeNextTrial();
            return 0;
        }
        start(now, source);
        pausing = true;
        return pause;
    }

    /** Records that the pause ended at {@code now}, and adapts the next pause to the throughput that was measured during it. */
    void endPause(long now, Source source) {
        pausing = false;
        if (rate(now, source) < rate) {
            postponeNextTrial();
        } else {
            pause = Math.min(LONGEST_PAUSE, 2 * pause);
            skips = 1;
            skipsLeft = 1;
        }
    }

    private void postponeNextTrial() {
        pause = SHORTEST_PAUSE;
        skips = Math.min(MAX_SKIPS, 2 * skips);
        skipsLeft = skips;
    }

    private void start(long now, Source source) {
        since = now;
        claimedSince = source.claimed();
    }

    private long rate(long now, Source source) {
        return (source.claimed() - claimedSince) * MILLION / Math.max(1, now - since);
    }
}

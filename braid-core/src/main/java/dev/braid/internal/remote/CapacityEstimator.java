package dev.braid.internal.remote;

/**
 * Measures how long the tasks of a run take, and decides how many of them a member gets at a time: enough to keep it busy until more have
 * arrived, but no more, because others may be faster. Used under the lock of the cluster.
 */
final class CapacityEstimator {

    /** The work that each slot of a member should have in advance. */
    private static final long AHEAD_NANOS = 75_000_000;

    /** The same towards the end of a run: about as long as a message takes, so that no member waits for its next task. */
    private static final long MIN_AHEAD_NANOS = 5_000_000;

    private static final long REQUEST_COST_NANOS = 50_000;

    private static final int MAX_TASKS = 2_048;

    private static final long LOOKAHEAD_PER_SLOT = 32;

    private static final long WAITING_RETRIES_PER_SLOT = 3;

    /** The weight of a new measurement: one in this many. */
    private static final int MEMORY = 16;

    /** The bytes that the tasks of one member and their results may take at the caller. */
    private static final double MAX_BYTES = 32 << 20;

    private double averageNanos;
    private double averageBytes;

    /** How many tasks may wait at a member for each of its slots. */
    private double maxAheadPerSlot = MAX_TASKS;

    void recordDuration(long nanos) {
        averageNanos = averaged(averageNanos, nanos);
    }

    /** Records the size of a task, including its result. */
    void recordSize(long bytes) {
        averageBytes = averaged(averageBytes, bytes);
    }

    /** Limits the tasks that are sent in advance. The limit falls at once and rises slowly, because earlier tasks may still wait. */
    void limitAhead(double perSlot) {
        maxAheadPerSlot = Math.min(perSlot, maxAheadPerSlot + (Math.min(perSlot, 2 * maxAheadPerSlot + 1) - maxAheadPerSlot) / MEMORY);
    }

    /** Returns the average duration of a task, or {@code unknown} before the first measurement. */
    long typicalNanosOr(long unknown) {
        return averageNanos == 0 ? unknown : (long) averageNanos;
    }

    /** Returns how many extra tasks may wait for a retry, for a member with {@code slots}. */
    long waitingRetriesFor(int slots) {
        return Math.clamp(affordableTasks() - slots, 0, WAITING_RETRIES_PER_SLOT * slots);
    }

    /** Returns whether tasks are known to take less time than a request costs. */
    boolean areTasksTrivial() {
        return averageNanos > 0 && averageNanos < REQUEST_COST_NANOS;
    }

    /** Returns how many elements of an iterator may be deferred for each member with {@code slots}. */
    long lookaheadFor(int slots) {
        return Math.min(LOOKAHEAD_PER_SLOT * slots, affordableTasks());
    }

    /** Returns how many tasks the caller can afford to hold in memory for each member; 0 before the first measurement. */
    private long affordableTasks() {
        return averageBytes == 0 ? 0 : (long) Math.min(MAX_TASKS, MAX_BYTES / averageBytes);
    }

    private static double averaged(double average, long next) {
        double value = Math.max(1, next);
        return average == 0 ? value : average + (value - average) / MEMORY;
    }

    /** Returns how many tasks a member with {@code slots} should have. Before the first measurement that is one for each slot. */
    long tasksFor(int slots) {
        return tasksFor(slots, AHEAD_NANOS);
    }

    /** Returns the same for the end of a run, when a member with many tasks could be the last by far. */
    long minTasksFor(int slots) {
        return tasksFor(slots, MIN_AHEAD_NANOS);
    }

    private long tasksFor(int slots, long aheadNanos) {
        if (averageNanos == 0) {
            return slots;
        }
        double busy = slots + slots * Math.min(aheadNanos / averageNanos, maxAheadPerSlot);
        return Math.max(slots, Math.min((long) busy, affordableTasks()));
    }
}

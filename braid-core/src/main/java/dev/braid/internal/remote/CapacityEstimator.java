package dev.braid.internal.remote;

/**
 * Measures how long a run's tasks take, and decides how many to assign to a member at a time. A member should have enough tasks to stay
 * busy until more arrive. It should not have a surplus, because other members may be faster. Used under the lock of the {@link Cluster}.
 */
final class CapacityEstimator {

    /** How much work, measured in execution time, should be queued on a member for each of its slots. */
    private static final long AHEAD_NANOS = 75_000_000;

    /**
     * Replaces {@link #AHEAD_NANOS} toward the end of a run. The value is roughly the latency of a message, so that no member has to wait
     * for its next task.
     */
    private static final long MIN_AHEAD_NANOS = 5_000_000;

    private static final long REQUEST_COST_NANOS = 50_000;

    private static final int MAX_TASKS = 2_048;

    private static final long LOOKAHEAD_PER_SLOT = 32;

    private static final long WAITING_RETRIES_PER_SLOT = 3;

    /** Each new measurement has a weight of 1/N in the moving averages, where N is this value. */
    private static final int SMOOTHING = 16;

    /** The maximum memory that the caller may use for one member's tasks and their results. */
    private static final double MAX_BYTES = 32 << 20;

    private double averageNanos;
    private double averageBytes;

    /** The maximum number of tasks that may be queued on a member per slot. */
    private double maxAheadPerSlot = MAX_TASKS;

    void recordDuration(long nanos) {
        averageNanos = averaged(averageNanos, nanos);
    }

    /** Records the size of a task, including its result. */
    void recordSize(long bytes) {
        averageBytes = averaged(averageBytes, bytes);
    }

    /**
     * Limits how many tasks are sent in advance, to be queued on a member. The limit drops immediately but rises slowly, because earlier
     * tasks may still be queued.
     */
    void limitAhead(double perSlot) {
        maxAheadPerSlot = Math.min(perSlot, maxAheadPerSlot + (Math.min(perSlot, 2 * maxAheadPerSlot + 1) - maxAheadPerSlot) / SMOOTHING);
    }

    /** Returns the average duration of a task, or {@code unknown} before the first measurement. */
    long typicalNanosOr(long unknown) {
        return averageNanos == 0 ? unknown : (long) averageNanos;
    }

    /** Returns how many extra tasks may be waiting to retry, for a member with the given number of slots. */
    long waitingRetriesFor(int slots) {
        return Math.clamp(affordableTasks() - slots, 0, WAITING_RETRIES_PER_SLOT * slots);
    }

    /** Returns whether the average task is known to be shorter than the overhead of a request. */
    boolean areTasksTrivial() {
        return averageNanos > 0 && averageNanos < REQUEST_COST_NANOS;
    }

    /** Returns how many of an iterator's elements may be deferred for a member that has the given number of slots. */
    long lookaheadFor(int slots) {
        return Math.min(LOOKAHEAD_PER_SLOT * slots, affordableTasks());
    }

    /** Returns how many tasks the caller can afford to hold in memory for each member; 0 before the first measurement. */
    private long affordableTasks() {
        return averageBytes == 0 ? 0 : (long) Math.min(MAX_TASKS, MAX_BYTES / averageBytes);
    }

    private static double averaged(double average, long next) {
        double value = Math.max(1, next);
        return average == 0 ? value : average + (value - average) / SMOOTHING;
    }

    /** Returns how many tasks to assign to a member with the given number of slots; one per slot before the first measurement. */
    long tasksFor(int slots) {
        return tasksFor(slots, AHEAD_NANOS);
    }

    /** Like {@link #tasksFor(int)}, but for the end of a run, when a member with a long queue could finish long after the others. */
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

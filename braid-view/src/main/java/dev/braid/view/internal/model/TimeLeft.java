package dev.braid.view.internal.model;

import java.time.Duration;
import java.util.Optional;

/** Estimates a run's remaining time from its finished tasks. Not thread-safe. */
final class TimeLeft {

    /** An estimate is discarded once the run has exceeded it by this much. */
    private static final long TOLERANCE_NANOS = 1_000_000_000;

    /** A run counts as stalled if the wait for the next task to finish exceeds the usual wait by this factor. */
    private static final int STALLED_FACTOR = 3;

    private static final long MIN_STALLED_NANOS = 2_000_000_000;

    private final long start;
    private long lastStart;
    private long lastEnd;
    private long ended;
    private double busyNanos;

    TimeLeft(long start) {
        this.start = start;
        this.lastStart = start;
        this.lastEnd = start;
    }

    void addBegun(RecordedTask task) {
        lastStart = Math.max(lastStart, task.start());
    }

    void addEnded(RecordedTask task) {
        lastEnd = Math.max(lastEnd, task.endTime());
        busyNanos += task.nanos();
        ended++;
    }

    void addEnded(TaskBlock tasks) {
        lastEnd = Math.max(lastEnd, tasks.start() + tasks.nanos());
        busyNanos += tasks.busyNanos();
        ended += tasks.counts().total();
    }

    /**
     * Returns the estimated time remaining. The result is empty until the task count is final and a task has finished, and also while the
     * run is stalled or overdue.
     */
    Optional<Duration> estimate(TaskTotal total, long now) {
        if (!total.isFinal() || ended == 0) {
            return Optional.empty();
        }
        double usualGap = (double) (lastEnd - start) / ended;
        double usualTask = busyNanos / ended;
        double byRate = (lastEnd - now) + usualGap * (total.count() - ended);
        double left = Math.max(byRate, (lastStart - now) + usualTask);
        boolean isStalled = now - lastEnd > Math.max(MIN_STALLED_NANOS, STALLED_FACTOR * Math.max(usualGap, usualTask));
        return isStalled || left < -TOLERANCE_NANOS ? Optional.empty() : Optional.of(Duration.ofNanos((long) Math.max(0, left)));
    }
}

package dev.braid.view.internal.model;

import java.time.Duration;
import java.util.Optional;

/** Estimates when a run ends, from the tasks that have ended. For use by one thread at a time. */
final class TimeLeft {

    /** An estimate that has passed for so long was wrong. */
    private static final long TOLERANCE_NANOS = 1_000_000_000;

    /** A run is stalled if no task has ended for so many times as long as is usual. */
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

    /** Returns the time left; empty before the tasks are all known and one has ended, and while the run takes longer than its tasks suggest. */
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

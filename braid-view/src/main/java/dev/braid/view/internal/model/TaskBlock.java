package dev.braid.view.internal.log;

import dev.braid.view.internal.model.EndCounts;
import dev.braid.view.internal.model.RecordedTask;

/** Several tasks that ran one after another on a lane, as one entry of the log. */
final class TaskBlock {

    private final int lane;
    private long start;
    private long end;
    private long busyNanos;
    private final EndCounts counts = new EndCounts();

    TaskBlock(int lane, long start) {
        this.lane = lane;
        this.start = start;
        this.end = start;
    }

    void add(RecordedTask task) {
        counts.add(task.end());
        start = Math.min(start, task.start()); // those of a replay may come in another order
        end = Math.max(end, task.start() + task.nanos());
        busyNanos += task.nanos();
    }

    int lane() {
        return lane;
    }

    long start() {
        return start;
    }

    long nanos() {
        return end - start;
    }

    long busyNanos() {
        return busyNanos;
    }

    EndCounts counts() {
        return counts;
    }
}

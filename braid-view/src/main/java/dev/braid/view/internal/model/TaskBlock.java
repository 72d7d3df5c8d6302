package dev.braid.view.internal.model;

/** The totals of several tasks that are not listed individually. Not thread-safe. */
public final class TaskBlock {

    private final int lane;
    private long start;
    private long end;
    private long busyNanos;
    private final EndCounts counts = new EndCounts();

    public TaskBlock(int lane, long start) {
        this.lane = lane;
        this.start = start;
        this.end = start;
    }

    public void add(RecordedTask task) {
        counts.add(task.end());
        start = Math.min(start, task.start()); // replayed tasks may arrive out of order
        end = Math.max(end, task.start() + task.nanos());
        busyNanos += task.nanos();
    }

    public void addAll(TaskBlock other) {
        counts.addAll(other.counts);
        start = Math.min(start, other.start);
        end = Math.max(end, other.end);
        busyNanos += other.busyNanos;
    }

    public int lane() {
        return lane;
    }

    public long start() {
        return start;
    }

    public long nanos() {
        return end - start;
    }

    public long busyNanos() {
        return busyNanos;
    }

    public EndCounts counts() {
        return counts;
    }
}

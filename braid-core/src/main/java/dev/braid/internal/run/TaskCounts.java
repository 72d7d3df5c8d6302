package dev.braid.internal.run;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.OptionalLong;

/**
 * Counts one worker's finished tasks. Other threads may read the counts at any time. The counts may be slightly stale until the join, and
 * are exact afterward.
 */
public final class TaskCounts {

    private static final VarHandle SUCCEEDED;
    private static final VarHandle FAILED;
    private static final VarHandle CANCELLED;

    static {
        try {
            var lookup = MethodHandles.lookup();
            SUCCEEDED = lookup.findVarHandle(TaskCounts.class, "succeeded", long.class);
            FAILED = lookup.findVarHandle(TaskCounts.class, "failed", long.class);
            CANCELLED = lookup.findVarHandle(TaskCounts.class, "cancelled", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private long succeeded;
    private long failed;
    private long cancelled;

    /** How many of the failed and cancelled tasks the fan-in has accepted. Read only after the join. */
    private long reportedWithoutResult;

    /** How many of the successes were {@link SkippedElement}s. Other threads may see this count increase before the success count does. */
    private long skipped;

    void addSuccess() {
        SUCCEEDED.setOpaque(this, succeeded + 1);
    }

    void addFailure() {
        FAILED.setOpaque(this, failed + 1);
    }

    void addCancel() {
        CANCELLED.setOpaque(this, cancelled + 1);
    }

    void addSkipped() {
        skipped++;
    }

    void addReportedWithoutResult() {
        reportedWithoutResult++;
    }

    /** Returns how many outcomes the fan-in has accepted. This includes all successes, which are counted only after they are accepted. */
    long reported() {
        return succeeded + reportedWithoutResult;
    }

    /** Adds the counts of another worker. */
    public void add(TaskCounts other) {
        succeeded += (long) SUCCEEDED.getOpaque(other);
        failed += (long) FAILED.getOpaque(other);
        cancelled += (long) CANCELLED.getOpaque(other);
        skipped += other.skipped;
        reportedWithoutResult += other.reportedWithoutResult;
    }

    public long succeeded() {
        return Math.max(0, succeeded - skipped);
    }

    public long failed() {
        return failed;
    }

    public long cancelled() {
        return cancelled;
    }

    /** Returns how many tasks succeeded or failed. */
    long done() {
        return succeeded() + failed;
    }

    /** Returns the number of {@code elements} minus those skipped so far, or an empty value if the number is unknown. */
    OptionalLong withoutSkipped(OptionalLong elements) {
        return elements.isPresent() ? OptionalLong.of(elements.getAsLong() - skipped) : elements;
    }

    /** Returns how many tasks and skipped elements have finished. */
    public long ended() {
        return succeeded + failed + cancelled;
    }
}

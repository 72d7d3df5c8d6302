package dev.braid.view.internal.model;

import java.util.List;

/**
 * Shows runs. A {@link Recorder} calls it some times a second and when a run ends, one call at a time, on its own thread or on that of the
 * run's caller.
 */
public interface RunView {

    /** A run has begun. */
    void begin(RecordedRun run);

    /**
     * Tasks of a run have begun or ended since the last call.
     *
     * @param begun tasks that have begun and still run, in order
     * @param ended tasks that have ended, in order
     */
    void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended);

    /** Receives the totals of tasks that ran while the recorder was stalled, as a block on lane 0. They never reach {@link #update}. */
    default void dropped(RecordedRun run, TaskBlock tasks) {}

    /** A run has ended: {@link RecordedRun#summary} is known, and all its tasks were passed to {@link #update}. */
    void end(RecordedRun run);

    /** No more will be known of a run, though it has not ended. */
    default void breakOff(RecordedRun run) {}

    /** All that happened so far was passed on; there may be nothing new. */
    default void flush() {}
}

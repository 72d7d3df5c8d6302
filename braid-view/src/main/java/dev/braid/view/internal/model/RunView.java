package dev.braid.view.internal.model;

import java.util.List;

/**
 * Displays or stores recorded runs. A {@link Recorder} calls the view several times per second and whenever a run finishes. Calls never
 * overlap, and come from either the recorder's thread or the run's caller.
 */
public interface RunView {

    /** Called when a run has started. */
    void begin(RecordedRun run);

    /**
     * Called with the tasks that have started or finished since the last call.
     *
     * @param begun the newly started tasks that are still running, in start order
     * @param ended the newly finished tasks, in completion order
     */
    void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended);

    /** Receives the totals of tasks that ran while the recorder was stalled, as a block on lane 0. They never reach {@link #update}. */
    default void dropped(RecordedRun run, TaskBlock tasks) {}

    /** Called when a run has finished, after its last {@link #update}. {@link RecordedRun#summary} is available by then. */
    void end(RecordedRun run);

    /** Called periodically, after the pending events have been passed to this view, even if there were no new events. */
    default void flush() {}
}

package dev.braid.view.internal.model;

import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import java.time.Duration;
import java.util.List;

/**
 * Shows a run that took place earlier, task by task, without keeping any. The tasks may come in any order, because the lane of each is known;
 * a {@link Recorder} has to find the lanes, and needs the order for that. For use by one thread at a time.
 */
public final class Replay {

    /** The view is flushed after so many tasks. */
    private static final int TASKS_AT_A_TIME = 1_000;

    private final RunView view;
    private final RecordedRun run;
    private long tasks;

    /** @param start in the time of the view */
    public Replay(RunView view, Run run, long start) {
        this.view = view;
        this.run = new RecordedRun(new Recorder(Duration.ZERO, List.of(view)), run, null, start, start);
        this.run.setTotal(() -> new TaskTotal(tasks, false));
        view.begin(this.run);
    }

    /** Shows a task that has ended; {@code member} is empty unless it ran on a cluster. */
    public void addEnded(long index, String name, String member, int lane, long start, Outcome<?> outcome, Duration elapsed) {
        var task = new RecordedTask(run, new Task(run.run(), index), name, lane, start, outcome, elapsed);
        task.ranAt(member);
        view.update(run, List.of(), List.of(task));
        count();
    }

    /** Counts a task that never began. */
    public void addNotStarted() {
        count();
    }

    private void count() {
        tasks++;
        if (tasks % TASKS_AT_A_TIME == 0) {
            view.flush();
        }
    }

    /** Shows the last tasks of a run whose end is unknown. */
    public void breakOff() {
        view.breakOff(run);
    }

    /** Shows the end of the run. */
    public void end(Summary summary) {
        run.ended(summary);
    }
}

package dev.braid.view.internal.model;

import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Replays a past run to a view, one task at a time, without retaining the tasks. Unlike a {@link Recorder}, it accepts tasks in any order,
 * because their lanes are already known. Not thread-safe.
 */
public final class Replay {

    /** The number of tasks between flushes of the view. */
    private static final int TASKS_AT_A_TIME = 1_000;

    private final RunView view;
    private final RecordedRun run;
    private long tasks;

    /** @param start the run's start time on the view's clock */
    public Replay(RunView view, Run run, long start) {
        this.view = view;
        this.run = new RecordedRun(new Recorder(Duration.ZERO, List.of(view)), run, null, start, start);
        this.run.setTotal(() -> new TaskTotal(tasks, false));
        view.begin(this.run);
    }

    /** Passes a finished task to the view. {@code member} is empty unless the task ran on a cluster. */
    public void addEnded(long index, String name, String member, int lane, long start, Outcome<?> outcome, Duration elapsed) {
        var task = new RecordedTask(run, new Task(run.run(), index, Duration.ZERO), name, lane, start, outcome, elapsed);
        task.ranAt(member);
        view.update(run, List.of(), List.of(task));
        if (++tasks % TASKS_AT_A_TIME == 0) {
            view.flush();
        }
    }

    /**
     * Completes the replay.
     *
     * @param outcome the run's outcome, as it is named in a report's data
     * @param reason the explanation of the outcome, or an empty string if there is none
     */
    public void end(String outcome, String reason, Counts counts, Duration elapsed) {
        tasks += counts.notStarted().count();
        OptionalLong notStarted = counts.notStarted().isFinal() ? OptionalLong.of(counts.notStarted().count()) : OptionalLong.empty();
        var summary = new Summary(
                counts.succeeded(), counts.failed(), counts.cancelled(), notStarted, elapsed, End.COMPLETED, Optional.empty());
        run.end(summary, outcome, reason.isEmpty() ? null : reason);
    }

    /** The numbers of tasks in each final state. */
    public record Counts(long succeeded, long failed, long cancelled, TaskTotal notStarted) {}
}

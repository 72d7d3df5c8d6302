package dev.braid.view.internal.terminal;

import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskEnd;
import dev.braid.view.internal.model.TaskTotal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The numbers of a run in progress.
 *
 * @param ended how many tasks have ended, those that failed included
 * @param exhausted how many returned a rejected result
 * @param retries how many attempts followed a failed one
 * @param elapsed the time since the start of the run
 * @param left empty if it is unknown
 * @param longest the tasks that have been running longest, the oldest first
 * @param held the outputs that wait for an earlier task, if there are any
 */
record ProgressNumbers(
        long ended,
        long running,
        long failed,
        long exhausted,
        long retries,
        TaskTotal total,
        Duration elapsed,
        Optional<Duration> left,
        List<LongTask> longest,
        Optional<HeldCount> held) {

    private static final int MAX_LONGEST = 3;

    /** A running task. */
    record LongTask(String name, Duration age) {

        static LongTask of(RecordedTask task, long now) {
            return new LongTask(task.label(), Duration.ofNanos(now - task.start()));
        }
    }

    /** How many outputs wait for a task. */
    record HeldCount(long outputs, LongTask by) {}

    static ProgressNumbers of(RecordedRun run, Optional<HeldCount> held, long now) {
        long ended = run.ended().total();
        return new ProgressNumbers(
                ended, run.begun() - ended, run.ended().of(TaskEnd.FAILED), run.ended().of(TaskEnd.EXHAUSTED), run.retries(), run.total(),
                Duration.ofNanos(now - run.start()), run.timeLeft(now), longestOf(List.of(run), now), held);
    }

    /** Returns the tasks that have been running longest in any of these runs, the oldest first. */
    static List<LongTask> longestOf(List<RecordedRun> runs, long now) {
        return runs.stream()
                .flatMap(run -> run.running().limit(MAX_LONGEST))
                .sorted(Comparator.comparingLong(RecordedTask::start))
                .limit(MAX_LONGEST)
                .map(task -> LongTask.of(task, now))
                .toList();
    }
}

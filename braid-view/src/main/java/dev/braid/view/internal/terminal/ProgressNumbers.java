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
 * A snapshot of an active run's progress.
 *
 * @param ended the number of finished tasks, including failed tasks
 * @param exhausted the number of tasks that returned a rejected result
 * @param retries the number of retries
 * @param elapsed the time since the start of the run
 * @param left the estimated time remaining, or empty if it is unknown
 * @param longest the tasks that have been running longest, the oldest first
 * @param held the outputs that an earlier task holds back, if any
 * @param countsInputs whether {@code ended} and {@code total} count inputs instead of tasks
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
        Optional<HeldCount> held,
        boolean countsInputs) {

    private static final int MAX_LONGEST = 3;

    ProgressNumbers(
            long ended, long running, long failed, long exhausted, long retries, TaskTotal total, Duration elapsed, Optional<Duration> left,
            List<LongTask> longest, Optional<HeldCount> held) {
        this(ended, running, failed, exhausted, retries, total, elapsed, left, longest, held, false);
    }

    /** A running task. */
    record LongTask(String name, Duration age) {

        static LongTask of(RecordedTask task, long now) {
            return new LongTask(task.label(), Duration.ofNanos(now - task.start()));
        }
    }

    /** The number of outputs that are held back, and the task that blocks them. */
    record HeldCount(long outputs, LongTask by) {}

    static ProgressNumbers of(RecordedRun run, Optional<HeldCount> held, long now) {
        long ended = run.ended().total();
        return new ProgressNumbers(
                ended - run.earlier(), run.begun() - ended, run.ended().of(TaskEnd.FAILED) - run.earlier(),
                run.ended().of(TaskEnd.EXHAUSTED), run.retries(), run.total().minus(run.earlier()),
                Duration.ofNanos(now - run.start()), run.timeLeft(now), longestOf(List.of(run), now), held);
    }

    /** Returns a copy that counts inputs. The input total is known long before the task total, which allows an earlier estimate. */
    ProgressNumbers ofInputs(long endedInputs, TaskTotal inputs) {
        Optional<Duration> estimate = !total.isFinal() && inputs.isFinal() && endedInputs > 0
                ? Optional.of(elapsed.multipliedBy(inputs.count() - endedInputs).dividedBy(endedInputs))
                : left;
        return new ProgressNumbers(endedInputs, running, failed, exhausted, retries, inputs, elapsed, estimate, longest, held, true);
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

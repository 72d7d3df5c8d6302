package dev.braid.view.internal.terminal;

import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.terminal.ProgressNumbers.HeldCount;
import dev.braid.view.internal.terminal.ProgressNumbers.LongTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/** Tracks the finished tasks whose output is held back by an earlier task, in a run with ordered output. Not thread-safe. */
final class HeldOutputs {

    /** Waits shorter than this are not reported. */
    private static final long MIN_NANOS = 1_000_000_000;

    /** The maximum number of failures to announce while one task holds back their output. Further failures are only counted. */
    private static final int MAX_FAILURES = 10;

    private final Queue<Long> indexes = new PriorityQueue<>();

    /** The failed tasks that have not been announced yet. */
    private final List<RecordedTask> failed = new ArrayList<>();

    private Optional<RecordedTask> holder = Optional.empty();
    private int failuresLeft = MAX_FAILURES;

    void update(RecordedRun run, List<RecordedTask> ended) {
        Optional<RecordedTask> first = run.running().min(Comparator.comparingLong(RecordedTask::index));
        long firstIndex = first.map(RecordedTask::index).orElse(Long.MAX_VALUE);
        failed.removeIf(task -> task.index() < firstIndex);
        if (!first.equals(holder)) {
            holder = first;
            failuresLeft = MAX_FAILURES - failed.size();
        }
        for (RecordedTask task : ended) {
            indexes.add(task.index());
            if (task.failure() != null && task.index() > firstIndex && failuresLeft > 0) {
                failuresLeft--;
                failed.add(task);
            }
        }
        while (!indexes.isEmpty() && indexes.element() < firstIndex) {
            indexes.remove();
        }
    }

    /** Returns the blocking task and the number of outputs that it holds back, once that task has run for at least a second. */
    Optional<HeldCount> count(long now) {
        return holder.filter(task -> !indexes.isEmpty() && now - task.start() >= MIN_NANOS)
                .map(task -> new HeldCount(indexes.size(), LongTask.of(task, now)));
    }

    /** Removes and returns the failed tasks whose output has been held back for at least a second. */
    List<RecordedTask> takeFailed(long now) {
        List<RecordedTask> due = failed.stream().filter(task -> now - task.start() - task.nanos() >= MIN_NANOS).toList();
        failed.removeAll(due);
        return due;
    }
}

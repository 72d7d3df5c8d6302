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

/** The ended tasks of a run with ordered output that wait for an earlier task. For use by one thread at a time. */
final class HeldOutputs {

    /** A shorter wait is not worth a word. */
    private static final long MIN_NANOS = 1_000_000_000;

    /** So many failures are announced while one task holds them back; the others are counted. */
    private static final int MAX_FAILURES = 10;

    private final Queue<Long> indexes = new PriorityQueue<>();

    /** Failed tasks that were not announced. */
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

    /** Returns how many outputs wait for which task, if that has been running for a while. */
    Optional<HeldCount> count(long now) {
        return holder.filter(task -> !indexes.isEmpty() && now - task.start() >= MIN_NANOS)
                .map(task -> new HeldCount(indexes.size(), LongTask.of(task, now)));
    }

    /** Returns the failed tasks whose outputs have waited for a while, each once. */
    List<RecordedTask> takeFailed(long now) {
        List<RecordedTask> due = failed.stream().filter(task -> now - task.start() - task.nanos() >= MIN_NANOS).toList();
        failed.removeAll(due);
        return due;
    }
}

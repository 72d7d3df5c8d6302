package dev.braid.view.internal.log;

import dev.braid.view.internal.log.FailureCauses.Failure;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskBlock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Summarizes the finished tasks of a run in bounded memory: the slowest tasks, and one block per lane for all the others. */
final class TaskSummary {

    private static final int SLOWEST = 100;

    private final Queue<RecordedTask> slowest = new PriorityQueue<>(Comparator.comparingLong(RecordedTask::nanos));

    /** The failures of the {@link #slowest} tasks. */
    private final Map<RecordedTask, Failure> failures = new HashMap<>();

    private final Map<Integer, TaskBlock> blocks = new HashMap<>();
    private final MergedTasks others = new MergedTasks();

    /** @param failure null if the task has not failed */
    void add(RecordedTask task, @Nullable Failure failure) {
        slowest.add(task);
        if (failure != null) {
            failures.put(task, failure);
        }
        if (slowest.size() > SLOWEST) {
            RecordedTask quickest = slowest.remove();
            Failure removed = failures.remove(quickest);
            blockOf(quickest.lane(), quickest.start()).add(quickest);
            others.count(quickest, removed == null ? null : removed.cause());
        }
    }

    void addAll(MergedTasks tasks) {
        tasks.blocks().forEach(block -> blockOf(block.lane(), block.start()).addAll(block));
        others.countAll(tasks);
    }

    private TaskBlock blockOf(int lane, long start) {
        return blocks.computeIfAbsent(lane, _ -> {
            var block = new TaskBlock(lane, start);
            others.blocks().add(block);
            return block;
        });
    }

    List<RecordedTask> slowest() {
        return List.copyOf(slowest);
    }

    Map<RecordedTask, Failure> failuresOfSlowest() {
        return failures;
    }

    MergedTasks others() {
        return others;
    }
}

package dev.braid.view.internal.log;

import dev.braid.view.internal.log.FailureCauses.Failure;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskBlock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the log of a long run small. The first tasks, the slowest tasks, the first failures and the first retried tasks are listed
 * individually. So are the first failure with each cause and any task that the log already lists as running. All other tasks are merged
 * into per-lane blocks, which get larger as the run continues.
 */
final class TaskMerger {

    static final int SINGLE_TASKS = 100_000;
    private static final int SINGLE_FAILURES = 10_000;
    private static final int SINGLE_RETRIED = 10_000;
    private static final int SLOWEST = 1_000;

    /** The block size is the task count so far divided by this value, so the number of blocks grows logarithmically. */
    private static final int BLOCKS = 5_000;

    private final int singleTasks;
    private final Map<Integer, TaskBlock> open = new HashMap<>();

    /** The blocks that were closed and the statistics that were collected since the last call to {@link #take}. */
    private MergedTasks merged = new MergedTasks();

    /** The durations of the slowest tasks so far, the shortest first. */
    private final PriorityQueue<Long> slowest = new PriorityQueue<>();

    private long tasks;
    private long failures;
    private long retried;

    /** The tasks that the log lists as running. They cannot be merged, because the log must also show that they finished. */
    private final Set<RecordedTask> listed = new HashSet<>();

    /** @param singleTasks how many tasks are listed individually before merging starts */
    TaskMerger(int singleTasks) {
        this.singleTasks = singleTasks;
    }

    void addListed(List<RecordedTask> running) {
        listed.addAll(running);
    }

    boolean isListed(RecordedTask running) {
        return listed.contains(running);
    }

    /**
     * Returns true if the task should be listed individually. Otherwise, merges it into a block and returns false.
     *
     * @param failure the task's failure, or null if it did not fail
     */
    boolean isSingle(RecordedTask task, @Nullable Failure failure) {
        tasks++;
        boolean isSlow = isAmongSlowest(task.nanos());
        boolean isEarlyFailure = failure != null && ++failures <= SINGLE_FAILURES;
        boolean isFirstOfCause = failure != null && failure.isFirst();
        boolean isEarlyRetry = task.attempts().size() > 1 && ++retried <= SINGLE_RETRIED;
        boolean isListed = !listed.isEmpty() && listed.remove(task);
        if (isListed || !isMerging() || isSlow || isEarlyFailure || isFirstOfCause || isEarlyRetry) {
            return true;
        }
        TaskBlock block = open.computeIfAbsent(task.lane(), lane -> new TaskBlock(lane, task.start()));
        block.add(task);
        merged.count(task, failure == null ? null : failure.cause());
        if (block.counts().total() >= tasks / BLOCKS) {
            close(block);
        }
        return false;
    }

    private boolean isAmongSlowest(long nanos) {
        if (slowest.size() == SLOWEST && slowest.peek() >= nanos) {
            return false;
        }
        slowest.add(nanos);
        if (slowest.size() > SLOWEST) {
            slowest.remove();
        }
        return true;
    }

    private void close(TaskBlock block) {
        open.remove(block.lane());
        merged.blocks().add(block);
    }

    boolean isMerging() {
        return tasks > singleTasks;
    }

    /** Returns whether any closed blocks are ready to be taken. */
    boolean hasBlocks() {
        return !merged.blocks().isEmpty();
    }

    void addDropped(TaskBlock dropped, FailureCauses causes) {
        finish(); // the blocks of a lane must not overlap
        merged.addDropped(dropped, causes);
    }

    /** Closes all open blocks. */
    void finish() {
        List.copyOf(open.values()).forEach(this::close);
    }

    /** Returns the tasks that were merged since the last call. */
    MergedTasks take() {
        MergedTasks taken = merged;
        merged = new MergedTasks();
        return taken;
    }
}

package dev.braid.view.internal.log;

import dev.braid.view.internal.log.FailureCauses.Failure;
import dev.braid.view.internal.model.RecordedTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the log of a long run small. The first tasks, the slowest, the first failures and the first retried tasks have entries of their
 * own; of the others, those of a lane are merged into blocks, which get larger with the run.
 */
final class TaskMerger {

    static final int SINGLE_TASKS = 100_000;
    private static final int SINGLE_FAILURES = 10_000;
    private static final int SINGLE_RETRIED = 10_000;
    private static final int SLOWEST = 1_000;

    /** A block holds this part of the tasks so far, so that their number grows with the logarithm of the tasks. */
    private static final int BLOCKS = 5_000;

    private final LatencyHistogram latencies = new LatencyHistogram();
    private final Map<Integer, TaskBlock> open = new HashMap<>();
    private final List<TaskBlock> closed = new ArrayList<>();

    /** The durations of the slowest tasks so far, the shortest first. */
    private final PriorityQueue<Long> slowest = new PriorityQueue<>();

    /** Failures of merged tasks by the number of their cause. */
    private final SortedMap<Integer, Long> mergedFailures = new TreeMap<>();

    private long tasks;
    private long failures;
    private long retried;

    /** Tasks that the log has as running. Their ends must be there too. */
    private final Set<RecordedTask> listed = new HashSet<>();

    void addListed(List<RecordedTask> running) {
        listed.addAll(running);
    }

    /**
     * Returns whether the task gets an entry of its own; otherwise it is now part of a block.
     *
     * @param failure null if it has not failed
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
        if (failure != null) {
            mergedFailures.merge(failure.cause().number(), 1L, Long::sum);
        }
        TaskBlock block = open.computeIfAbsent(task.lane(), lane -> new TaskBlock(lane, task.start()));
        block.add(task);
        latencies.add(task.nanos() / 1_000);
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
        closed.add(block);
    }

    boolean isMerging() {
        return tasks > SINGLE_TASKS;
    }

    /** Returns whether blocks are complete that were not taken. */
    boolean hasBlocks() {
        return !closed.isEmpty();
    }

    /** Returns the blocks that are complete since the last call. */
    List<TaskBlock> takeBlocks() {
        List<TaskBlock> taken = List.copyOf(closed);
        closed.clear();
        return taken;
    }

    /** Returns how many of the merged tasks have failed by which cause, since the last call. */
    SortedMap<Integer, Long> takeFailures() {
        SortedMap<Integer, Long> taken = new TreeMap<>(mergedFailures);
        mergedFailures.clear();
        return taken;
    }

    /** Ends all blocks. */
    void finish() {
        List.copyOf(open.values()).forEach(this::close);
    }

    /** Returns how long the merged tasks took, by bucket, since the last call. */
    SortedMap<Integer, Long> takeLatencies() {
        return latencies.takeAll();
    }
}

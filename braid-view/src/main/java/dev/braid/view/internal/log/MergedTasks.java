package dev.braid.view.internal.log;

import dev.braid.view.internal.log.FailureCauses.Cause;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskBlock;
import dev.braid.view.internal.model.TaskEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The aggregate statistics of the tasks that a log line does not list individually.
 *
 * @param failures the number of failed tasks, keyed by cause ID
 */
record MergedTasks(List<TaskBlock> blocks, LatencyHistogram latencies, SortedMap<Integer, Long> failures, AttemptCounts attempts) {

    MergedTasks() {
        this(new ArrayList<>(), new LatencyHistogram(), new TreeMap<>(), new AttemptCounts());
    }

    /** Counts the duration, the attempts and the failure, if any, of a task that is part of a block. */
    void count(RecordedTask task, @Nullable Cause cause) {
        latencies.add(task.nanos() / 1_000);
        attempts.add(task);
        if (cause != null) {
            failures.merge(cause.number(), 1L, Long::sum);
        }
    }

    /** Adds the counts of {@code other}, but not its blocks. */
    void countAll(MergedTasks other) {
        latencies.addAll(other.latencies);
        attempts.addAll(other.attempts);
        other.failures.forEach((cause, count) -> failures.merge(cause, count, Long::sum));
    }

    /** Adds tasks whose durations and failures are unknown. */
    void addDropped(TaskBlock tasks, FailureCauses causes) {
        blocks.add(tasks);
        long failed = tasks.counts().of(TaskEnd.FAILED) + tasks.counts().of(TaskEnd.EXHAUSTED);
        if (failed > 0) {
            failures.merge(causes.unknown().number(), failed, Long::sum);
        }
    }
}

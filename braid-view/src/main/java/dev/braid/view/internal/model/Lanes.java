package dev.braid.view.internal.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives each running task the lowest lane that was free at its start, so that tasks of a lane never overlap. Not safe for use by many threads. */
final class Lanes {

    private final List<@Nullable RecordedTask> tasks = new ArrayList<>();
    private final BitSet used = new BitSet();

    /** By lane: when its last task ended. */
    private long[] freeSince = new long[1];

    private int count;

    void add(RecordedTask task) {
        int lane = used.nextClearBit(0);
        while (lane < tasks.size() && freeSince[lane] > task.start()) { // the task was reported late
            lane = used.nextClearBit(lane + 1);
        }
        used.set(lane);
        if (lane == tasks.size()) {
            tasks.add(task);
            freeSince = lane < freeSince.length ? freeSince : Arrays.copyOf(freeSince, 2 * lane);
        } else {
            tasks.set(lane, task);
        }
        task.lane = lane;
        count++;
    }

    void remove(RecordedTask task) {
        used.clear(task.lane);
        tasks.set(task.lane, null);
        freeSince[task.lane] = task.endTime();
        count--;
    }

    /** Returns how many tasks have a lane. */
    int count() {
        return count;
    }

    boolean contains(RecordedTask task) {
        return tasks.get(task.lane) == task;
    }

    /** Returns the running tasks, oldest first. */
    Stream<RecordedTask> running() {
        return tasks.stream().filter(Objects::nonNull).map(Objects::requireNonNull).sorted(Comparator.comparingLong(RecordedTask::start));
    }
}

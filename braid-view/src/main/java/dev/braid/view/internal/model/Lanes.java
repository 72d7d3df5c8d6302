package dev.braid.view.internal.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns tasks to lanes, the rows of the timeline. Each task gets the lowest lane that was free when it started, so tasks in the same lane
 * never overlap. Not thread-safe.
 */
final class Lanes {

    private final List<@Nullable RecordedTask> tasks = new ArrayList<>();
    private final BitSet used = new BitSet();

    /** The time at which each lane's last task finished. */
    private long[] freeSince = new long[1];

    private int count;

    void add(RecordedTask task) {
        int lane = used.nextClearBit(0);
        // If the task was reported late, a lane that is free now may have been busy when the task started.
        while (lane < tasks.size() && freeSince[lane] > task.start()) {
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

    /** Returns the number of occupied lanes. */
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

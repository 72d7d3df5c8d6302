package dev.braid.view.internal.model;

import dev.braid.internal.throttle.ObserverThrottle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A queue of task start and completion events. Any thread can add events without locking, and one thread at a time takes them in timestamp
 * order. That order can differ from insertion order: a task may start in a free slot before the completion of the slot's previous task is
 * reported.
 */
final class TaskEvents {

    /** If all lanes are occupied, a start event waits this long for a late completion event before its task gets an extra lane. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    /** The maximum batch size. It is small enough that even a slow writer shows progress within the grace period. */
    private static final int MAX_TAKEN = 2_000;

    private final Backlog backlog;
    private final Queue<RecordedTask> newlyBegun = new ConcurrentLinkedQueue<>();
    private final Queue<RecordedTask> newlyEnded = new ConcurrentLinkedQueue<>();

    /**
     * The running tasks that started while the recorder was stalled. Such a task is recorded if the recorder recovers and removes it from
     * this set, and dropped if it finishes first. A task that hangs is therefore never dropped.
     */
    private final Set<RecordedTask> startedInStall = ConcurrentHashMap.newKeySet();

    /** The tasks that were dropped since the last {@link #takeDropped}. Guarded by this. */
    private @Nullable TaskBlock dropped;

    // Sorted by time, and accessed only by the thread that takes events.
    private final ArrayList<RecordedTask> begun = new ArrayList<>();
    private final ArrayList<RecordedTask> ended = new ArrayList<>();

    TaskEvents(Backlog backlog) {
        this.backlog = backlog;
    }

    void addBegun(RecordedTask task) {
        if (backlog.isStalled()) {
            startedInStall.add(task);
        } else {
            newlyBegun.add(task);
            backlog.add();
        }
    }

    /** Adds a task's completion event, and then waits if the backlog is full. */
    void addEnded(RecordedTask task) {
        if (!startedInStall.isEmpty() && startedInStall.remove(task)) {
            drop(task);
        } else {
            newlyEnded.add(task);
            if (backlog.add()) {
                ObserverThrottle.holdBackRun(backlog::awaitRoom);
            }
        }
    }

    private synchronized void drop(RecordedTask task) {
        if (dropped == null) {
            dropped = new TaskBlock(0, task.start());
        }
        dropped.add(task);
    }

    synchronized @Nullable TaskBlock takeDropped() {
        TaskBlock taken = dropped;
        dropped = null;
        return taken;
    }

    /** Sorts the events that have been added, and makes them available to {@link #take}. */
    void collect() {
        begun.trimToSize(); // otherwise one burst would enlarge the lists for the rest of the run
        ended.trimToSize();
        // Collect completion events first, so that each one's start event is sure to be collected too.
        move(newlyEnded, ended, RecordedTask::endTime);
        for (RecordedTask task : List.copyOf(startedInStall)) {
            if (startedInStall.remove(task)) {
                backlog.add();
                begun.add(task);
            }
        }
        move(newlyBegun, begun, RecordedTask::start);
    }

    /**
     * Takes the next batch of events and returns whether there may be more. If timestamps are equal, completions come before starts.
     *
     * @param until the latest timestamp to take, or {@link Long#MAX_VALUE} if no more events will be added
     * @param isFull returns whether the run is at its concurrency limit
     */
    boolean take(long until, BooleanSupplier isFull, Consumer<RecordedTask> onBegun, Consumer<RecordedTask> onEnded) {
        long patience = backlog.isHalfFull() ? 0 : PATIENCE_NANOS; // an extra lane is better than making tasks wait
        int begins = 0;
        int ends = 0;
        while (begins + ends < MAX_TAKEN) {
            RecordedTask beginning = begins < begun.size() ? begun.get(begins) : null;
            RecordedTask ending = ends < ended.size() ? ended.get(ends) : null;
            if (ending != null && endsFirst(ending, beginning)) {
                if (ending.endTime() > until) {
                    break;
                }
                onEnded.accept(ending);
                ends++;
            } else {
                if (beginning == null || beginning.start() > until - (isFull.getAsBoolean() ? patience : 0)) {
                    break;
                }
                onBegun.accept(beginning);
                begins++;
            }
        }
        begun.subList(0, begins).clear();
        ended.subList(0, ends).clear();
        backlog.remove(begins + ends);
        return begins + ends == MAX_TAKEN;
    }

    /** Discards the events that were collected but not taken. */
    void clear() {
        backlog.remove(begun.size() + ended.size());
        begun.clear();
        ended.clear();
    }

    private static boolean endsFirst(RecordedTask ending, @Nullable RecordedTask beginning) {
        boolean hasBegun = ending.lane >= 0;
        return hasBegun && (beginning == null || ending.endTime() <= beginning.start());
    }

    private static void move(Queue<RecordedTask> added, List<RecordedTask> ordered, ToLongFunction<RecordedTask> time) {
        for (RecordedTask task = added.poll(); task != null; task = added.poll()) {
            ordered.add(task);
        }
        ordered.sort(Comparator.comparingLong(time).thenComparingLong(RecordedTask::index));
    }
}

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
 * The beginnings and ends of tasks. Any thread adds some, without a lock, and one thread at a time takes them in the order of time. That is not
 * the order in which they were added: a task may begin in the place of another whose end is reported a little later.
 */
final class TaskEvents {

    /** How long a beginning waits for the report of the end before it, in a run whose lanes are all taken. Then it gets another lane. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    /** The most events that are taken at a time, so that a slow writer still shows progress within the grace period. */
    private static final int MAX_TAKEN = 2_000;

    private final Backlog backlog;
    private final Queue<RecordedTask> newlyBegun = new ConcurrentLinkedQueue<>();
    private final Queue<RecordedTask> newlyEnded = new ConcurrentLinkedQueue<>();

    /**
     * The running tasks that started while the recorder was stalled. A task is recorded if the recorder removes it from here, and dropped
     * if its own thread does. So a task that hangs is never dropped.
     */
    private final Set<RecordedTask> startedInStall = ConcurrentHashMap.newKeySet();

    /** The tasks that were dropped since the last {@link #takeDropped}. Guarded by this. */
    private @Nullable TaskBlock dropped;

    // In order; used by the taking thread.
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

    /** Adds the end of a task, and then waits if the backlog is full. */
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
        move(newlyEnded, ended, RecordedTask::endTime); // first, so that the beginning of each of these is there too
        for (RecordedTask task : List.copyOf(startedInStall)) {
            if (startedInStall.remove(task)) {
                backlog.add();
                begun.add(task);
            }
        }
        move(newlyBegun, begun, RecordedTask::start);
    }

    /**
     * Takes the next events up to a time, and returns whether there may be more. At the same time, tasks end before others begin.
     *
     * @param until {@link Long#MAX_VALUE} if no more events come
     * @param isFull returns whether no task can begin before another one ends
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

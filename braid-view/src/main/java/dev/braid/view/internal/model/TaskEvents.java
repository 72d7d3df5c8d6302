package dev.braid.view.internal.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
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

    private final Queue<RecordedTask> newlyBegun = new ConcurrentLinkedQueue<>();
    private final Queue<RecordedTask> newlyEnded = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();

    // In order; used by the taking thread.
    private final List<RecordedTask> begun = new ArrayList<>();
    private final List<RecordedTask> ended = new ArrayList<>();

    void addBegun(RecordedTask task) {
        newlyBegun.add(task);
        size.incrementAndGet();
    }

    /** Returns how many events wait, about. */
    int addEnded(RecordedTask task) {
        newlyEnded.add(task);
        return size.incrementAndGet();
    }

    /**
     * Takes the events up to a time. At the same time, tasks end before others begin.
     *
     * @param until {@link Long#MAX_VALUE} if no more events come
     * @param isFull returns whether no task can begin before another one ends
     */
    void take(long until, BooleanSupplier isFull, Consumer<RecordedTask> onBegun, Consumer<RecordedTask> onEnded) {
        move(newlyEnded, ended, RecordedTask::endTime); // first, so that the beginning of each of these is there too
        move(newlyBegun, begun, RecordedTask::start);
        int begins = 0;
        int ends = 0;
        while (begins < begun.size() || ends < ended.size()) {
            RecordedTask beginning = begins < begun.size() ? begun.get(begins) : null;
            RecordedTask ending = ends < ended.size() ? ended.get(ends) : null;
            if (ending != null && endsFirst(ending, beginning)) {
                if (ending.endTime() > until) {
                    break;
                }
                onEnded.accept(ending);
                ends++;
            } else {
                if (beginning == null || beginning.start() > until - (isFull.getAsBoolean() ? PATIENCE_NANOS : 0)) {
                    break;
                }
                onBegun.accept(beginning);
                begins++;
            }
        }
        begun.subList(0, begins).clear();
        ended.subList(0, ends).clear();
        size.addAndGet(-begins - ends);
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

package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The pending actions of a {@link Scheduler}, in the order in which they are due.
 *
 * <p>Adding and cancelling take no lock. With a lock, as in a {@code ScheduledThreadPoolExecutor}, the timer thread could queue behind a
 * virtual thread that is waiting for a carrier. New entries are pushed onto a stack instead, and the scheduler's threads move them to a
 * heap. Most timers are cancelled before that, and never reach the heap.
 */
final class TimerQueue {

    /** How many cancelled entries may accumulate on the stack, or in an otherwise small heap. */
    static final int BATCH = 1024;

    /** One scheduled action. */
    static final class ScheduledAction implements Timer, Comparable<ScheduledAction> {

        private final long due;

        /** The thread that cancels or takes the action clears this field, so that the queue does not retain the action. */
        private volatile @Nullable Runnable action;

        /** While the entry is on the stack, its depth. Once the entry is in the heap, its sequence number, which breaks ties. */
        private int position;

        private @Nullable ScheduledAction next;

        ScheduledAction(long due, Runnable action) {
            this.due = due;
            this.action = action;
        }

        @Override
        public void cancel() {
            action = null;
        }

        @Override
        public int compareTo(ScheduledAction other) {
            return Long.signum(due == other.due ? position - other.position : due - other.due);
        }
    }

    /** The top of the stack. Any thread may push entries, and the scheduler's threads empty the stack. */
    private final AtomicReference<@Nullable ScheduledAction> added = new AtomicReference<>();

    /** Entries that were taken from the stack and are not in the heap yet, oldest first. They stay here if the heap cannot grow. */
    @GuardedBy("this")
    private @Nullable ScheduledAction unsorted;

    @GuardedBy("this")
    private final PriorityQueue<ScheduledAction> heap = new PriorityQueue<>(BATCH);

    @GuardedBy("this")
    private int sequence;

    /** The heap size at which cancelled entries are purged. It is twice the number of live entries, so purging takes amortized O(1). */
    @GuardedBy("this")
    private int purgeAt = BATCH;

    /** Adds an entry. Returns true if so many entries have accumulated that a thread should {@link #poll}. */
    boolean add(ScheduledAction entry) {
        while (true) {
            ScheduledAction top = added.get();
            int depth = top == null ? 1 : top.position + 1;
            entry.next = top;
            entry.position = depth;
            if (added.compareAndSet(top, entry)) {
                return depth % BATCH == 0;
            }
        }
    }

    /** Returns whether entries were added since the last {@link #poll}. */
    boolean hasNewEntries() {
        return added.get() != null;
    }

    /** Removes and returns the first action that is due at {@code now}; null if there is none. */
    synchronized @Nullable Runnable poll(long now) {
        sortNewEntries();
        for (ScheduledAction first = heap.peek(); first != null; first = heap.peek()) {
            Runnable action = first.action;
            if (action != null && first.due - now > 0) {
                break;
            }
            heap.remove().action = null;
            if (action != null) {
                return action;
            }
        }
        return null;
    }

    /** Returns the time until the next {@link #poll} is due, ignoring new entries; {@code Long.MAX_VALUE} if the queue is empty. */
    synchronized long nanosToNext(long now) {
        if (unsorted != null) {
            return 0;
        }
        ScheduledAction first = heap.peek();
        return first == null ? Long.MAX_VALUE : first.due - now;
    }

    /** Returns the number of entries in the heap, cancelled or not. */
    synchronized int size() {
        return heap.size();
    }

    @GuardedBy("this")
    private void sortNewEntries() {
        if (unsorted == null && hasNewEntries()) {
            unsorted = reverse(added.getAndSet(null));
        }
        try {
            for (ScheduledAction entry = unsorted; entry != null; entry = unsorted) {
                if (entry.action != null) {
                    entry.position = sequence++;
                    heap.add(entry);
                }
                unsorted = entry.next;
                entry.next = null;
            }
            if (heap.size() >= purgeAt) {
                purge();
            }
        } catch (OutOfMemoryError full) {
            // Ignore the error, because the timers in the heap must still fire. The next poll sorts the remaining entries.
        }
    }

    private static @Nullable ScheduledAction reverse(@Nullable ScheduledAction top) {
        ScheduledAction reversed = null;
        for (ScheduledAction entry = top; entry != null; ) {
            ScheduledAction below = entry.next;
            entry.next = reversed;
            reversed = entry;
            entry = below;
        }
        return reversed;
    }

    @GuardedBy("this")
    private void purge() {
        heap.removeIf(entry -> entry.action == null);
        purgeAt = Math.max(BATCH, 2 * heap.size());
    }
}

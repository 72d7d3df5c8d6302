package dev.braid.internal.limit;

import dev.braid.internal.host.IntrusiveList;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The attempts that wait for a pool or a rate. They are served in arrival order, except for those that {@link OverloadControl} promotes
 * or considers hopeless. Hopeless ones move to a second list, so that each is examined only once, and are served only while no other
 * attempt waits, the one with the most time first. Not thread-safe.
 */
final class WaitQueue {

    static final ToLongFunction<QueueEntry> BY_POSITION = entry -> entry.position;

    private static final ToLongFunction<QueueEntry> BY_DEADLINE = QueueEntry::deadline;

    private final OverloadControl overload;
    private final IntrusiveList<QueueEntry> inOrder = new IntrusiveList<>();
    private final IntrusiveList<QueueEntry> hopeless = new IntrusiveList<>();

    private long highestSelectedPosition;
    private long highestTicketWithoutDeadline;
    private int withoutDeadline;
    private long skipped;

    WaitQueue(OverloadControl overload) {
        this.overload = overload;
    }

    int size() {
        return inOrder.size() + hopeless.size();
    }

    boolean isEmpty() {
        return inOrder.isEmpty() && hopeless.isEmpty();
    }

    /** Returns how many attempts have left the queue unserved after a later one overtook them. */
    long skipped() {
        return skipped;
    }

    /** Adds an entry. If it is promoted, it still stays behind the selected entry and behind all that have no deadline. */
    void add(QueueEntry entry, long ticket) {
        entry.ticket = ticket;
        entry.position = ticket;
        if (!entry.hasDeadline()) {
            withoutDeadline++;
            highestTicketWithoutDeadline = Math.max(highestTicketWithoutDeadline, ticket);
        } else if (overload.isActive(entry.host())) {
            if (isEmpty()) {
                overload.onFoundQueueEmpty(entry);
            } else if (overload.tryPromote(entry)) {
                entry.position = Math.min(ticket, Math.max(highestSelectedPosition, highestTicketWithoutDeadline));
            }
        }
        inOrder.addSorted(entry, BY_POSITION);
    }

    /** Removes {@code entry} if it is in the queue. */
    void remove(QueueEntry entry) {
        if (inOrder.remove(entry)) {
            withoutDeadline -= entry.hasDeadline() ? 0 : 1;
        } else if (hopeless.remove(entry) && entry.position < highestSelectedPosition) {
            skipped++;
        }
    }

    /** Returns the first candidate for {@link #select}; null if the queue is empty. */
    @Nullable QueueEntry peek() {
        return inOrder.isEmpty() ? hopeless.last() : inOrder.first();
    }

    /**
     * Chooses the entry to serve next, and leaves it in the queue, which must not be empty. Called as soon as any capacity is free. The
     * choice stands while the entry waits for the rest of its cost, because otherwise small attempts would starve a large one.
     */
    QueueEntry select() {
        try {
            if (overload.isActive(Objects.requireNonNull(peek()).host())) {
                return selectViable();
            }
        } catch (OutOfMemoryError _) {
            // Capacity must be passed on however full the heap is, and arrival order needs no memory.
        }
        for (QueueEntry entry = hopeless.last(); entry != null; entry = hopeless.last()) {
            restore(entry);
        }
        return markSelected(Objects.requireNonNull(inOrder.first()));
    }

    private QueueEntry selectViable() {
        double withDeadline = 1 - (double) withoutDeadline / size();
        for (QueueEntry first = inOrder.first(); first != null && overload.isHopeless(first, withDeadline); first = inOrder.first()) {
            inOrder.remove(first);
            first.skipped = true;
            hopeless.addSorted(first, BY_DEADLINE);
        }
        QueueEntry next = Objects.requireNonNull(peek());
        restore(next);
        if (overload.startCall(markSelected(next))) {
            restoreSiblings(next);
        }
        return next;
    }

    /** Gives the other attempts of a call that has just started their places back. */
    private void restoreSiblings(QueueEntry started) {
        for (QueueEntry entry = hopeless.last(); entry != null && entry.deadline() - started.deadline() >= 0; ) {
            QueueEntry previous = hopeless.previous(entry);
            if (entry.call == started.call) {
                restore(entry);
            }
            entry = previous;
        }
    }

    private void restore(QueueEntry entry) {
        if (hopeless.remove(entry)) {
            inOrder.addSorted(entry, BY_POSITION);
        }
    }

    private QueueEntry markSelected(QueueEntry entry) {
        if (!entry.selected && entry.hasDeadline()) {
            entry.selectedAt = entry.host().nanoTime();
        }
        entry.selected = true;
        highestSelectedPosition = Math.max(highestSelectedPosition, entry.position);
        return entry;
    }
}

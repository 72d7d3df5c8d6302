package dev.braid.internal.limit;

import java.util.Objects;

/**
 * The attempts that are waiting for a pool or a rate limit. They are served in arrival order, except for those that {@link OverloadControl}
 * promotes or considers hopeless. The pool or rate limiter may also move entries from the main line to a side line, where they do not block
 * other entries. Not thread-safe.
 */
final class WaitQueue {

    private final OverloadControl overload;
    private final WaitLine main = new WaitLine();

    private int size;
    private long highestSelectedPosition;
    private long highestTicketWithoutDeadline;
    private long skipped;

    WaitQueue(OverloadControl overload) {
        this.overload = overload;
    }

    WaitLine main() {
        return main;
    }

    /** Returns the number of entries in all lines. */
    int size() {
        return size;
    }

    /** Returns the number of attempts that were overtaken by a later attempt and then left the queue without being served. */
    long skipped() {
        return skipped;
    }

    /** Adds an entry. Even a promoted entry stays behind the selected entry, and behind all entries without a deadline. */
    void add(QueueEntry entry, long ticket) {
        entry.ticket = ticket;
        entry.position = ticket;
        boolean isInOrder = !entry.returning && !entry.isLate;
        if (!entry.hasDeadline() && isInOrder) {
            highestTicketWithoutDeadline = Math.max(highestTicketWithoutDeadline, ticket);
        }
        if (isInOrder && overload.isActive(entry.host()) && overload.onQueued(entry) && size > 0) {
            entry.position = Math.min(ticket, Math.max(highestSelectedPosition, highestTicketWithoutDeadline));
        }
        main.place(entry);
        size++;
    }

    /** Removes {@code entry} if it is in the queue. */
    void remove(QueueEntry entry) {
        if (entry.line != null) {
            entry.line.remove(entry);
            size--;
            skipped += entry.hopeless && entry.position < highestSelectedPosition ? 1 : 0;
        }
    }

    /**
     * Chooses the first entry of a line to be served next, but leaves the entry in the queue. Called as soon as any capacity is free. The
     * entry stays selected while it waits for enough permits or tokens, because otherwise small attempts would starve a large one.
     *
     * @return false if no entry was selected because the order has changed; the caller must then look up the first entry again
     */
    boolean trySelect(QueueEntry first) {
        WaitLine line = Objects.requireNonNull(first.line);
        try {
            if (overload.isActive(first.host())) {
                return trySelectViable(first, line);
            }
        } catch (OutOfMemoryError _) {
            // Free capacity must be handed out even if the heap is full, so fall back to arrival order, which does not allocate.
        }
        line.restoreAll();
        if (line.first() != first) {
            return false;
        }
        markSelected(first);
        return true;
    }

    private boolean trySelectViable(QueueEntry first, WaitLine line) {
        if (!first.hopeless && overload.isHopeless(first)) {
            first.hopeless = true;
            first.skipped = true;
            line.place(first);
            return false;
        }
        line.restore(first);
        markSelected(first);
        overload.startCall(first);
        return true;
    }

    private void markSelected(QueueEntry entry) {
        if (!entry.selected && entry.hasDeadline()) {
            entry.selectedAt = entry.host().nanoTime();
        }
        entry.selected = true;
        highestSelectedPosition = Math.max(highestSelectedPosition, entry.position);
    }
}

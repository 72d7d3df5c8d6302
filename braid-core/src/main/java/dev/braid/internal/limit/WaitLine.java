package dev.braid.internal.limit;

import dev.braid.internal.host.IntrusiveList;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A line of waiting attempts, which are served in order of position. <em>Hopeless</em> attempts, which are not expected to meet their
 * deadlines, are served after all others, latest deadline first. Hopeless attempts are kept in a separate list, so that each is examined
 * only once. Does not allocate. Not thread-safe.
 */
final class WaitLine {

    static final ToLongFunction<QueueEntry> BY_POSITION = entry -> entry.position;

    private static final ToLongFunction<QueueEntry> BY_DEADLINE = QueueEntry::deadline;

    private final IntrusiveList<QueueEntry> inOrder = new IntrusiveList<>();
    private final IntrusiveList<QueueEntry> hopeless = new IntrusiveList<>();

    /** Returns whichever entry is served first. */
    static QueueEntry firstOf(QueueEntry a, @Nullable QueueEntry b) {
        if (b == null) {
            return a;
        }
        if (a.hopeless != b.hopeless) {
            return a.hopeless ? b : a;
        }
        return (a.hopeless ? a.deadline() - b.deadline() >= 0 : a.position <= b.position) ? a : b;
    }

    @Nullable QueueEntry first() {
        return inOrder.isEmpty() ? hopeless.last() : inOrder.first();
    }

    /** Removes {@code entry} from its current line, if any, and inserts the entry into this line in sorted order. */
    void place(QueueEntry entry) {
        if (entry.line != null) {
            entry.line.remove(entry);
        }
        entry.line = this;
        if (entry.hopeless) {
            hopeless.addSorted(entry, BY_DEADLINE);
        } else {
            inOrder.addSorted(entry, BY_POSITION);
        }
    }

    void remove(QueueEntry entry) {
        inOrder.remove(entry);
        hopeless.remove(entry);
        entry.line = null;
    }

    /** Moves all entries that were skipped as hopeless back to their original positions. */
    void restoreAll() {
        for (QueueEntry entry = hopeless.last(); entry != null; entry = hopeless.last()) {
            restore(entry);
        }
    }

    void restore(QueueEntry entry) {
        if (entry.hopeless) {
            entry.hopeless = false;
            place(entry);
        }
    }

    /** Returns the matching entry that would be served last; null if there is none. */
    @Nullable QueueEntry last(Predicate<QueueEntry> condition) {
        for (QueueEntry entry = hopeless.first(); entry != null; entry = hopeless.next(entry)) {
            if (condition.test(entry)) {
                return entry;
            }
        }
        QueueEntry entry = inOrder.last();
        while (entry != null && !condition.test(entry)) {
            entry = inOrder.previous(entry);
        }
        return entry;
    }
}

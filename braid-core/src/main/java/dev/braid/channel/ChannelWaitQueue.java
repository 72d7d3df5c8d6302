package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/**
 * The queue of threads waiting on one side of a channel. This object is also the lock for the opposite side, whose threads check the queue
 * first. Keeping the queue and the lock in one object lets those threads touch a single cache line, whereas an
 * {@link dev.braid.internal.host.IntrusiveList} would be a separate object.
 *
 * <p>The queue changes only while both of the channel's locks are held, so either lock is enough to check whether the queue is empty.
 */
final class ChannelWaitQueue extends SpinLock {

    private @Nullable WaitEntry first;
    private @Nullable WaitEntry last;

    boolean isEmpty() {
        return first == null;
    }

    void add(WaitEntry entry) {
        entry.queued = true;
        entry.previous = last;
        if (last == null) {
            first = entry;
        } else {
            last.next = entry;
        }
        last = entry;
    }

    /** Removes and returns the entry that has waited longest; null if the queue is empty. */
    @Nullable WaitEntry poll() {
        WaitEntry next = first;
        if (next != null) {
            remove(next);
        }
        return next;
    }

    /** Removes an entry, if it is still in the queue. */
    void remove(WaitEntry entry) {
        if (!entry.queued) {
            return;
        }
        entry.queued = false;
        WaitEntry before = entry.previous;
        WaitEntry after = entry.next;
        if (before == null) {
            first = after;
        } else {
            before.next = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.previous = before;
        }
        entry.previous = null;
        entry.next = null;
    }
}

package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/**
 * An entry for a {@link ChannelWaiter} in one {@link ChannelWaitQueue}. The queue maintains the links between entries. A select has one
 * entry for each case.
 */
final class WaitEntry {

    final ChannelWaiter waiter;

    /** The index of the waiter's case; 0 for a plain send or receive. */
    final int index;

    /**
     * For a sender, the element to send. For a receiver that has been claimed, the element that it received. In both cases, this is
     * {@link Exchange#DRAINED} if the channel was closed. Written under both locks, before the waiter is claimed.
     */
    @Nullable Object element;

    @Nullable WaitEntry previous;
    @Nullable WaitEntry next;
    boolean queued;

    WaitEntry(ChannelWaiter waiter, int index, @Nullable Object element) {
        this.waiter = waiter;
        this.index = index;
        this.element = element;
    }
}

package dev.braid.channel;

import dev.braid.internal.host.Spinner;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Select} case that sends or receives an element.
 *
 * <p>The outcome of a receive is an element, or {@link Exchange#DRAINED} if the channel is drained. The outcome of a send is
 * {@link Exchange#DRAINED} if the channel is closed, and any other object if the element was sent.
 */
sealed interface ChannelCase<R extends @Nullable Object, X extends Exception> extends Case<R, X> permits ReceiveCase, SendCase {

    Exchange exchange();

    /** Returns the spinner for this side of the channel. */
    Spinner spinner();

    /** Tries the case and returns its outcome, or null if the case is not ready. Takes no lock if the case appears not to be ready. */
    @Nullable Object tryNow();

    /** Tries the case and returns its outcome, or null if the case is not ready. The caller must hold the exchange's locks. */
    @Nullable Object tryLocked();

    /** Creates the waiter's queue entry for this case. */
    WaitEntry newEntry(ChannelWaiter waiter, int index);

    /** Queues the entry. Called under the exchange's locks. */
    void enqueue(WaitEntry entry);

    /** Removes the entry from the queue. This method acquires the exchange's locks. */
    void removeFromQueue(WaitEntry entry);

    /** Calls the user's function for the given outcome. */
    R callFunction(Object outcome) throws X, InterruptedException;
}

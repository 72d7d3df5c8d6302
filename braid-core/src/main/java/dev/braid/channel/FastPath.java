package dev.braid.channel;

import dev.braid.internal.host.Spinner;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives without taking both locks of an {@link Exchange}. A null result means that the caller must fall back to the slow path,
 * which takes both locks.
 */
sealed interface FastPath permits BufferFastPath, RendezvousSlot {

    /** Tries to send at once. */
    Exchange.@Nullable SendResult trySend(Object element);

    /** Tries to send; may spin for a while. Returns {@code SENT} or null. */
    Exchange.@Nullable SendResult send(Object element, Spinner spin);

    /** Tries to receive without waiting. Returns an element, {@link Exchange#NOTHING} or null. */
    @Nullable Object tryReceive();

    /** Tries to receive; may spin for a while. Returns an element or null. */
    @Nullable Object receive(Spinner spin);

    /** Whether a send would probably succeed at once. Takes no lock. */
    boolean maySend();

    /** Whether a receive would probably succeed at once. Takes no lock. */
    boolean mayReceive();
}

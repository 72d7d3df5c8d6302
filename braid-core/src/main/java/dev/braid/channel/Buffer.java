package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/**
 * A FIFO buffer for elements that have been sent but not yet received.
 *
 * <p>One sender and one receiver may use the buffer at the same time, each holding its own side's lock (see {@link Exchange}). The two
 * threads share only the slots. A null slot is free. (Giacomoni, Moseley, Vachharajani: FastForward for efficient pipeline parallelism,
 * PPoPP 2008.)
 */
abstract class Buffer {

    /** The approximate time that it takes to add or remove an element. */
    static final int NANOS_PER_ELEMENT = 30;

    /** Appends an element, or returns false if the buffer is full. The caller must hold the senders' lock. */
    abstract boolean offer(Object element);

    /** Removes and returns the first element, or returns null if the buffer is empty. The caller must hold the receivers' lock. */
    abstract @Nullable Object poll();

    /** Returns whether {@link #offer} would probably succeed {@code count} times. Spinning threads call this without a lock. */
    abstract boolean hasRoom(int count);

    /** Returns whether {@link #poll} would probably return {@code count} elements. Spinning threads call this without a lock. */
    abstract boolean hasElements(int count);

    /** Returns the number of free slots that a sender initially waits for when it spins on a full buffer. Needs no lock. */
    int freeSlotsToAwait() {
        return 1;
    }

    /** Returns the number of elements that a receiver initially waits for when it spins on an empty buffer. Needs no lock. */
    int elementsToAwait() {
        return 1;
    }

    /**
     * Returns how long a thread pauses before it rechecks a full or empty buffer. The pause lets the other side process a batch of
     * elements. If the slots were polled continuously, their cache lines would bounce between two CPUs for every element.
     */
    int pauseNanos() {
        return NANOS_PER_ELEMENT * SegmentedBuffer.LENGTH;
    }

    /** Returns the number of elements. The caller must hold both locks. */
    abstract int size();

    /** Frees the memory of an empty buffer that will never be written to again. The caller must hold both locks. */
    abstract void release();
}

package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/**
 * The elements that were sent and not yet received, in order.
 *
 * <p>One sender and one receiver may use it at the same time, each under the lock of its side ({@link Exchange}). They share nothing but
 * the slots, in which null means free. (Giacomoni, Moseley, Vachharajani: FastForward for efficient pipeline parallelism, PPoPP 2008.)
 */
abstract class Buffer {

    /** About how long it takes to add or remove an element. */
    static final int NANOS_PER_ELEMENT = 30;

    /** Appends an element; returns false if there is no room. Under the senders' lock. */
    abstract boolean offer(Object element);

    /** Removes and returns the first element; null if there is none. Under the receivers' lock. */
    abstract @Nullable Object poll();

    /** Whether {@link #offer} would probably succeed {@code count} times. Needs no lock; for threads that spin. */
    abstract boolean hasRoom(int count);

    /** Whether {@link #poll} would probably return {@code count} elements. Needs no lock; for threads that spin. */
    abstract boolean hasElements(int count);

    /** Returns for how much room a sender that found none spins at first. Needs no lock. */
    int roomToAwait() {
        return 1;
    }

    /** Returns for how many elements a receiver that found none spins at first. Needs no lock. */
    int elementsToAwait() {
        return 1;
    }

    /**
     * Returns how long a thread that found the buffer full or empty pauses before it looks again. Meanwhile the other side gets
     * through a batch of elements. If the slots were read all the time, their cache lines would move between two processors with each
     * element.
     */
    int pauseNanos() {
        return NANOS_PER_ELEMENT * SegmentedBuffer.LENGTH;
    }

    /** Returns the number of elements. Under both locks. */
    abstract int size();

    /** Frees the memory of an empty buffer into which nothing will be put again. Under both locks. */
    abstract void release();
}

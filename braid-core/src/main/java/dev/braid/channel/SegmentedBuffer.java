package dev.braid.channel;

import dev.braid.internal.host.CacheLinePadding;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** An unbounded buffer: a linked list of arrays. An array becomes garbage once its last element has been received. */
final class SegmentedBuffer extends Buffer {

    /** The number of slots in a chunk. */
    static final int LENGTH = 64;

    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(Object[].class);

    /** The position of the next slot to write or read. */
    private static final class Cursor extends CacheLinePadding {

        Chunk chunk;
        int index;

        /** The number of chunks before the current one, including chunks that have been dropped. */
        long passedSegments;

        Cursor(Chunk chunk) {
            this.chunk = chunk;
        }

        long position() {
            return passedSegments * LENGTH + index;
        }
    }

    private static final class Chunk {

        final @Nullable Object[] slots = new Object[LENGTH];

        /**
         * The next chunk. A sender sets this field once all slots in this chunk have been used. If a receiver reads null, no further
         * elements have been sent yet.
         */
        volatile @Nullable Chunk next;
    }

    private final Cursor tail;
    private final Cursor head;

    SegmentedBuffer() {
        var first = new Chunk();
        tail = new Cursor(first);
        head = new Cursor(first);
    }

    @Override
    boolean offer(Object element) {
        if (tail.index == LENGTH) {
            var next = new Chunk();
            tail.chunk.next = next;
            tail.chunk = next;
            tail.index = 0;
            tail.passedSegments++;
        }
        SLOTS.setRelease(tail.chunk.slots, tail.index++, element);
        return true;
    }

    @Override
    @Nullable Object poll() {
        if (head.index == LENGTH) {
            Chunk next = head.chunk.next;
            if (next == null) {
                return null;
            }
            head.chunk = next;
            head.index = 0;
            head.passedSegments++;
        }
        Object element = SLOTS.getAcquire(head.chunk.slots, head.index);
        if (element != null) {
            head.chunk.slots[head.index++] = null;
        }
        return element;
    }

    @Override
    boolean hasRoom(int count) {
        return true;
    }

    @Override
    boolean hasElements(int count) {
        Chunk chunk = head.chunk;
        int index = head.index;
        return index == LENGTH ? chunk.next != null : SLOTS.getOpaque(chunk.slots, index) != null;
    }

    @Override
    int size() {
        return (int) Math.min(Integer.MAX_VALUE, tail.position() - head.position());
    }

    @Override
    void release() {
        // Nothing to release: a drained buffer holds no elements and at most one chunk.
    }

    @Override
    public String toString() {
        return "unlimited, size " + size();
    }
}

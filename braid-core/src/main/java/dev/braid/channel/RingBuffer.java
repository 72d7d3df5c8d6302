package dev.braid.channel;

import dev.braid.internal.host.CacheLinePadding;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** A fixed-capacity buffer. */
final class RingBuffer extends Buffer {

    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(Object[].class);

    /**
     * The minimum capacity at which spinning threads wait for a batch of slots. A smaller buffer needs no batching, because the other side
     * can fill or empty it before the spinning thread's first check.
     */
    private static final int MIN_CAPACITY_FOR_BATCHING = 8;

    /** The position of the next slot to write or read. */
    private static final class Index extends CacheLinePadding {

        int value;

        /**
         * The value of this index when a thread last had to wait for a slot. Any thread on this side may write this field without a lock,
         * because a lost update affects only performance.
         */
        private int valueAtWait;

        void advance(int length) {
            int next = value + 1;
            value = next == length ? 0 : next;
        }

        /**
         * Returns the number of slots that a spinning thread initially waits for. This is normally a batch, so that the slots' cache line
         * moves between CPUs once per batch rather than once per element. The number is 1 if only one slot has been used since the previous
         * wait, because the other thread may then be waiting for a response.
         */
        int slotsToAwait(int length) {
            if (length < MIN_CAPACITY_FOR_BATCHING) {
                return 1;
            }
            int moved = Math.floorMod(value - valueAtWait, length);
            valueAtWait = value;
            return moved == 1 ? 1 : Math.min(length, SegmentedBuffer.LENGTH);
        }
    }

    /**
     * The placeholder array for a released buffer. Nothing is ever stored in it, because a channel is closed before its buffer is released.
     */
    private static final @Nullable Object[] RELEASED = new Object[1];

    private final int capacity;
    private @Nullable Object[] slots;
    private final Index tail = new Index();
    private final Index head = new Index();

    RingBuffer(int capacity) {
        this.capacity = capacity;
        slots = new Object[capacity];
    }

    @Override
    boolean offer(Object element) {
        @Nullable Object[] slots = this.slots;
        if (SLOTS.getAcquire(slots, tail.value) != null) {
            return false;
        }
        SLOTS.setRelease(slots, tail.value, element);
        tail.advance(slots.length);
        return true;
    }

    @Override
    @Nullable Object poll() {
        @Nullable Object[] slots = this.slots;
        Object element = SLOTS.getAcquire(slots, head.value);
        if (element != null) {
            SLOTS.setRelease(slots, head.value, null);
            head.advance(slots.length);
        }
        return element;
    }

    @Override
    boolean hasRoom(int count) {
        return lastSlotOf(tail, count) == null;
    }

    @Override
    boolean hasElements(int count) {
        return lastSlotOf(head, count) != null;
    }

    /**
     * Returns the content of the last of the {@code count} slots starting at {@code index}. Slots are filled and freed in order, so the
     * earlier slots need not be checked.
     */
    private @Nullable Object lastSlotOf(Index index, int count) {
        @Nullable Object[] slots = this.slots;
        int last = index.value + count - 1;
        int at = last < slots.length ? last : last - slots.length;
        return at < slots.length ? SLOTS.getOpaque(slots, at) : null; // the buffer may have been released concurrently
    }

    @Override
    int freeSlotsToAwait() {
        return tail.slotsToAwait(slots.length);
    }

    @Override
    int elementsToAwait() {
        return head.slotsToAwait(slots.length);
    }

    @Override
    int pauseNanos() {
        return NANOS_PER_ELEMENT * Math.clamp(capacity / 2, 2, SegmentedBuffer.LENGTH);
    }

    @Override
    int size() {
        if (slots[head.value] == null) {
            return 0;
        }
        int ahead = tail.value - head.value;
        return ahead > 0 ? ahead : ahead + slots.length;
    }

    @Override
    void release() {
        head.value = 0;
        tail.value = 0;
        slots = RELEASED;
    }

    @Override
    public String toString() {
        return "buffered(%d), size %d".formatted(capacity, size());
    }
}

package dev.braid.cli.report;

import java.util.HashMap;
import java.util.Map;

/**
 * An array of longs or bits that is indexed by job number and initially all zero. Pages are allocated on demand, because a corrupt job log
 * can contain arbitrarily large numbers.
 */
final class SparseArray {

    private static final int PAGE_LENGTH = 64;

    private final Map<Long, long[]> pages = new HashMap<>();

    /** Returns true if a nonzero value has never been stored. */
    boolean isEmpty() {
        return pages.isEmpty();
    }

    long get(long index) {
        long[] page = pages.get(index / PAGE_LENGTH);
        return page == null ? 0 : page[(int) (index % PAGE_LENGTH)];
    }

    void set(long index, long value) {
        if (value != get(index)) {
            pages.computeIfAbsent(index / PAGE_LENGTH, _ -> new long[PAGE_LENGTH])[(int) (index % PAGE_LENGTH)] = value;
        }
    }

    boolean hasBit(long index) {
        return (get(index / Long.SIZE) & (1L << index)) != 0;
    }

    void setBit(long index) {
        set(index / Long.SIZE, get(index / Long.SIZE) | (1L << index));
    }

    void clearBit(long index) {
        set(index / Long.SIZE, get(index / Long.SIZE) & ~(1L << index));
    }
}

package dev.braid.cli.report;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * An array of longs that is indexed by job number and initially all zero. Pages are allocated on demand, because a corrupt job log can
 * contain arbitrarily large numbers. They are off the heap, which is too small for a log of several million jobs.
 */
final class SparseArray {

    private static final int PAGE_LENGTH = 1024;

    private final Map<Long, LongBuffer> pages = new HashMap<>();

    /** Returns true if a nonzero value has never been stored. */
    boolean isEmpty() {
        return pages.isEmpty();
    }

    long get(long index) {
        LongBuffer page = pages.get(index / PAGE_LENGTH);
        return page == null ? 0 : page.get((int) (index % PAGE_LENGTH));
    }

    void set(long index, long value) {
        if (value != get(index)) {
            pages.computeIfAbsent(index / PAGE_LENGTH, _ -> newPage()).put((int) (index % PAGE_LENGTH), value);
        }
    }

    private static LongBuffer newPage() {
        return ByteBuffer.allocateDirect(PAGE_LENGTH * Long.BYTES).order(ByteOrder.nativeOrder()).asLongBuffer();
    }

    /** Returns the indexes of the nonzero values, from highest to lowest. */
    LongStream descendingIndexes() {
        return pages.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .flatMapToLong(page -> LongStream.rangeClosed(1, PAGE_LENGTH).map(back -> (page + 1) * PAGE_LENGTH - back))
                .filter(index -> get(index) != 0);
    }
}

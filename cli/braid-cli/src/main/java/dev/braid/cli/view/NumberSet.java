package dev.braid.cli.view;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** A set of job numbers that takes about two bits for each job. It is paged, because an edited file can contain any number. */
final class NumberSet {

    private static final int PAGE_LENGTH = 1024;

    private final Map<Long, BitSet> pages = new HashMap<>();
    private long size;

    /** Adds a number. Returns false if the set already contains it. */
    boolean add(long number) {
        if (contains(number)) {
            return false;
        }
        pages.computeIfAbsent(Math.floorDiv(number, PAGE_LENGTH), _ -> new BitSet()).set(Math.floorMod(number, PAGE_LENGTH));
        size++;
        return true;
    }

    boolean contains(long number) {
        BitSet page = pages.get(Math.floorDiv(number, PAGE_LENGTH));
        return page != null && page.get(Math.floorMod(number, PAGE_LENGTH));
    }

    LongStream stream() {
        return pages.entrySet().stream()
                .flatMapToLong(page -> page.getValue().stream().mapToLong(bit -> page.getKey() * PAGE_LENGTH + bit));
    }

    long size() {
        return size;
    }
}

package dev.braid.cli.view;

import java.util.Map;
import java.util.TreeMap;

/** Numbers that have come, kept as ranges. The lines of a run are few ranges at any time, because they come about in their order. */
final class SeenNumbers {

    /** Only if lines were picked from a file, there may be more. Then numbers between the lowest ranges count as seen. */
    private static final int MAX_RANGES = 10_000;

    /** The last number of each range, by its first. */
    private final TreeMap<Long, Long> ranges = new TreeMap<>();

    /** Returns false if the number has come before. */
    boolean add(long number) {
        Map.Entry<Long, Long> before = ranges.floorEntry(number);
        if (before != null && before.getValue() >= number) {
            return false;
        }
        long first = before != null && before.getValue() == number - 1 ? before.getKey() : number;
        Long last = ranges.remove(number + 1);
        ranges.put(first, last == null ? number : last);
        if (ranges.size() > MAX_RANGES) {
            Long lowest = ranges.pollFirstEntry().getKey();
            ranges.put(lowest, ranges.pollFirstEntry().getValue());
        }
        return true;
    }
}

package dev.braid.cli.view;

import java.util.Map;
import java.util.TreeMap;

/** The set of job numbers seen so far, stored as ranges. Jobs appear roughly in order, so few ranges are needed. */
final class SeenNumbers {

    /** If there are more ranges than this, the lowest two are merged, and the numbers between them count as seen. That should happen only
     * if the user has filtered the file. */
    private static final int MAX_RANGES = 10_000;

    /** Maps the first number of each range to its last number. */
    private final TreeMap<Long, Long> ranges = new TreeMap<>();

    /** Adds a number. Returns false if it has been seen before. */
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

package dev.braid.cli.report;

/** Finds job numbers by checksum. This is a hash table with linear probing, in which duplicates form a linked list. Not thread-safe. */
final class ChecksumIndex {

    private static final long MIXER = 0x9e3779b97f4a7c15L;

    private final SparseArray checksums;
    private final long capacity;

    /** The lowest unclaimed number for each checksum, or the negated highest number once all have been claimed. */
    private final SparseArray table = new SparseArray();

    /** The next higher number with the same checksum. */
    private final SparseArray duplicates = new SparseArray();

    /** @param checksums the checksum for each number */
    ChecksumIndex(SparseArray checksums) {
        this.checksums = checksums;
        this.capacity = checksums.descendingIndexes().count() * 3 / 2 + 1;
        checksums.descendingIndexes().forEach(number -> {
            long slot = slotOf(checksums.get(number));
            duplicates.set(number, table.get(slot));
            table.set(slot, number);
        });
    }

    boolean contains(long checksum) {
        return table.get(slotOf(checksum)) != 0;
    }

    /** Returns the lowest number with this checksum that has not been returned before, or 0 if there is none. */
    long claim(long checksum) {
        long slot = slotOf(checksum);
        long number = table.get(slot);
        if (number <= 0) {
            return 0;
        }
        long next = duplicates.get(number);
        table.set(slot, next == 0 ? -number : next);
        return number;
    }

    private long slotOf(long checksum) {
        long slot = Math.unsignedMultiplyHigh(checksum * MIXER, capacity);
        for (long number; (number = table.get(slot)) != 0 && checksums.get(Math.abs(number)) != checksum; ) {
            slot = (slot + 1) % capacity;
        }
        return slot;
    }
}

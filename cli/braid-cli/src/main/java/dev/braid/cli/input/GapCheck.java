package dev.braid.cli.input;

import java.util.function.Predicate;

/** Rejects an empty line inside a group of inputs whose positions matter. Not thread-safe. */
public final class GapCheck {

    private final int size;
    private final long logged;
    private final Predicate<Job> usesPositions;

    // The number of group positions filled so far, and the number of consecutive empty rows just seen. An empty row (only tabs or spaces)
    // fills a position, whereas a skipped empty line does not.
    private long places;
    private long emptyRows;

    /** @param logged the number of inputs covered by an earlier run; empty rows among them are accepted, so that it can resume */
    public GapCheck(int size, long logged, Predicate<Job> usesPositions) {
        this.size = size;
        this.logged = logged;
        this.usesPositions = usesPositions;
    }

    /**
     * Throws an {@link InputException} if empty lines would shift the input to the wrong position in its group.
     *
     * @param gap the number of empty lines that were skipped just before the input
     */
    public void check(Job input, long gap) {
        boolean isInsideGroup = places % size != 0 || (emptyRows % size != 0 && places > logged);
        boolean followsGap = gap > 0 || (emptyRows > 0 && places >= logged);
        if (!input.isEmptyRow() && followsGap && isInsideGroup && usesPositions.test(input)) {
            throw new InputException(input.toShortString() + " follows an empty line inside a group of " + size + " inputs, so it "
                    + "would go to the wrong placeholder; fill in the empty line, delete it, or delete the whole group");
        }
        emptyRows = input.isEmptyRow() ? emptyRows + 1 : 0;
        places++;
    }
}

package dev.braid.cli.input;

import java.util.function.Predicate;

/** Rejects an empty line inside a group of inputs whose positions matter. For use by one thread at a time. */
public final class GapCheck {

    private final int size;
    private final long logged;
    private final Predicate<Job> usesPositions;

    // The places taken in all groups so far, and how many of the last ones are empty rows. Skipped lines take no place.
    private long places;
    private long emptyRows;

    /** @param logged the places that an earlier run has covered; empty rows there are accepted unless they displace a line */
    public GapCheck(int size, long logged, Predicate<Job> usesPositions) {
        this.size = size;
        this.logged = logged;
        this.usesPositions = usesPositions;
    }

    /** Throws an {@link InputException} if a line would change its position, given how many empty lines were skipped before it. */
    public void check(Job line, long gap) {
        boolean isInsideGroup = places % size != 0 || (emptyRows % size != 0 && places > logged);
        if (!line.isEmptyRow() && gap + emptyRows > 0 && isInsideGroup && usesPositions.test(line)) {
            throw new InputException(line.toShortString() + " follows an empty line inside a group of " + size + " inputs, so it "
                    + "would go to the wrong placeholder; fill in the empty line, delete it, or delete the whole group");
        }
        emptyRows = line.isEmptyRow() ? emptyRows + 1 : 0;
        places++;
    }
}

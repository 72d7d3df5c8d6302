package dev.braid.cli.input;

import java.util.function.Predicate;

/** Rejects an empty line inside a group of inputs whose positions matter. For use by one thread at a time. */
public final class GapCheck {

    private final int size;
    private final Predicate<Line> usesPositions;
    private long inputs;

    /** The number of {@linkplain Line#isEmptyRow empty rows} since the last input. Unlike skipped lines, they take up places in a group. */
    private long emptyRows;

    public GapCheck(int size, Predicate<Line> usesPositions) {
        this.size = size;
        this.usesPositions = usesPositions;
    }

    /** Throws an {@link InputException} if a line would change its position, given how many empty lines were skipped before it. */
    public void check(Line line, long gap) {
        if (!line.isEmptyRow() && gap + emptyRows > 0 && (inputs % size != 0 || emptyRows % size != 0) && usesPositions.test(line)) {
            throw new InputException(line.toShortString() + " follows an empty line inside a group of " + size + " inputs, so it "
                    + "would go to the wrong placeholder; fill in the empty line, delete it, or delete the whole group");
        }
        emptyRows = line.isEmptyRow() ? emptyRows + 1 : 0;
        inputs += line.isEmptyRow() ? 0 : 1;
    }
}

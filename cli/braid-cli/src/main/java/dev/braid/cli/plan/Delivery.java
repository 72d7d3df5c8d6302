package dev.braid.cli.plan;

/** Determines when job output is printed. */
public enum Delivery {
    /** Each job's output is printed as a unit, in input order. */
    ORDERED,
    /** Each job's output is printed as a unit, in completion order. */
    UNORDERED,
    /** Each line is printed as soon as it is complete. */
    LINES,
    /** Like {@link #LINES} for the oldest job. The other jobs' lines are held until it is their turn. */
    ORDERED_LINES,
    /** Output is printed as soon as it arrives, so a line may contain text from several jobs. */
    PIECES;

    /** Returns whether a job's output waits for the jobs before it. */
    public boolean isOrdered() {
        return this == ORDERED || this == ORDERED_LINES;
    }
}

package dev.braid.cli.plan;

/** Determines when job output is printed. */
public enum Delivery {
    /** Each job's output is printed as a unit, in input order. */
    ORDERED,
    /** Each job's output is printed as a unit, in completion order. */
    UNORDERED,
    /** Each line is printed as soon as it is complete. */
    LINES,
    /** Output is printed as soon as it arrives, so a line may contain text from several jobs. */
    PIECES
}

package dev.braid.cli.plan;

/** When outputs are printed. */
public enum Delivery {
    /** Each output whole, in the order of the lines. */
    ORDERED,
    /** Each output whole, as tasks end. */
    UNORDERED,
    /** Line by line, as the processes print. */
    LINES,
    /** In pieces, as the processes print; those of several processes may share a line. */
    PIECES
}
